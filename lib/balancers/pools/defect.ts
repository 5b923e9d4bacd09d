/** Why a server is not alive: an id, and its description. */

/**
 * Each kind of defect, with where it lies: in the name of the server, at its port, on the network path (`way`), or in its
 * program.
 */
const places = {
  unresolved: 'name',
  refused: 'port',
  'unchecked port': 'port',
  'no connection': 'way',
  timeout: 'way',
  tls: 'program',
  hangs: 'program',
  'check timeout': 'program',
  status: 'program',
  error: 'program',
  'wrong answer': 'program',
  'agent check': 'program',
  recovering: 'program',
  'no role': 'program',
  'no other role': 'program',
  'no database': 'program',
  'check fails': 'program',
  'late answers': 'program',
  'invalid answers': 'program',
  'direct request': 'program',
} as const

/** The id of a defect, such as `refused`. */
export type DefectKind = keyof typeof places
/** The ids of all defects, for the schema of an agent's response. */
export const defectKinds = Object.keys(places) as [DefectKind, ...DefectKind[]]

/** Why a server is not alive. `describeDefect` puts it into words. */
export interface Defect {
  readonly kind: DefectKind
  /** The status of HTTP, or the error code of a database. */
  readonly code?: number | undefined
  /** The message of the kernel or of the server, if it is a known one. */
  readonly detail?: string | undefined
}

/** The ways in which a failing health check may differ from a request that succeeds. */
export const contrastKinds = ['request', 'path', 'port', 'status'] as const

/** How the failing health check of a server differs from a request of the agent that the server has answered. */
export interface HealthCheckContrast {
  readonly of: (typeof contrastKinds)[number]
  /** `check` and `client` are both ports, or requests such as `GET /health without Host`. */
  readonly check: string
  readonly client: string
  /** The status that the agent has got. */
  readonly status: number
}

/** Returns where to search for the cause of a defect. */
export function locateDefect(kind: DefectKind): (typeof places)[DefectKind] {
  return places[kind]
}

/** Describes a defect in a few words, such as `connection refused`. */
export function describeDefect({ kind, code, detail }: Defect): string {
  const inBrackets: string = detail ? ` (${detail})` : ''
  const words: Record<DefectKind, string> = {
    unresolved: 'its name has no address',
    refused: 'connection refused',
    'unchecked port': 'connection refused, but the health check asks another port',
    'no connection': detail || 'no connection',
    timeout: 'connection timed out',
    tls: 'the TLS handshake fails',
    hangs: 'its program hangs or is overloaded',
    'check timeout': 'the health check times out',
    status: `the health check gets status ${code}`,
    error: `the health check gets error ${code}${detail ? `, ${detail}` : ''}`,
    'wrong answer': `the health check gets a wrong answer${inBrackets}`,
    'agent check': 'its agent check reports that',
    'no role': 'it fails the health checks for both roles',
    'no other role': 'it reports no other role, but its role check fails',
    'no database': 'Patroni reports that PostgreSQL is not running',
    recovering: 'its health check has failed, but passes again',
    'check fails': `its health check fails${inBrackets}`,
    'late answers': 'requests time out',
    'invalid answers': 'requests get no valid answer',
    'direct request': 'it fails a direct request',
  }
  return words[kind]
}
