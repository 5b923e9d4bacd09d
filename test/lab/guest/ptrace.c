/*
 * A shim for ptrace, loaded into the user-mode Linux of Debian 12 (6.1). It does three things.
 *
 * This kernel has no room for all registers of newer processors. With AMX, a machine has 11008 bytes of them and rejects the 2696
 * bytes of the kernel ("ptrace set fp regs failed, errno = 14", then a panic). So the shim adds the missing ones, which nobody uses.
 *
 * The kernel reads and writes all registers at each system call and at each page fault, although most have not changed. These calls
 * take a large part of its time. So the shim remembers the registers of each stopped process, and skips calls that change nothing.
 *
 * At each page fault, the kernel lets the process run a signal handler, only to learn whether the access was a write. That is a third
 * of the cost of a fault. So the shim remembers the answer for each instruction, and gives it without the handler.
 *
 * It includes no headers, so that tcc can compile it without libc6-dev.
 */
typedef unsigned long ulong;
struct iov {
    unsigned char *base;
    ulong len;
};
extern long syscall(long nr, ...);
extern int *__errno_location(void);
extern void *memchr(const void *, int, ulong);
extern int memcmp(const void *, const void *, ulong);
extern void *memcpy(void *, const void *, ulong);
extern void *memset(void *, int, ulong);

enum { SYS_WAIT4 = 61, SYS_PTRACE = 101, SYS_PROCESS_VM_READV = 310, SYS_PROCESS_VM_WRITEV = 311 };
enum { SIGTRAP = 5, SIGSEGV = 11, SEGV_MAPERR = 1, SEGV_ACCERR = 2, PAGE_FAULT = 14, WRITE = 2, USER_FETCH = 0x14 };
enum { NT_X86_XSTATE = 0x202, ARCH_SET_FS = 0x1002 };
enum { PEEKTEXT = 1, PEEKDATA = 2, PEEKUSER = 3, CONT = 7, GETREGS = 12, SETREGS = 13, ARCH_PRCTL = 30 };
enum { GETSIGINFO = 0x4202, GETREGSET = 0x4204, SETREGSET = 0x4205 };
enum { GENERAL = 27 * 8, RIP = 16, RSP = 19, FS_BASE = 21, PAGE = 4096, ROOM = 2696, MOST = 65536 };

/* The registers of a stopped process, as far as they are known. */
static struct known {
    long pid;
    int has_general, has_floating;
    ulong general[GENERAL / 8];
    unsigned char floating[ROOM];
} table[512];

/* All floating-point registers of this machine. */
static unsigned char whole[MOST];
static ulong size;

static struct known *find(long pid)
{
    struct known *it = &table[pid % 512];
    if (it->pid != pid) {
        it->pid = pid;
        it->has_general = it->has_floating = 0;
    }
    return it;
}

static long general(long req, long pid, struct known *it, void *regs)
{
    long r;
    if (it->has_general && req == GETREGS) {
        memcpy(regs, it->general, GENERAL);
        return 0;
    }
    if (it->has_general && memcmp(it->general, regs, GENERAL) == 0) return 0;
    r = syscall(SYS_PTRACE, req, pid, 0, regs);
    it->has_general = r == 0;
    if (r == 0) memcpy(it->general, regs, GENERAL);
    return r;
}

static long floating(long req, long pid, struct known *it, struct iov *regs)
{
    struct iov full = {whole, MOST};
    ulong len;
    long r;
    if (size == 0) {
        r = syscall(SYS_PTRACE, GETREGSET, pid, NT_X86_XSTATE, &full);
        if (r < 0) return r;
        size = full.len;
    }
    len = regs->len < size ? regs->len : size;
    if (it->has_floating && req == GETREGSET) {
        memcpy(regs->base, it->floating, len);
        regs->len = len;
        return 0;
    }
    if (it->has_floating && memcmp(it->floating, regs->base, len) == 0) return 0;
    if (req == SETREGSET && len < size) {
        memcpy(whole, regs->base, len);
        memset(whole + len, 0, size - len);
        /* XSTATE_BV: the registers up to PKRU, without AMX. */
        *(ulong *)(whole + 512) &= 0x2ff;
        full.len = size;
        r = syscall(SYS_PTRACE, req, pid, NT_X86_XSTATE, &full);
    } else {
        r = syscall(SYS_PTRACE, req, pid, NT_X86_XSTATE, regs);
    }
    it->has_floating = r == 0;
    if (r == 0) memcpy(it->floating, regs->base, len);
    return r;
}

/* The signal handler of the kernel writes this to the start of its stack page. */
struct report {
    int error_code;
    ulong address;
    int trap;
};

/* The address of this page is the same in all processes. It is 0 until a handler has shown it. */
static ulong report_page;

/* The last signal that the kernel has asked for, in the layout of siginfo_t. */
static struct signal {
    int number, error, code;
    ulong address;
} last_signal;

/* The process that the kernel believes to be in its handler, and the first bytes of the instruction that has failed. */
static struct {
    long pid;
    int is_skipped;
    ulong instruction;
} handler;

/* The error code of the last page fault of each instruction. */
static struct lesson {
    ulong instruction;
    int error_code;
} lessons[1 << 16];

static struct lesson *find_lesson(ulong instruction)
{
    return &lessons[instruction * 0x9e3779b97f4a7c15UL >> 48];
}

static int copy_report(long call, long pid, ulong page, struct report *report)
{
    struct iov here = {(unsigned char *)report, sizeof *report}, there = {(unsigned char *)page, sizeof *report};
    return syscall(call, pid, &here, 1L, &there, 1L, 0L) == sizeof *report;
}

/* movs, and call, push and pop with an operand in memory, read at one address and write at another. Either access can fail. */
static int has_two_accesses(ulong instruction)
{
    static const char prefixes[] = "\x26\x2e\x36\x3e\x64\x65\x66\x67\xf0\xf2\xf3";
    int first = instruction & 0xff;
    if (first >> 4 == 4 || memchr(prefixes, first, sizeof prefixes - 1)) return has_two_accesses(instruction >> 8);
    return first == 0xa4 || first == 0xa5 || first == 0x8f || first == 0xff;
}

/* The first eight bytes of an instruction. It is 0 if they do not tell the kind of the access. */
static ulong read_instruction(long pid, ulong at)
{
    ulong bytes = 0;
    /* The rest of the instruction may be in the missing page. */
    if (last_signal.address - at < 16) return 0;
    if (syscall(SYS_PTRACE, (long)PEEKTEXT, pid, at, &bytes) < 0) return 0;
    return has_two_accesses(bytes) ? 0 : bytes;
}

/* Writes the report in place of the handler, if its content is known. */
static int skip_handler(long pid, const struct known *it)
{
    struct report report = {USER_FETCH, last_signal.address, PAGE_FAULT};
    int is_page_fault = last_signal.number == SIGSEGV && (last_signal.code == SEGV_MAPERR || last_signal.code == SEGV_ACCERR);
    last_signal.number = 0;
    if (!is_page_fault || !it->has_general) return 0;
    handler.pid = pid;
    handler.is_skipped = 0;
    handler.instruction = read_instruction(pid, it->general[RIP]);
    if (last_signal.address != it->general[RIP]) {
        const struct lesson *lesson = find_lesson(handler.instruction);
        if (handler.instruction == 0 || lesson->instruction != handler.instruction) return 0;
        /* An instruction may read a missing page, and then fail to write it. A wrong answer would repeat this fault for ever. */
        if (last_signal.code == SEGV_ACCERR && !(lesson->error_code & WRITE)) return 0;
        report.error_code = lesson->error_code;
    }
    handler.is_skipped = report_page != 0 && copy_report(SYS_PROCESS_VM_WRITEV, pid, report_page, &report);
    return handler.is_skipped;
}

/* Reads the report of a handler that has run. If it is not about this fault, the shim learns nothing. */
static void learn(long pid)
{
    ulong regs[GENERAL / 8], page = report_page;
    struct report report;
    struct lesson *lesson = find_lesson(handler.instruction);
    if (handler.instruction == 0) return;
    if (page == 0 && syscall(SYS_PTRACE, (long)GETREGS, pid, 0L, regs) == 0) page = regs[RSP] / PAGE * PAGE;
    if (!copy_report(SYS_PROCESS_VM_READV, pid, page, &report)) return;
    if (report.trap != PAGE_FAULT || report.address != last_signal.address) return;
    report_page = page;
    lesson->instruction = handler.instruction;
    lesson->error_code = report.error_code;
}

/* The handler ends with a breakpoint, for which the kernel waits. */
int waitpid(int pid, int *status, int options)
{
    enum { AT_BREAKPOINT = SIGTRAP << 8 | 0x7f };
    int is_in_handler = handler.pid != 0 && handler.pid == pid;
    long r;
    if (is_in_handler && handler.is_skipped) {
        handler.pid = 0;
        *status = AT_BREAKPOINT;
        return pid;
    }
    r = syscall(SYS_WAIT4, (long)pid, status, (long)options, 0L);
    if (is_in_handler && r == pid && *status == AT_BREAKPOINT) {
        handler.pid = 0;
        learn(pid);
    }
    return r;
}

long ptrace(long req, long pid, ulong addr, ulong data)
{
    struct known *it = find(pid);
    ulong word = 0;
    long r;
    switch (req) {
    case GETREGS:
    case SETREGS:
        return general(req, pid, it, (void *)data);
    case GETREGSET:
    case SETREGSET:
        if (addr == NT_X86_XSTATE && ((struct iov *)data)->len <= ROOM)
            return floating(req, pid, it, (struct iov *)data);
        break;
    case ARCH_PRCTL:
        if (it->has_general && data == ARCH_SET_FS && it->general[FS_BASE] == addr) return 0;
        break;
    case GETSIGINFO:
        r = syscall(SYS_PTRACE, req, pid, addr, data);
        if (r == 0) memcpy(&last_signal, (void *)data, sizeof last_signal);
        return r;
    case PEEKTEXT:
    case PEEKDATA:
    case PEEKUSER:
        /* The kernel stores the word, but the function of libc returns it. */
        r = syscall(SYS_PTRACE, req, pid, addr, &word);
        if (r < 0) return r;
        *__errno_location() = 0;
        return (long)word;
    case CONT:
        if (data == SIGSEGV && skip_handler(pid, it)) return 0;
        /* Without a signal, only the stubs of the kernel run. They use no floating-point registers. */
        it->has_general = 0;
        if (data == 0) return syscall(SYS_PTRACE, req, pid, addr, data);
        break;
    }
    /* The process runs, or this call changes its registers. */
    it->has_general = it->has_floating = 0;
    return syscall(SYS_PTRACE, req, pid, addr, data);
}
