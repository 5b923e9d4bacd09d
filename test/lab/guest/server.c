/*
 * server VIP [ADDRESS]: the service of a real server in the lab. It has pages over HTTP and HTTPS, and an echo over UDP.
 * It answers health checks all the time, so it is in C: with Node.js they take a fifth of all processor time of the lab.
 *
 * It reads its mode from /run/mode for every request: `well`, `500`, `wrong` (another page), `replica` (as Patroni),
 * `slow` (4 s) or `hang` (never
 * answers). The mode changes the health page only if `+health` follows it. A number such as `404` is the status of the health
 * page alone. SIGHUP reloads the certificate. The service creates /run/serves when it listens, and after a reload.
 *
 * With PORTS=80,443, it serves only these ports: 53 and 7 stand for the echo.
 * It includes no headers, so that tcc can compile it without libc6-dev.
 */
typedef unsigned long ulong;
struct pollfd {
    int fd;
    short events, revents;
};
extern int socket(int, int, int), bind(int, const void *, int), listen(int, int), accept4(int, void *, void *, int);
extern int setsockopt(int, int, int, const void *, int), inet_pton(int, const char *, void *), gethostname(char *, ulong);
extern int open(const char *, int, ...), close(int), ppoll(struct pollfd *, ulong, const long *, const void *);
extern int sigprocmask(int, const void *, void *), *__errno_location(void), atoi(const char *);
extern int strcmp(const char *, const char *), snprintf(char *, ulong, const char *, ...);
extern long read(int, void *, ulong), write(int, const void *, ulong), times(void *);
extern long recvfrom(int, void *, ulong, int, void *, int *), sendto(int, const void *, ulong, int, const void *, int);
extern char *strstr(const char *, const char *), *strchr(const char *, int), *getenv(const char *);
extern ulong strlen(const char *), strcspn(const char *, const char *);
extern void *signal(int, void (*)(int)), perror(const char *), exit(int);
extern void *TLS_server_method(void), *SSL_CTX_new(void *), *SSL_new(void *), SSL_CTX_free(void *), SSL_free(void *);
extern int SSL_CTX_use_certificate_chain_file(void *, const char *), SSL_CTX_use_PrivateKey_file(void *, const char *, int);
extern int SSL_CTX_check_private_key(void *), SSL_set_fd(void *, int), SSL_shutdown(void *), SSL_get_error(void *, int);
extern int SSL_read(void *, void *, int), SSL_write(void *, const void *, int);
extern void SSL_set_accept_state(void *), ERR_clear_error(void);

enum { AF_INET = 2, AF_INET6 = 10, STREAM = 1, DGRAM = 2, NONBLOCK = 04000, SOL_SOCKET = 1, SO_REUSEADDR = 2, MSG_PEEK = 2 };
enum { POLLIN = 1, EAGAIN = 11, EMFILE = 24, SIGHUP = 1, SIGPIPE = 13, CREATE = 0101, PEM = 1, SSL_WANT_READ = 2 };
enum { MOST = 1000, BACKLOG = 511, TICKS_OF_SLOW = 400 };

/* Each entry of `polled` belongs to the entry of `sockets` with the same index. */
static struct pollfd polled[MOST];
static struct socket {
    enum { LISTENS, ECHOES, READS, DELAYS, HANGS } state;
    int port, length;
    long due;
    void *tls;
    char *request;
} sockets[MOST];
static int count, spare;
static char name[65], requests[MOST][2048];
static void *context;
static volatile int must_reload = 1;

static void fail(const char *what)
{
    perror(what);
    exit(1);
}

static void add(int fd, int state, int port)
{
    struct socket it = {state, port, 0, 0, 0, requests[fd]};
    polled[count].fd = fd;
    polled[count].events = POLLIN;
    polled[count].revents = 0;
    sockets[count++] = it;
}

static void drop(int at)
{
    if (sockets[at].tls) SSL_free(sockets[at].tls);
    close(polled[at].fd);
    polled[at] = polled[--count];
    sockets[at] = sockets[count];
}

/* Returns 0 if this host does not have the address. */
static int serve(const char *address, int type, int port)
{
    int is_ipv6 = strchr(address, ':') != 0, on = 1;
    unsigned short place[14] = {is_ipv6 ? AF_INET6 : AF_INET, port >> 8 | (port & 255) << 8};
    int fd = socket(place[0], type | NONBLOCK, 0);
    inet_pton(place[0], address, place + (is_ipv6 ? 4 : 2));
    setsockopt(fd, SOL_SOCKET, SO_REUSEADDR, &on, sizeof on);
    if (bind(fd, place, sizeof place) < 0 || (type == STREAM && listen(fd, BACKLOG) < 0)) {
        close(fd);
        return 0;
    }
    add(fd, type == STREAM ? LISTENS : ECHOES, port);
    return 1;
}

static void echo(int fd)
{
    char text[2048], from[28];
    int size = sizeof from;
    long length = recvfrom(fd, text, sizeof text, 0, from, &size);
    if (length >= 0) sendto(fd, text, length, 0, from, size);
}

static void admit(int listener, int port)
{
    int fd = accept4(listener, 0, 0, NONBLOCK);
    if (fd < 0 && *__errno_location() == EMFILE) {
        /* Like libuv, it frees a descriptor to close the connection. */
        close(spare);
        close(accept4(listener, 0, 0, 0));
        spare = open("/", 0);
    }
    if (fd < 0) return;
    if (fd >= MOST) close(fd);
    else add(fd, READS, port);
}

static const char *reason_of(int status)
{
    switch (status) {
    case 200: return "OK";
    case 301: return "Moved Permanently";
    case 400: return "Bad Request";
    case 403: return "Forbidden";
    case 404: return "Not Found";
    case 429: return "Too Many Requests";
    case 500: return "Internal Server Error";
    default: return "";
    }
}

static void respond(int at, int status, const char *body)
{
    struct socket *it = &sockets[at];
    char text[512];
    int length = snprintf(text, sizeof text, "HTTP/1.1 %d %s\r\nConnection: close\r\n%sContent-Length: %lu\r\n\r\n%s", status,
        reason_of(status), status / 100 == 3 ? "Location: /\r\n" : "", strlen(body),
        strstr(it->request, "HEAD ") == it->request ? "" : body);
    if (it->tls) {
        SSL_write(it->tls, text, length);
        SSL_shutdown(it->tls);
    } else write(polled[at].fd, text, length);
    drop(at);
}

static int is_health(int at)
{
    return strstr(sockets[at].request, " /health HTTP/") != 0;
}

static void welcome(int at)
{
    char page[128];
    snprintf(page, sizeof page, "Welcome to the shop, from %s\n", name);
    respond(at, 200, is_health(at) ? "ok\n" : page);
}

static void answer(int at)
{
    char mode[32] = "";
    int fd = open("/run/mode", 0), is_spared, status;
    read(fd, mode, sizeof mode - 1);
    close(fd);
    is_spared = is_health(at) && !strchr(mode, '+');
    mode[strcspn(mode, "+\n")] = 0;
    status = atoi(mode);
    if (is_health(at) && status >= 100 && status < 500) respond(at, status, "the health page has moved\n");
    else if (is_spared) welcome(at);
    else if (status == 500) respond(at, 500, "the database is gone\n");
    else if (strcmp(mode, "replica") == 0) respond(at, 503, "{\"state\": \"running\", \"role\": \"replica\"}\n");
    else if (strcmp(mode, "wrong") == 0) respond(at, 200, "It works!\n");
    else if (strcmp(mode, "hang") == 0) sockets[at].state = HANGS;
    else if (strcmp(mode, "slow") == 0) {
        sockets[at].state = DELAYS;
        sockets[at].due = times(0) + TICKS_OF_SLOW;
    } else welcome(at);
}

/* Returns the number of bytes, 0 at the end of the connection, or -1 if nothing has arrived. */
static int receive(int fd, struct socket *it, char *to, int room)
{
    int length;
    /* Most connections are health checks that send nothing: they need no TLS. */
    if (it->port == 443 && !it->tls && recvfrom(fd, to, 1, MSG_PEEK, 0, 0) > 0) {
        it->tls = SSL_new(context);
        SSL_set_fd(it->tls, fd);
        SSL_set_accept_state(it->tls);
    }
    if (it->tls) ERR_clear_error();
    length = it->tls ? SSL_read(it->tls, to, room) : read(fd, to, room);
    if (length >= 0) return length;
    return (it->tls ? SSL_get_error(it->tls, length) == SSL_WANT_READ : *__errno_location() == EAGAIN) ? -1 : 0;
}

static void read_request(int at)
{
    struct socket *it = &sockets[at];
    int length = receive(polled[at].fd, it, it->request + it->length, sizeof requests[0] - 1 - it->length);
    if (length == 0) drop(at);
    if (length <= 0 || it->state != READS) return;
    it->request[it->length += length] = 0;
    if (it->request[0] < 'A' || it->request[0] > 'Z') respond(at, 400, "");
    else if (strstr(it->request, "\r\n\r\n")) answer(at);
}

static void reload(void)
{
    const char *file = "/run/tls.pem";
    must_reload = 0;
    SSL_CTX_free(context);
    context = SSL_CTX_new(TLS_server_method());
    if (!SSL_CTX_use_certificate_chain_file(context, file) || !SSL_CTX_use_PrivateKey_file(context, file, PEM)) fail(file);
    if (!SSL_CTX_check_private_key(context)) fail(file);
    close(open("/run/serves", CREATE, 0644));
}

static void note_signal(int number)
{
    if (number == SIGHUP) must_reload = 1;
}

void run(long *stack)
{
    static const ulong hangup[16] = {1UL << (SIGHUP - 1)}, none[16];
    static const long moment[2] = {0, 20000000};
    const char *vip = (char *)stack[2], *address = stack[0] > 2 ? (char *)stack[3] : "::";
    const char *ports = getenv("PORTS") ? getenv("PORTS") : "80,8000,8080,8082,8088,443,53";
    int at, is_delaying = 0;
    spare = open("/", 0);
    gethostname(name, sizeof name - 1);
    signal(SIGPIPE, note_signal);
    signal(SIGHUP, note_signal);
    /* SIGHUP arrives only in ppoll, so none is missed just before it. */
    sigprocmask(0, hangup, 0);
    for (; ports; ports = strchr(ports + 1, ',')) {
        int port = atoi(ports + (*ports == ',')), is_echo = port == 53 || port == 7;
        if (!serve(address, is_echo ? DGRAM : STREAM, port)) fail(address);
        /* A socket on all addresses would answer from the address of this host. Some scenes start the service without the VIP. */
        if (is_echo && (strcmp(address, "::") == 0 || strcmp(address, "0.0.0.0") == 0)) serve(vip, DGRAM, port);
    }
    for (;;) {
        if (must_reload) reload();
        if (ppoll(polled, count, is_delaying ? moment : 0, none) < 0) continue;
        is_delaying = 0;
        /* Backwards, because `drop` moves the last entry. */
        for (at = count - 1; at >= 0; at--) {
            struct socket *it = &sockets[at];
            if (it->state == DELAYS && times(0) >= it->due) welcome(at);
            else if (polled[at].revents == 0) continue;
            else if (it->state == LISTENS) admit(polled[at].fd, it->port);
            else if (it->state == ECHOES) echo(polled[at].fd);
            else read_request(at);
        }
        for (at = 0; at < count; at++) is_delaying |= sockets[at].state == DELAYS;
    }
}

/* The start files of the C library are part of libc6-dev too. The stack contains the number of words, and then the words. */
__asm__(".text\n"
        ".globl _start\n"
        "_start:\n"
        "    mov %rsp, %rdi\n"
        "    call run\n");
