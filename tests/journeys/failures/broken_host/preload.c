// Preloaded into a process to break its clock or its disk, while the file that a variable names exists.
#include <stdlib.h>
#include <sys/syscall.h>
#include <time.h>
#include <unistd.h>

// The variable names a symbolic link to a number of seconds.
static long seconds_in(const char *variable) {
  char seconds[32] = {0};
  return readlink(getenv(variable), seconds, sizeof seconds - 1) > 0 ? atol(seconds) : 0;
}

// As on a real machine, neither a step nor a suspend affects monotonic time.
int clock_gettime(clockid_t id, struct timespec *time) {
  int result = syscall(SYS_clock_gettime, id, time);
  if (id == CLOCK_REALTIME) time->tv_sec += seconds_in("CLOCK_OFFSET_LINK");
  if (id == CLOCK_REALTIME || id == CLOCK_BOOTTIME) time->tv_sec += seconds_in("SUSPEND_LINK");
  return result;
}

ssize_t pwrite64(int file, const void *bytes, size_t size, off_t position) {
  while (access(getenv("DISK_HUNG_FILE"), F_OK) == 0) usleep(50000);
  return syscall(SYS_pwrite64, file, bytes, size, position);
}
