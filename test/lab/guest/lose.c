/*
 * Takes one file, directory or program away from one process. Unlike chmod or a mount, this also works in /proc.
 *
 * LOSE names the path. With LOSE_HOW=missing, it does not exist. Otherwise it has the mode 000.
 * Without LOSE, each path that the process finds is written to stderr, as `found PATH`.
 *
 * It includes no headers, so that tcc can compile it without libc6-dev.
 */
extern void *dlsym(void *handle, const char *name);
extern char *getenv(const char *name);
extern int *__errno_location(void);
extern int dprintf(int descriptor, const char *format, ...);
extern int snprintf(char *text, unsigned long size, const char *format, ...);
extern int strncmp(const char *one, const char *other, unsigned long length);
extern unsigned long strlen(const char *text);
extern char *strchr(const char *text, int character);

enum { ENOENT = 2, EACCES = 13, SYS_READLINK = 89, SYS_STATX = 332, SIZE = 4096 };
/* The mode of a file does not matter to a call that only describes it. */
enum Use { DESCRIBES, READS };
typedef long (*Call)(long, long, long, long, long, long, long);

static Call findNext(const char *name) { return (Call)dlsym((void *)-1L, name); }

static int begins(const char *text, const char *start) { return strncmp(text, start, strlen(start)) == 0; }

/* Gives a path one name: /sbin is /usr/sbin, and /proc/self/fd/N is the directory that is open there. */
static void normalize(const char *path, char *name)
{
    const char *rest = begins(path, "/proc/self/fd/") ? strchr(path + 14, '/') : 0;
    char link[32];
    long length = 0;
    if (rest) {
        snprintf(link, rest - path < 31 ? rest - path + 1 : 32, "%s", path);
        length = findNext("syscall")(SYS_READLINK, (long)link, (long)name, SIZE / 2, 0, 0, 0);
    }
    if (length > 0) snprintf(name + length, SIZE / 2, "%s", rest);
    else snprintf(name, SIZE, "%s%s", begins(path, "/bin/") || begins(path, "/sbin/") ? "/usr" : "", path);
}

/* True if the call must fail. Sets errno then. */
static int isLost(const char *path, enum Use use)
{
    const char *lost = getenv("LOSE"), *how = getenv("LOSE_HOW");
    int isMissing = how && begins(how, "missing");
    char name[SIZE], end;
    if (!lost || !path) return 0;
    normalize(path, name);
    if (!begins(name, lost)) return 0;
    end = name[strlen(lost)];
    if (end != '/' && (end != 0 || (!isMissing && use == DESCRIBES))) return 0;
    *__errno_location() = isMissing ? ENOENT : EACCES;
    return 1;
}

static void noteFound(const char *path)
{
    char name[SIZE];
    if (getenv("LOSE") || !path || path[0] != '/') return;
    normalize(path, name);
    dprintf(2, "found %s\n", name);
}

/* Wraps a function whose first argument is a path. */
#define WRAP(type, name, use, failure)                       \
    type name(const char *path, long b, long c, long d)      \
    {                                                        \
        type result;                                         \
        if (isLost(path, use)) return failure;               \
        result = findNext(#name)((long)path, b, c, d, 0, 0, 0); \
        if (result != failure) noteFound(path);              \
        return result;                                       \
    }

WRAP(int, open, READS, -1)
WRAP(int, open64, READS, -1)
WRAP(int, scandir64, READS, -1)
WRAP(long, opendir, READS, 0)
WRAP(int, access, ((int)b == 0 ? DESCRIBES : READS), -1)
WRAP(long, readlink, READS, -1)
WRAP(long, realpath, DESCRIBES, 0)

/* Node.js calls statx(2) without a function of the C library. */
long syscall(long number, long a, long b, long c, long d, long e, long f)
{
    static Call next;
    long result;
    if (!next) next = findNext("syscall");
    if (number == SYS_STATX && isLost((const char *)b, DESCRIBES)) return -1;
    result = next(number, a, b, c, d, e, f);
    if (number == SYS_STATX && result == 0) noteFound((const char *)b);
    return result;
}
