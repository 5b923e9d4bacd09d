/**
 * Guesses from a port number whether the server starts with TLS or sends a greeting, so that a probe can close its
 * connection without causing a log error.
 */

/** What the server at a port usually expects, before it has sent anything. */
interface PortConvention {
  /** The client must begin with a TLS handshake. */
  readonly startsWithTls: boolean
  /** How long a probe waits for a greeting before it leaves. */
  readonly greetingMs: number
}

/** Ports whose servers send a greeting: FTP, ssh, SMTP, POP3, IMAP, and MySQL with its proxies. */
const greeting = [
  21, 22, 25, 110, 143, 465, 587, 990, 993, 995, 2222, 2525, 3306, 3307, 3308, 3309, 4006, 6033, 6446, 6447,
]
const web = [80, 3128, 8000, 8008, 8080, 8081, 8082, 8083, 8088, 8888, 9200]
/** Ports whose servers send no greeting: DNS, LDAP, message brokers, PostgreSQL, Redis and other data stores. */
const silent = [
  53, 389, 445, 1433, 1521, 1883, 2049, 3389, 5432, 5433, 5672, 6379, 6380, 6432, 11211, 26379, 27017,
]
const tls = [443, 465, 636, 853, 990, 993, 995, 5061, 5671, 6443, 6514, 8443, 8883, 9443]

/**
 * The wait for a greeting that is expected.
 * A server may first wait 5 s for a name server, and the postscreen of Postfix waits 6 s on purpose.
 */
const lateMs = 7_000
/** The wait for a greeting at an unknown port. Each check of a silent server there takes this long. */
const unknownMs = 1_000
/**
 * The wait at a port without a greeting.
 * If a client leaves before HAProxy has reached the backend, HAProxy resets that connection, and both log an error.
 */
const proxyMs = 500

/** Returns whether a server on this port usually starts with TLS, and how long to wait for its greeting. */
export function findPortConvention(port: number): PortConvention {
  const startsWithTls: boolean = tls.includes(port)
  if (greeting.includes(port)) return { startsWithTls, greetingMs: lateMs }
  if (startsWithTls || web.includes(port)) return { startsWithTls, greetingMs: 0 }
  return { startsWithTls, greetingMs: silent.includes(port) ? proxyMs : unknownMs }
}

/** True unless the port is a usual port of TLS or of another protocol than HTTP. */
export function mayBePlainHttp(port: number): boolean {
  return ![greeting, silent, tls].some(ports => ports.includes(port))
}

/** The default port of NRPE. */
export const nrpePort = 5666
