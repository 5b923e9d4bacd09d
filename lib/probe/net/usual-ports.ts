/** What the server at a port usually expects, before it has sent anything. */
export interface Habit {
  /** The client must begin with a TLS handshake. */
  readonly startsWithTls: boolean
  /** How long a greeting may take. 0 if the client speaks first. */
  readonly greetingMs: number
}

/** FTP, ssh, SMTP, POP3, IMAP, and MySQL with its proxies. */
const greeting = [
  21, 22, 25, 110, 143, 465, 587, 990, 993, 995, 2222, 2525, 3306, 3307, 3308, 3309, 4006, 6033, 6446, 6447,
]
/** DNS, HTTP, LDAP, message brokers, PostgreSQL, Redis and other stores. */
const silent = [
  53, 80, 389, 445, 1433, 1521, 1883, 2049, 3128, 3389, 5432, 5433, 5672, 6379, 6380, 6432, 8000, 8008, 8080,
  8081, 8082, 8083, 8088, 8888, 9200, 11211, 26379, 27017,
]
const tls = [443, 465, 636, 853, 990, 993, 995, 5061, 5671, 6443, 6514, 8443, 8883, 9443]

/** A server may first wait 5 s for a name server, and the postscreen of Postfix waits 6 s on purpose. */
const lateMs = 7_000
/** Each check of a silent server at an unknown port takes this long. */
const unknownMs = 1_000

export function findHabit(port: number): Habit {
  const startsWithTls: boolean = tls.includes(port)
  if (greeting.includes(port)) return { startsWithTls, greetingMs: lateMs }
  return { startsWithTls, greetingMs: startsWithTls || silent.includes(port) ? 0 : unknownMs }
}

export const nrpePort = 5666
