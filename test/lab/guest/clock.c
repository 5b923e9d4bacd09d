/*
 * A monotonic clock for Node.js in a guest. There, each look at the clock is a slow system call, and Node.js looks several times for
 * each event. This clock asks the kernel once in about half a millisecond, and counts cycles of the processor in between.
 *
 * It includes no headers, so that tcc can compile it without libc6-dev.
 */
struct timespec {
    long seconds, nanoseconds;
};
extern long syscall(long nr, ...);

enum { SYS_CLOCK_GETTIME = 228, CLOCK_MONOTONIC = 1, BILLION = 1000000000 };
/* Nanoseconds of `count` after which the kernel is asked again. */
enum { FRESH = 1 << 17 };

/* Nanoseconds on a processor with 8 GHz. All real ones are slower, so this clock is never ahead of the kernel. */
static long count(void)
{
    unsigned low, high;
    __asm__ volatile("rdtsc" : "=a"(low), "=d"(high));
    return ((unsigned long)high << 32 | low) / 8;
}

int clock_gettime(int clock, struct timespec *time)
{
    /* The time is `count` plus this offset. It only grows, so the time never goes back. */
    static volatile long offset = -(1L << 62), asked_at;
    long now;
    if (clock != CLOCK_MONOTONIC) return syscall(SYS_CLOCK_GETTIME, (long)clock, time);
    if (count() - asked_at > FRESH) {
        long newer;
        if (syscall(SYS_CLOCK_GETTIME, (long)clock, time) < 0) return -1;
        newer = time->seconds * BILLION + time->nanoseconds - count();
        if (newer > offset) offset = newer;
        asked_at = count();
    }
    now = offset;
    now += count();
    time->seconds = now / BILLION;
    time->nanoseconds = now % BILLION;
    return 0;
}
