import type { Method } from '../../../lib/host/keepalived-conf/model.ts'

/** `local`: a program on the directors answers, and the application has no real servers. */
export type Delivery = Method | 'local'

interface Fault {
  /** The rule that must lead its incident. */
  readonly cause: RegExp
  /** The applications that can have it. */
  readonly of: readonly Delivery[]
  /** It also hits the other applications of the real server, of the instance, or of the cluster. */
  readonly hits?: 'real server' | 'instance' | 'cluster'
  /** The check of the real server finds it without the directors. */
  readonly isOnServer?: true
}

const direct = ['DR', 'TUN'] as const
const balanced = [...direct, 'NAT'] as const
const any = [...balanced, 'local'] as const

const table = {
  'the director lacks VIPs': { cause: /^vip-partly-bound$/, of: any },
  'the director drops packets': { cause: /^firewall-refuses$/, of: balanced },
  'virtual servers are missing': { cause: /^(?:virtual-server-missing|table-empty)$/, of: balanced },
  'services refuse for no known reason': { cause: /^(?:refused|connections-failed|vip-failed)$/, of: any },
  'a tracked script fails everywhere': { cause: /^no-takeover$/, of: any, hits: 'instance' },
  'two directors are MASTER': { cause: /^split-brain$/, of: any, hits: 'instance' },
  'keepalived is stopped everywhere': { cause: /^keepalived-not-running$/, of: any, hits: 'cluster' },
  'real servers are down': { cause: /^no-reply$/, of: balanced, hits: 'real server', isOnServer: true },
  'real servers lack VIPs': { cause: /^vip-not-bound$/, of: direct, isOnServer: true },
  'real servers drop packets': { cause: /^firewall-refuses$/, of: direct, isOnServer: true },
  'the service is stopped on some real servers': { cause: /^service-down$/, of: balanced, isOnServer: true },
  'the service is stopped on all real servers': { cause: /^service-down$/, of: balanced, isOnServer: true },
  'tunnels are down': { cause: /^tunnel-down$/, of: ['TUN'], hits: 'real server', isOnServer: true },
  'real servers have a wrong gateway': {
    cause: /^gateway$/,
    of: ['NAT'],
    hits: 'real server',
    isOnServer: true,
  },
} as const satisfies Record<string, Fault>

/** Of a proxy on the directors. Two of them may look like one fault, so they come alone. */
const ofProxy = {
  'all backends are dead': { cause: /^(?:status|connections-failed)$/, of: ['local'] },
  'the active director lacks its backends': { cause: /^(?:status|connections-failed)$/, of: ['local'] },
  'the standbys lack their backends': { cause: /^standby-failed$/, of: ['local'] },
  'the proxy is stopped on the active director': { cause: /^service-down$/, of: ['local'] },
  'the proxy is stopped on the standbys': { cause: /^standby-unready$/, of: ['local'] },
  'the proxy is stopped everywhere': { cause: /^service-down$/, of: ['local'] },
} as const satisfies Record<string, Fault>

export type FaultName = keyof typeof table | keyof typeof ofProxy
export const faults: Readonly<Record<FaultName, Fault>> = { ...table, ...ofProxy }
export const faultNames = Object.keys(table) as FaultName[]
export const proxyFaults = Object.keys(ofProxy) as FaultName[]

/** The applications that can have a fault beside some others. Without keepalived, nobody reaches a real server behind NAT. */
export function listDeliveries(name: FaultName, all: readonly FaultName[]): readonly Delivery[] {
  const isCutOff = all.some(other => other !== name && faults[other].hits === 'cluster')
  return faults[name].of.filter(delivery => !isCutOff || delivery !== 'NAT')
}

/** Neither fault hides the other one. The same problem on several real servers is one incident. */
export function areIndependent(one: FaultName, other: FaultName): boolean {
  const both = [faults[one], faults[other]] as const
  if (both.some(({ hits }) => hits === 'cluster'))
    return [one, other].some(name => faults[name].isOnServer && listDeliveries(name, [one, other]).length > 0)
  return (
    one !== other &&
    !(both.every(({ isOnServer }) => isOnServer) && `${both[0].cause}` === `${both[1].cause}`)
  )
}
