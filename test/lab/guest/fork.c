/*
 * A fork for Node.js in a guest, which starts a program after each fork. A real fork copies the page table of the whole process:
 * in a guest this takes longer than the program itself. vfork shares the memory until the program starts.
 * Each other program keeps the real fork, so a guest may load this library into all of its processes.
 *
 * In the shared memory, the new process replaces the environment, so the old process restores its own. It includes no headers, so
 * that tcc can compile it without libc6-dev.
 */
extern char **environ;
extern void *dlsym(void *library, const char *name);
extern int __fork(void);
static char **kept;

int is_node(void) { return dlsym(0, "uv_spawn") != 0; }
int real_fork(void) { return __fork(); }
void keep_environment(void) { kept = environ; }
void restore_environment(void) { environ = kept; }

/* Both processes return from here, on the same stack. So the return address is in a register, which the system call preserves. */
__asm__(".text\n"
        ".globl fork\n"
        "fork:\n"
        "    sub $8, %rsp\n"
        "    call is_node\n"
        "    test %eax, %eax\n"
        "    jnz 2f\n"
        "    call real_fork\n"
        "    add $8, %rsp\n"
        "    ret\n"
        "2:  call keep_environment\n"
        "    add $8, %rsp\n"
        "    pop %rdi\n"
        "    mov $58, %eax\n"
        "    syscall\n"
        "    push %rdi\n"
        "    test %rax, %rax\n"
        "    jg 1f\n"
        /* 0 in the new process, -1 after an error. */
        "    sar $63, %rax\n"
        "    ret\n"
        "1:  push %rax\n"
        "    call restore_environment\n"
        "    pop %rax\n"
        "    ret\n");
