/*
 * Makes a node's disk fail below the JVM. The class FaultyDisk compiles this library and preloads it.
 *
 * FAULTY_DISK names a folder. Each line of its file "rules" is "FAULT NUMBER PREFIX", and applies to the paths that
 * begin with the prefix. The number is the milliseconds of SLOW, or the KiB of CAPACITY, whose prefix is a folder. The library creates "struck" there when a rule has met a call.
 *
 * Each file also gets an attribute with the length that an fsync has made durable. A power failure cuts the file there.
 */
#define _GNU_SOURCE
#include <dlfcn.h>
#include <errno.h>
#include <fcntl.h>
#include <ftw.h>
#include <limits.h>
#include <pthread.h>
#include <stdarg.h>
#include <stdbool.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/sendfile.h>
#include <sys/stat.h>
#include <sys/statvfs.h>
#include <sys/syscall.h>
#include <sys/uio.h>
#include <sys/xattr.h>
#include <time.h>
#include <unistd.h>

#define REAL(name) ({ static void *found; (__typeof__(&name)) (found ? found : (found = dlsym(RTLD_NEXT, #name))); })
#define DURABLE "user.durable"
#define HANG_POLL_MS 20

/* GROW is a write that needs room. */
enum access { READ, WRITE, GROW };

static char rules_path[PATH_MAX], struck_path[PATH_MAX];
static struct timespec started;
static pthread_mutex_t durable_lock = PTHREAD_MUTEX_INITIALIZER;

__attribute__((constructor)) static void begin(void) {
    const char *folder = getenv("FAULTY_DISK");
    if (folder) {
        snprintf(rules_path, sizeof rules_path, "%s/rules", folder);
        snprintf(struck_path, sizeof struck_path, "%s/struck", folder);
    }
    clock_gettime(CLOCK_REALTIME_COARSE, &started);
}

static bool has_rules(void) { return access(rules_path, F_OK) == 0; }

/* The prefix of the rule that this thread found last. */
static __thread char ruled[PATH_MAX];

/* The number of the rule for this fault and path, or -1. System calls keep the library from calling itself. */
static int rule(const char *fault, const char *path) {
    char text[8192], name[32], *rest;
    int fd = syscall(SYS_openat, AT_FDCWD, rules_path, O_RDONLY | O_CLOEXEC), ms, prefix;
    if (fd < 0) return -1;
    ssize_t length = syscall(SYS_read, fd, text, sizeof text - 1);
    close(fd);
    text[length < 0 ? 0 : length] = '\0';
    for (char *line = strtok_r(text, "\n", &rest); line; line = strtok_r(NULL, "\n", &rest)) {
        if (sscanf(line, "%31s %d %n", name, &ms, &prefix) == 2 && strcmp(name, fault) == 0
                && strncmp(path, line + prefix, strlen(line + prefix)) == 0) {
            mknod(struck_path, S_IFREG | 0644, 0);
            snprintf(ruled, sizeof ruled, "%s", line + prefix);
            return ms;
        }
    }
    return -1;
}

static void sleep_ms(int ms) {
    struct timespec left = {ms / 1000, ms % 1000 * 1000000L};
    while (nanosleep(&left, &left) != 0) {}
}

/* What this process has written counts as being in the page cache, so reading it waits for no disk. */
static bool is_cached(const char *path) {
    struct stat file;
    return stat(path, &file) == 0 && (file.st_mtim.tv_sec != started.tv_sec
            ? file.st_mtim.tv_sec > started.tv_sec : file.st_mtim.tv_nsec >= started.tv_nsec);
}

static __thread long long walked;

static int add_size(const char *path, const struct stat *file, int kind, struct FTW *place) {
    walked += kind == FTW_F ? file->st_size : 0;
    return 0;
}

/* The bytes that the files in the folder of the last rule leave of its capacity. They are counted at most every 20 ms. */
static long long room(int kib) {
    static long long used, counted_ms;
    struct timespec now;
    clock_gettime(CLOCK_MONOTONIC, &now);
    long long now_ms = now.tv_sec * 1000LL + now.tv_nsec / 1000000;
    if (now_ms - counted_ms >= 20) {
        counted_ms = now_ms;
        walked = 0;
        if (nftw(ruled, add_size, 8, FTW_PHYS) == 0) used = walked;
    }
    return kib * 1024LL > used ? kib * 1024LL - used : 0;
}

/* Waits as the rules say. Returns true, with errno set, if the call must fail. */
static bool fails_at(const char *path, enum access access) {
    if (!has_rules()) return false;
    if (access != READ || !is_cached(path)) {
        while (rule(access == READ ? "READS_HANG" : "WRITES_HANG", path) >= 0) sleep_ms(HANG_POLL_MS);
        int ms = rule("SLOW", path);
        if (ms > 0) sleep_ms(ms);
    }
    if (rule(access == READ ? "READS_FAIL" : "WRITES_FAIL", path) >= 0) return errno = EIO, true;
    if (access == GROW && rule("FULL", path) >= 0) return errno = ENOSPC, true;
    int kib = access == GROW ? rule("CAPACITY", path) : -1;
    if (kib >= 0 && room(kib) == 0) return errno = ENOSPC, true;
    return false;
}

/* The same for an open file. A write that ends within the file needs no room. */
static bool fails(int fd, enum access access, off64_t end) {
    char link[32], path[PATH_MAX];
    struct stat file;
    if (!has_rules() || fstat(fd, &file) != 0 || !(S_ISREG(file.st_mode) || S_ISDIR(file.st_mode))) return false;
    snprintf(link, sizeof link, "/proc/self/fd/%d", fd);
    ssize_t length = readlink(link, path, sizeof path - 1);
    if (length < 0) return false;
    path[length] = '\0';
    return fails_at(path, access == WRITE && end > file.st_size ? GROW : access);
}

/* Raises the file's durable length to this one, and lowers it to the file's length. */
static void note_durable(int fd, off64_t synced) {
    char text[32] = "";
    struct stat file;
    pthread_mutex_lock(&durable_lock);
    if (fstat(fd, &file) == 0 && S_ISREG(file.st_mode)) {
        long long before = fgetxattr(fd, DURABLE, text, sizeof text - 1) > 0 ? atoll(text) : 0;
        long long durable = before > synced ? before : synced;
        durable = durable < file.st_size ? durable : file.st_size;
        if (durable != before) fsetxattr(fd, DURABLE, text, snprintf(text, sizeof text, "%lld", durable), 0);
    }
    pthread_mutex_unlock(&durable_lock);
}

static int synced(int fd, int (*sync)(int)) {
    struct stat file;
    if (fails(fd, WRITE, 0) || fstat(fd, &file) != 0 || sync(fd) != 0) return -1;
    note_durable(fd, file.st_size);
    return 0;
}

int fsync(int fd) { return synced(fd, REAL(fsync)); }
int fdatasync(int fd) { return synced(fd, REAL(fdatasync)); }

int ftruncate64(int fd, off64_t length) {
    if (fails(fd, WRITE, 0) || REAL(ftruncate64)(fd, length) != 0) return -1;
    note_durable(fd, 0);
    return 0;
}

int open64(const char *path, int flags, ...) {
    va_list more;
    va_start(more, flags);
    mode_t mode = flags & O_CREAT || (flags & O_TMPFILE) == O_TMPFILE ? va_arg(more, mode_t) : 0;
    va_end(more);
    if (has_rules() && (rule("OPENING_DENIED", path) >= 0 || ((flags & O_ACCMODE) != O_RDONLY && rule("WRITING_DENIED", path) >= 0))) {
        return errno = EACCES, -1;
    }
    if (flags & (O_CREAT | O_TRUNC) && fails_at(path, WRITE)) return -1;
    int fd = REAL(open64)(path, flags, mode);
    if (fd >= 0 && flags & O_TRUNC) note_durable(fd, 0);
    return fd;
}

ssize_t write(int fd, const void *bytes, size_t count) {
    ssize_t written = fails(fd, GROW, 0) ? -1 : REAL(write)(fd, bytes, count);
    if (written > 0 && fcntl(fd, F_GETFL) & O_DSYNC) note_durable(fd, lseek64(fd, 0, SEEK_CUR));
    return written;
}

ssize_t writev(int fd, const struct iovec *parts, int count) {
    return fails(fd, GROW, 0) ? -1 : REAL(writev)(fd, parts, count);
}

ssize_t pwrite64(int fd, const void *bytes, size_t count, off64_t at) {
    return fails(fd, WRITE, at + count) ? -1 : REAL(pwrite64)(fd, bytes, count, at);
}

ssize_t read(int fd, void *bytes, size_t count) { return fails(fd, READ, 0) ? -1 : REAL(read)(fd, bytes, count); }

ssize_t readv(int fd, const struct iovec *parts, int count) {
    return fails(fd, READ, 0) ? -1 : REAL(readv)(fd, parts, count);
}

ssize_t pread64(int fd, void *bytes, size_t count, off64_t at) {
    return fails(fd, READ, 0) ? -1 : REAL(pread64)(fd, bytes, count, at);
}

/* The JDK calls the first, and Netty's native transport the second. */
ssize_t sendfile64(int to, int from, off64_t *at, size_t count) {
    return fails(from, READ, 0) || fails(to, GROW, 0) ? -1 : REAL(sendfile64)(to, from, at, count);
}

ssize_t sendfile(int to, int from, off_t *at, size_t count) {
    return fails(from, READ, 0) || fails(to, GROW, 0) ? -1 : REAL(sendfile)(to, from, at, count);
}

int rename(const char *from, const char *to) { return fails_at(to, WRITE) ? -1 : REAL(rename)(from, to); }
int unlink(const char *path) { return fails_at(path, WRITE) ? -1 : REAL(unlink)(path); }
int rmdir(const char *path) { return fails_at(path, WRITE) ? -1 : REAL(rmdir)(path); }

int mkdir(const char *path, mode_t mode) {
    return access(path, F_OK) != 0 && fails_at(path, GROW) ? -1 : REAL(mkdir)(path, mode);
}

int statvfs64(const char *path, struct statvfs64 *volume) {
    int result = REAL(statvfs64)(path, volume);
    if (result == 0 && rule("FULL", path) >= 0) volume->f_bfree = volume->f_bavail = 0;
    int kib = result == 0 ? rule("CAPACITY", path) : -1;
    if (kib >= 0) {
        volume->f_blocks = kib * 1024LL / volume->f_frsize;
        volume->f_bfree = volume->f_bavail = room(kib) / volume->f_frsize;
    }
    return result;
}
