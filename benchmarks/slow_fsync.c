/*
 * Makes a node's fsyncs as slow as those of a cloud volume, while the file that SLOW_FSYNC names exists. The benchmark
 * "durable" preloads it. An fsync takes at least 1 ms for each byte of that file, and at most 3,000 begin in a second.
 */
#define _GNU_SOURCE
#include <errno.h>
#include <stdatomic.h>
#include <stdint.h>
#include <stdlib.h>
#include <sys/stat.h>
#include <sys/syscall.h>
#include <time.h>
#include <unistd.h>

static const int64_t SECOND = 1000000000, MILLISECOND = 1000000, PER_SECOND = 3000;

static _Atomic int64_t next_turn;

static int64_t now(void) {
    struct timespec time;
    clock_gettime(CLOCK_MONOTONIC, &time);
    return time.tv_sec * SECOND + time.tv_nsec;
}

/* When an fsync that comes now may begin. */
static int64_t take_turn(void) {
    int64_t free = next_turn, turn;
    do {
        turn = free > now() ? free : now();
    } while (!atomic_compare_exchange_weak(&next_turn, &free, turn + SECOND / PER_SECOND));
    return turn;
}

static int slowly(long call, int fd) {
    const char *flag = getenv("SLOW_FSYNC");
    struct stat file;
    if (flag == NULL || stat(flag, &file) != 0) {
        return syscall(call, fd);
    }
    int64_t due = take_turn() + file.st_size * MILLISECOND;
    if (syscall(call, fd) != 0) {
        return -1;
    }
    struct timespec end = {due / SECOND, due % SECOND};
    while (clock_nanosleep(CLOCK_MONOTONIC, TIMER_ABSTIME, &end, NULL) == EINTR) {}
    return 0;
}

int fsync(int fd) { return slowly(SYS_fsync, fd); }
int fdatasync(int fd) { return slowly(SYS_fdatasync, fd); }
