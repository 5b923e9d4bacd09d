/** What HAProxy and nginx have in common: ports that lead to pools of back ends. Plain JSON. */
import { parseAddress } from '../../core/address.ts'

/**
 * `maintenance`: the operator has switched it off. `draining`: it only keeps its old clients.
 * `standby`: it answers, but the health check of its pool asks for another role, such as that of the primary database.
 */
export const backEndStates = ['up', 'down', 'maintenance', 'draining', 'standby', 'unknown'] as const

export interface BackEnd {
  /** nginx has no names, so there it is the address. */
  readonly name: string
  /** `192.0.2.21:80`, `db.example.com:5432`, or the path of a socket. */
  readonly address: string
  readonly state: (typeof backEndStates)[number]
  /** Why it is down: `connection refused`. */
  readonly reason?: string | undefined
  /** How long it has had its state. */
  readonly seconds?: number | undefined
  readonly weight?: number | undefined
  /** It only gets clients if no other back end can. */
  readonly isBackup?: true | undefined
  /** The proxy keeps sending clients there after its death, or while it hangs. */
  readonly isUnchecked?: true | undefined
  readonly connections?: number | undefined
  readonly limit?: number | undefined
}

/** A backend of HAProxy, or an upstream of nginx. */
export interface Pool<Server = BackEnd> {
  readonly name: string
  readonly servers: readonly Server[]
  /** Its health check only passes on the servers with one role. */
  readonly choosesRole?: true | undefined
  /** It may have more servers than its file shows. */
  readonly isPartial?: true | undefined
  /** The requests that wait for a free server. */
  readonly queued?: number | undefined
}

export interface ConfiguredServer extends BackEnd {
  readonly hasHealthCheck?: true | undefined
  /** A connection of the check would differ from that of the proxy, for example in its source. */
  readonly isUntestable?: true | undefined
  /** Its health check waits for the role of Redis, so a replica looks like a server that hangs. */
  readonly isRedis?: true | undefined
  /** It speaks HTTP without TLS, so it expects no goodbye. */
  readonly isHttp?: true | undefined
  readonly usesTls?: true | undefined
  readonly proxyProtocol?: 1 | 2 | undefined
}

/** An address with ports on which the proxy listens. */
export interface Entrance {
  /** The frontend of HAProxy. */
  readonly name: string
  /** undefined: each address. */
  readonly address: string | undefined
  readonly ports: readonly [from: number, to: number]
  readonly pools: readonly string[]
}

/** Where HAProxy shows its statistics: at a socket for commands, or on a page. */
export interface Statistics {
  readonly address: string
  readonly page?: string | undefined
  /** The socket also takes orders about servers. */
  readonly isAdmin?: boolean
}

export interface ProxyConfig {
  readonly entrances: readonly Entrance[]
  readonly pools: readonly Pool<ConfiguredServer>[]
  /** Other files that the proxy needs for a start, such as certificates. */
  readonly needs: readonly string[]
  readonly statistics: readonly Statistics[]
  /** The file to which nginx logs its errors. */
  readonly errorLog?: string | undefined
  /** Its log does not show each back end that is down. */
  readonly isQuiet?: true | undefined
}

/** Such a server only runs while a certificate is renewed. */
export const forCertificates = /acme|letsencrypt|certbot|lets_encrypt/i

/** `*:80`, `:::80`, `[::1]:80`, `192.0.2.10:80-89`. A name counts as each address. undefined without a port. */
export function parseListening(text: string): Pick<Entrance, 'address' | 'ports'> | undefined {
  const [, host = '', from, to = from] = /^\[?(.{0,255}?)\]?:(\d{1,5})(?:-(\d{1,5}))?$/.exec(text) ?? []
  if (from === undefined) return undefined
  const address: string | undefined = parseAddress(host)?.text
  return {
    address: address === '0.0.0.0' || address === '::' ? undefined : address,
    ports: [Number(from), Number(to)],
  }
}

/** The operator has taken it out, or is doing so. */
export function isPaused({ state }: BackEnd): boolean {
  return state === 'maintenance' || state === 'draining'
}

/** The back ends that get new clients. A backup only does if no other one is left. */
export function listServing<Server extends BackEnd>(servers: readonly Server[]): Server[] {
  const able: Server[] = servers.filter(({ state }) => state === 'up' || state === 'unknown')
  const usual: Server[] = able.filter(({ isBackup }) => !isBackup)
  return usual.length > 0 ? usual : able
}
