/**
 * The allowlist of phrases and patterns that `redactText` lets through.
 * Add only text that a program writes itself, and that nobody would choose as a password.
 */

export function splitList(list: string): string[] {
  return list.replaceAll(' | ', '\n').split('\n').filter(Boolean)
}

const ofSystem: string = `
Operation not permitted | No such file or directory | No such file | No such process | No such device | Input/output error
Cannot allocate memory | Out of memory | Permission denied | Device or resource busy | File exists | Not a directory
Is a directory | Invalid argument | Too many open files in system | Too many open files | File too large | Broken pipe
No space left on device | Read-only file system | Disk quota exceeded | Resource temporarily unavailable | Exec format error
Address already in use | Cannot assign requested address | Address not available | Address family not supported by protocol
Network is down | Network is unreachable | No route to host | Host is down | Host is unreachable | No buffer space available
Connection refused | Connection timed out | Connection reset by peer | Connection reset | Connection closed | timed out
Operation not supported | Protocol not available | Protocol not supported | Bad file descriptor | Message too long
Name or service not known | Temporary failure in name resolution | no such host | i/o timeout | context deadline exceeded
Segmentation fault | core dumped | command not found | error while loading shared libraries | Stale file handle`

const ofTls: string = `
certificate has expired | certificate verify failed | self-signed certificate | self signed certificate | unknown ca
unable to get local issuer certificate | key values mismatch | wrong version number | handshake failure | no start line
SSL handshake | TLS handshake | ee key too small | dh key too small | bad decrypt | no shared cipher | unrecognized name
unable to verify the first certificate`

const ofAnyProgram: string = `
cannot connect | could not connect | unable to connect | failed to connect | cannot reach | cannot resolve | could not resolve
cannot open | could not open | unable to open | failed to open | cannot read | could not read | unable to read | failed to read
cannot write | could not write | unable to write | failed to write | cannot create | could not create | failed to create
cannot load | could not load | unable to load | failed to load | cannot bind | could not bind | unable to bind | failed to bind
could not fork | cannot start | failed to start | cannot parse | failed to parse | syntax error | parse error | Command failed | not found
does not exist | Access denied | authentication failed | login failed | invalid configuration | invalid value | disk full
database is locked | deadlock detected | pool exhausted | Cannot find module | No module named | an unknown error`

const ofHaproxy: string = `
unknown keyword | unknown option | unknown parameter | unknown directive | out of section | unmatched quote | too many words
missing LF on last line | cannot handle unexpected argument | expects exactly 2 arguments | invalid address | missing port
unable to find required default_backend | unable to find required use_backend | unable to find server | has the same name as
could not resolve address | failed to initialize addr | cannot bind socket | cannot bind UNIX socket | cannot listen to socket
No Private Key found | unable to load SSL private key | unable to load SSL certificate | unable to stat SSL certificate
inconsistencies between private key and certificate | no SSL certificate specified | error detected while parsing
expects either 'if' or 'unless' followed by a condition | is not a valid | already specified
error detected in | no such ACL | unknown fetch method | failed to open pattern file | error opening file | cannot find user id
cannot find group id | Cannot chroot | Cannot raise FD limit | has no server available | Could not open configuration file
TCPCHK did not match content | TCPCHK matched unwanted content | HTTP content check did not match | HTTP content check failed
HTTP check did not match unwanted content | HTTP check matched unwanted content | HTTP status check returned code
Connection closed during SSL handshake | General socket error | No port available for the TCP connection | Socket error`

const ofNginx: string = `
directive is not allowed here | directive is duplicate | is not terminated by | has no opening | unexpected end of file
invalid number of arguments | invalid parameter | invalid port | invalid host | invalid URL prefix | unknown log format
host not found in upstream | host not found | duplicate upstream | duplicate location | a duplicate default server
duplicate listen options | a duplicate listen | no servers are inside upstream | no port in upstream | no resolver defined
cannot load certificate key | cannot load certificate | no live upstreams | upstream timed out | could not be resolved
upstream prematurely closed connection | upstream sent too big header | upstream sent invalid header | upstream SSL certificate
upstream sent no valid HTTP/1.0 header | upstream server temporarily disabled | worker_connections are not enough
while connecting to upstream | while reading response header from upstream | while reading upstream | could not build
while sending request to upstream | while SSL handshaking to upstream | upstream SSL certificate does not match
rewrite or internal redirection cycle`

const ofServers: string = `
sorry, too many clients already | too many connections for role | too many connections for database | Too many connections
remaining connection slots are reserved | the database system is shutting down | the database system is starting up
the database system is in recovery mode | the database system is not yet accepting connections | no pg_hba.conf entry for host
the database system is not accepting connections | no pg_hba.conf entry | pg_hba.conf rejects connection for host | no encryption
password authentication failed | is not permitted to log in | is not currently accepting connections | no such user
no such database | no more connections allowed | max_client_conn | query_wait_timeout | pgbouncer cannot connect to server
pooler is shutting down | server shutting down | client_login_timeout | server down | client connections exceeded
terminating connection due to administrator command | server login has been failing | unsupported frontend protocol
is blocked because of many connection errors | is blocked | is not allowed to connect to this MariaDB server
is not allowed to connect to this MySQL server | is not allowed to connect | Access denied for user | Server shutdown in progress
WSREP has not yet prepared node for application use | Can't create a new thread | The server is currently in offline mode
max_user_connections | Your password has expired | account is locked | Connections using insecure transport are prohibited
Max connect timeout reached | MISCONF Redis is configured to save RDB snapshots | MISCONF Errors writing to the AOF file
LOADING Redis is loading the dataset in memory | DENIED Redis is running in protected mode | NOAUTH Authentication required
ERR max number of clients reached | MASTERDOWN Link with MASTER is down | CLUSTERDOWN The cluster is down | ERR unknown command
BUSY Redis is busy running a script | OOM command not allowed | WRONGPASS invalid username-password pair | ERR invalid password
without any password configured | but no password is set | unable to persist to disk | Service shutting down | try again later
Service not available | Service currently unavailable | Client host rejected | All server ports are busy | No SMTP service here
too many errors | blocked using | Insufficient system storage | Protocol mismatch | Invalid SSH identification string`

const ofTools: string = `
not valid | outside range | is missing a parameter | is not a regular non-executable file | due to insecure
Option "-j" is unknown | RTNETLINK answers | Could not process rule | Unable to negotiate | no matching host key type found | no matching cipher found
no matching key exchange method found | Bad configuration option | Bad owner or permissions | a password is required
is not in the sudoers file | must have a tty | unrecognized option | invalid option | Table does not exist | you must be root
Another app is currently holding the xtables lock | Failed to connect to bus | Your account has expired`

/** All allowed phrases. Their case does not matter. */
export const phrases: string = [ofSystem, ofTls, ofAnyProgram, ofHaproxy, ofNginx, ofServers, ofTools].join(
  '',
)

export const httpReasons: string = `
Switching Protocols | No Content | Not Found | Partial Content | Multiple Choices | Moved Permanently | Moved Temporarily | See Other
Not Modified | Temporary Redirect | Permanent Redirect | Bad Request | Unauthorized | Authorization Required | Forbidden
Method Not Allowed | Not Allowed | Not Acceptable | Request Timeout | Request Time-out | Length Required | Precondition Failed
Payload Too Large | Request Entity Too Large | Unsupported Media Type | Misdirected Request | Upgrade Required
Too Many Requests | Internal Server Error | Not Implemented | Bad Gateway | Service Unavailable | Gateway Timeout
Service Temporarily Unavailable | Gateway Time-out | HTTP Version Not Supported | Insufficient Storage`

/** Patterns for allowed text with a fixed form. Each number and each name has the words of its program around it. */
export const shapes: readonly RegExp[] = [
  // A file with settings or a certificate, and its line. The path of a URL has a name or a slash before it.
  /(?<![^ "'([])\/(?:[\w.-]{1,60}\/){0,12}[\w.-]{1,60}\.(?:cfg|conf|cnf|ini|ya?ml|toml|pem|crt|key|sock|pid)(?::\d{1,5})?(?![\w./-]{2})/,
  /(?<![^ "'([])\/etc\/(?:nginx|haproxy)\/[\w./-]{1,100}:\d{1,5}/,
  // The directory of a service.
  /(?<![^ "'([])\/(?:var\/(?:lib|log|cache|spool)|run|etc)\/[a-z-]{1,20}(?=\/| \u2026|$)/,
  /(?:Host '(?:\d{1,3}\.){3}\d{1,3}'|Host '[\da-f]{1,4}:[\da-f]{0,4}:[\da-f:]{1,35}')/,
  /(?<![.-])(?:\d{1,3}\.){3}\d{1,3}(?::\d{1,5})?(?!\.\d)/,
  /\[[\da-f]{0,4}:[\da-f]{0,4}:[\da-f:]{0,35}\]:\d{1,5}/,
  /(?<![^ "'([])(?:(?:[\da-f]{1,4}:){7}[\da-f]{1,4}|(?:[\da-f]{1,4}:){1,6}(?::[\da-f]{1,4}){1,6}|::1)(?![^ "')\],])/,
  /E(?:ACCES|PERM|NOENT|NOSPC|MFILE|NOMEM|ROFS|PIPE|ADDRINUSE|ADDRNOTAVAIL|CONNREFUSED|CONNRESET|TIMEDOUT|HOSTUNREACH|NOTFOUND)/,
  /(?:OutOfMemory|StackOverflow|Memory|Type|Syntax|Reference|Key|Value|Import|Permission|Operational)Error|NullPointerException/,
  /(?:connect|bind|listen|open|recv|send|accept4?|socket|mkdir|writev?|getpwnam|SSL_do_handshake)\(\)(?: failed)?/,
  /(?<=\()\d{1,3}: (?:Connection (?:refused|timed out|reset by peer)|No route to host|Address already in use|Permission denied)(?=\))/,
  /exited (?:with (?:code|status)|on signal) \d{1,3}|unexpected "[{};]"/,
  // keepalived.
  /(?:must be in|outside range|not in range) \[-?\d{1,10}, ?\d{1,10}\]|(?<= - |, |\u2026 )(?:ignoring|skipping|disabling|removing)/,
  // HAProxy.
  /Binding(?= \[\/)|(?:frontend|proxy) [\w.-]{1,60}(?=: cannot bind)|'bind (?:\*|[\d.]{0,15}):\d{1,5}'/,
  /(?<![^ ])[Pp]roxy '[\w.:-]{1,60}'(?=: unable to find required)/,
  /in (?:section )?'(?:global|defaults|listen|frontend|backend|resolvers|peers|userlist)'(?: section)?/,
  /did you mean '[a-z][a-z.-]{1,40}'|'(?:http-(?:request|response|check)|tcp-(?:request|check)) (?:set-header|add-header|send|expect|auth|redirect|deny)'/,
  /(?<=: )'[a-z][a-z.-]{1,30}'(?= (?:expects|supports|cannot handle))/,
  // The first word of a server.
  /^(?:[245]\d\d(?:[ -][245]\.\d\.\d{1,2})?(?= |-|$)|[+-](?:OK|ERR|PONG)|\* (?:OK|BYE)|SSH-[12]\.\d{1,2}|HTTP\/\d(?:\.\d)? \d{3})/,
  /^(?:Found|Created|Accepted|Gone|Conflict|[Bb]usy|pong|PONG|ok|OK|ready)$|^-?(?:LOADING|MISCONF|MASTERDOWN|CLUSTERDOWN|BUSY|DENIED|OOM|NOAUTH|NOPERM|WRONGPASS)(?! (?:Redis|Errors|Link|The|command|Auth|invalid))|ESMTP/,
]

/** The usual words in the messages of keepalived and of tools. They only count at the beginning of a message. */
export const plainWords: string = `
a address address/port addresses advert adverts after again all allocate allowed already an and any appears applies are
argument arguments arping at attribute authentication available bad be because been before being between bfd bind bits block
both but by can can't cannot certfile change changed character characters check checker child clearing closed command
compatible config configuration configured connect connection could couldn't create default defaulting defined definition
delay deprecated destination device differ digest disabled disabling do does doesn't don't down duplicate either empty enable
enabled end entries entry error errors exceeds executed exist exists expected extra fail failed failure family fatal file
files find flag for format forwarding found from fwm fwmark get gid global greater group has have host hysteresis id ignored
ignoring illegal in incompatible index inhibit initialize instance instances interface interfaces interval invalid ip
ip6tables ip6tables-save ipaddress iptables iptables-save ipv4 ipv6 ipvlan ipvs is it its journalctl keepalived kernel key
keyfile keyword label large least length less limit line list load long loopback lost lvs_scheduler malformed many mask match
matched max maximum memory message method min minimum misc mismatch missing mode module more multicast must name needs
negative netlink network new nft nftables no non-empty non-existent not notify number of old on one only open option options
or out outside packet parameter parameters parse parsed peer peers permitted ping port prefix previous priority process
protocol queue quorum quote range read real real-time receive register reload remote removing required requires resetting
retry route router rule run same scheduler script scripts security send server servers service set setting short should
shutdown size skipping small smtp snmp socket sorry source specified specify specifying ssh ssl start state status strict
string stuck sudo support supported sync syntax systemctl table tc than that the this time timeout timer to too track tracked
truncating ttl tunnel type uid uid/gid umask unable unexpected unicast unknown unmatched unrecognized unsupported
unterminated up usage use used user user/group using valid validation value version violation vip vips virtual virtualhost
vmac vrf vrid vrrp warning was weight when will with without write wrong`
