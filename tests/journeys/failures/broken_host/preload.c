// Preloaded into a process to break its clock or its disk, while the file that a variable names exists.
#include <stdlib.h>
#include <sys/syscall.h>
#include <time.h>
#include <unistd.h>

// CLOCK_OFFSET_LINK is a symbolic link to a number of seconds. Monotonic time is not affected, as with a real step.
int clock_gettime(clockid_t id, struct timespec *time) {
  int result = syscall(SYS_clock_gettime, id, time);
  char seconds[32] = {0};
  if (id == CLOCK_REALTIME && readlink(getenv("CLOCK_OFFSET_LINK"), seconds, sizeof seconds - 1) > 0)
    time->tv_sec += atol(seconds);
  return result;
}

ssize_t pwrite64(int file, const void *bytes, size_t size, off_t position) {
  while (access(getenv("DISK_HUNG_FILE"), F_OK) == 0) usleep(50000);
  return syscall(SYS_pwrite64, file, bytes, size, position);
}
