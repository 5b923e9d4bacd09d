/*
 * handshakes VIP FIRST END: sends the SYN and the ACK of the clients with the numbers from FIRST to END - 1, to port 80.
 * With DR, a director sees no more of a handshake, so IPVS keeps each connection as ESTABLISHED. The packets have no checksum,
 * so the real servers drop them, and need no socket for each. The clients are in 198.19.0.0/16, each with two ports.
 *
 * It includes no headers, so that tcc can compile it without libc6-dev.
 */
typedef unsigned char byte;
extern int socket(int, int, int), inet_pton(int, const char *, void *), atoi(const char *);
extern long sendto(int, const void *, unsigned long, int, const void *, int);
extern void perror(const char *), exit(int);

enum { AF_INET = 2, RAW = 3, WITH_HEADER = 255, TCP = 6, SYN = 2, ACK = 16 };

static struct {
    short family, port;
    byte address[4], unused[8];
} vip = {AF_INET};

/* The kernel fills in the length and the checksum of IP. */
static struct {
    byte version, unused[7], ttl, protocol, checksum[2], source[4], destination[4];
    byte source_port[2], destination_port[2], numbers[8], offset, flags, rest[6];
} packet = {
    .version = 0x45, .ttl = 64, .protocol = TCP, .source = {198, 19},
    .source_port = {200}, .destination_port = {0, 80}, .offset = 0x50,
};

static void send_flags(int fd, int flags)
{
    packet.flags = flags;
    if (sendto(fd, &packet, sizeof packet, 0, &vip, sizeof vip) >= 0) return;
    perror("sendto");
    exit(1);
}

void run(char **stack)
{
    char **words = stack + 1;
    int fd = socket(AF_INET, RAW, WITH_HEADER), end = atoi(words[3]), number;
    inet_pton(AF_INET, words[1], vip.address);
    inet_pton(AF_INET, words[1], packet.destination);
    for (number = atoi(words[2]); number < end; number++) {
        packet.source[2] = number >> 9;
        packet.source[3] = number >> 1;
        packet.source_port[1] = number & 1;
        send_flags(fd, SYN);
        send_flags(fd, ACK);
    }
    exit(0);
}

/* The start files of the C library are part of libc6-dev too. The stack contains the number of words, and then the words. */
__asm__(".text\n"
        ".globl _start\n"
        "_start:\n"
        "    mov %rsp, %rdi\n"
        "    call run\n");
