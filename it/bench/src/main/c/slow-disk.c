/* Preloaded into a server, this makes each force of a file take 2 ms longer, as on a network volume. */
#define _GNU_SOURCE
#include <sys/syscall.h>
#include <unistd.h>

enum { DELAY_MICROSECONDS = 2000 };

int fsync(int file) {
  usleep(DELAY_MICROSECONDS);
  return (int) syscall(SYS_fsync, file);
}

int fdatasync(int file) {
  usleep(DELAY_MICROSECONDS);
  return (int) syscall(SYS_fdatasync, file);
}
