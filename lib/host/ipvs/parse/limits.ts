/** Parses the settings of IPVS that only ipvsadm shows: timeouts, connection thresholds and sync daemons. */

/** The names of the timeouts, in the order of `ipvsadm --set`. */
export const timeoutNames = ['tcp', 'tcpfin', 'udp'] as const

/** Seconds without a packet after which IPVS forgets a connection. */
export type Timeouts = Readonly<Record<(typeof timeoutNames)[number], number>>

/** The output of `ipvsadm -L --timeout`. */
export function parseTimeouts(text: string): Timeouts | undefined {
  const [, tcp, tcpfin, udp] = /^Timeout \(tcp tcpfin udp\): (\d+) (\d+) (\d+)/m.exec(text) ?? []
  return tcp === undefined ? undefined : { tcp: Number(tcp), tcpfin: Number(tcpfin), udp: Number(udp) }
}

/** The uthreshold and the lthreshold of a real server. */
export interface ConnectionLimits {
  readonly upper: number
  readonly lower: number
}

/** Returns the number of connections below which a full real server gets clients again (ip_vs_unbind_dest in ip_vs_conn.c). */
export function findLowerThreshold({ upper, lower }: ConnectionLimits): number {
  return lower || Math.ceil(0.75 * upper)
}

/** The connection thresholds, by virtual server and real server: `TCP 192.0.2.10:80`, `192.0.2.11:80`. */
export type TableThresholds = ReadonlyMap<string, ReadonlyMap<string, ConnectionLimits>>

/** The output of `ipvsadm -Ln --thresholds`. */
export function parseThresholds(text: string): TableThresholds {
  const services = new Map<string, Map<string, ConnectionLimits>>()
  let servers: Map<string, ConnectionLimits> | undefined
  for (const line of text.split('\n')) {
    const [, service] = /^((?:TCP|UDP|SCTP|FWM) +\S+(?: IPv6)?)/.exec(line) ?? []
    // ipvsadm writes large firewall marks as negative numbers.
    const key = service?.replace(/ +/, ' ').replace(/-\d+/, mark => `${Number(mark) >>> 0}`)
    if (key !== undefined) servers = services.getOrInsert(key, new Map())
    const [, server, upper, lower] = /^ +-> (\S+) +(\d+) +(\d+) /.exec(line) ?? []
    if (server !== undefined) servers?.set(server, { upper: Number(upper), lower: Number(lower) })
  }
  return services
}

/** A sync daemon of IPVS, as `ipvsadm -L --daemon` shows it. */
export interface RunningDaemon {
  readonly role: string
  readonly interface: string
  readonly id: number
  /** Linux shows these since 4.3. */
  readonly maxlen?: number
  readonly group?: string
  readonly port?: number
  readonly ttl?: number
}

/** Parses the output of `ipvsadm -L --daemon`: `backup sync daemon (mcast=eth0, syncid=51, maxlen=1472, …)`. */
export function parseDaemons(text: string): readonly RunningDaemon[] {
  const lines = text.matchAll(/^(master|backup) sync daemon \(mcast=([^,]+), syncid=(\d+)(.*)/gm)
  return Array.from(lines, ([, role = '', name = '', id, rest = '']) => {
    const [, maxlen, group, port, ttl] =
      /^, maxlen=(\d+), group=([\da-f.:]+), port=(\d+), ttl=(\d+)\)/.exec(rest) ?? []
    const daemon = { role, interface: name, id: Number(id) }
    if (group === undefined) return daemon
    return { ...daemon, maxlen: Number(maxlen), group, port: Number(port), ttl: Number(ttl) }
  })
}
