/*
 * Injects faults into one process. The file CHAOS_FAULTS has two numbers: the nanoseconds by which its wall clock is moved, and
 * whether its fsyncs block.
 */
#define _GNU_SOURCE
#include <dlfcn.h>
#include <fcntl.h>
#include <stdint.h>
#include <stdlib.h>
#include <sys/mman.h>
#include <sys/syscall.h>
#include <sys/time.h>
#include <time.h>
#include <unistd.h>

static const int64_t second = 1000000000;
static volatile struct { int64_t offset, sync_millis; } *faults;
static int (*read_clock)(clockid_t, struct timespec *);

__attribute__((constructor)) static void find(void) {
    read_clock = dlsym(RTLD_NEXT, "clock_gettime");
    const char *file = getenv("CHAOS_FAULTS");
    int opened = file ? open(file, O_RDONLY | O_CLOEXEC) : -1;
    if (opened < 0) return;
    void *mapped = mmap(0, sizeof *faults, PROT_READ, MAP_SHARED, opened, 0);
    if (mapped != MAP_FAILED) faults = mapped;
    close(opened);
}

static int sync_after_stall(long call, int file) {
    for (int64_t waited = 0; faults && waited < faults->sync_millis; waited += 20) usleep(20000);
    return (int) syscall(call, file);
}

int fsync(int file) { return sync_after_stall(SYS_fsync, file); }

int fdatasync(int file) { return sync_after_stall(SYS_fdatasync, file); }

int clock_gettime(clockid_t clock, struct timespec *now) {
    int failed = read_clock ? read_clock(clock, now) : (int) syscall(SYS_clock_gettime, clock, now);
    if (failed || !faults || (clock != CLOCK_REALTIME && clock != CLOCK_REALTIME_COARSE)) return failed;
    int64_t moved = now->tv_sec * second + now->tv_nsec + faults->offset;
    now->tv_sec = moved / second;
    now->tv_nsec = moved % second;
    return 0;
}

int gettimeofday(struct timeval *now, void *zone) {
    (void) zone;
    struct timespec exact;
    if (clock_gettime(CLOCK_REALTIME, &exact)) return -1;
    now->tv_sec = exact.tv_sec;
    now->tv_usec = exact.tv_nsec / 1000;
    return 0;
}

time_t time(time_t *also) {
    struct timespec exact;
    if (clock_gettime(CLOCK_REALTIME, &exact)) return (time_t) -1;
    if (also) *also = exact.tv_sec;
    return exact.tv_sec;
}
