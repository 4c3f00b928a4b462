// Preloaded into nginx: its wall clock is nine hours ahead while the file AHEAD_FILE exists.
#include <sys/syscall.h>
#include <sys/time.h>
#include <unistd.h>

int gettimeofday(struct timeval *time, void *zone) {
  int result = syscall(SYS_gettimeofday, time, zone);
  if (access(AHEAD_FILE, F_OK) == 0) time->tv_sec += 9 * 3600;
  return result;
}
