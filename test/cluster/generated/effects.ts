import type { FailureKind } from '../../../lib/host/probes/outcome.ts'
import type { Application, Cluster, Instance, Machine } from './cluster.ts'
import type { FaultName } from './faults.ts'

// What the faults do to a cluster.

type Server = Application['servers'][number]
/** Why a connection fails. */
export type Loss = Extract<FailureKind, 'refused' | 'timeout' | 'unreachable'>

export function isStopped({ applications }: Cluster): boolean {
  return applications.some(({ fault }) => fault === 'keepalived is stopped everywhere')
}

export function findApplication({ applications }: Cluster, vip: string): Application | undefined {
  return applications.find(({ vips }) => vips.includes(vip))
}

export function hasFault(cluster: Cluster, { vips }: Instance, fault: FaultName): boolean {
  return vips.some(vip => findApplication(cluster, vip)?.fault === fault)
}

export function listMasters(cluster: Cluster, instance: Instance): readonly Machine[] {
  if (isStopped(cluster) || hasFault(cluster, instance, 'a tracked script fails everywhere')) return []
  return cluster.directors.slice(0, hasFault(cluster, instance, 'two directors are MASTER') ? 2 : 1)
}

export function listHolders(cluster: Cluster, vip: string): readonly Machine[] {
  if (findApplication(cluster, vip)?.fault === 'the director lacks VIPs') return []
  return cluster.instances
    .filter(({ vips }) => vips.includes(vip))
    .flatMap(each => listMasters(cluster, each))
}

/** The applications in the IPVS table of a director. */
export function listBalanced(cluster: Cluster, director: Machine): Application[] {
  const isActive = director === cluster.directors[0]
  return cluster.applications.filter(
    ({ delivery, fault }) =>
      !isStopped(cluster) && delivery !== 'local' && !(isActive && fault === 'virtual servers are missing'),
  )
}

/** A connection to the address of a real server, as health checks make it. */
export function connectDirectly({ fault }: Server): Loss | undefined {
  if (fault === 'real servers are down') return 'timeout'
  return fault?.startsWith('the service is stopped') ? 'refused' : undefined
}

export function listPassing({ servers }: Application): Server[] {
  return servers.filter(each => connectDirectly(each) === undefined)
}

/** It passes its health checks, but its clients get no answer. */
export function losesClients({ fault }: Server): boolean {
  const losing: readonly (FaultName | undefined)[] = [
    'real servers lack VIPs',
    'real servers drop packets',
    'tunnels are down',
    'real servers have a wrong gateway',
  ]
  return losing.includes(fault)
}

/** What the proxy on a director does with a request. `error`: it answers 503. */
export function askProxy(
  { directors }: Cluster,
  { fault }: Application,
  director: Machine,
): 'refused' | 'error' | undefined {
  const isActive = director === directors[0]
  const stopped = `the proxy is stopped on the ${isActive ? 'active director' : 'standbys'}` as const
  if (fault === stopped || fault === 'the proxy is stopped everywhere') return 'refused'
  const cutOff = isActive ? 'the active director lacks its backends' : 'the standbys lack their backends'
  return fault === cutOff || fault === 'all backends are dead' ? 'error' : undefined
}

/** @param turn the number of the connection: round robin chooses its real server */
export function connectThroughVip(cluster: Cluster, vip: string, turn: number): Loss | 'error' | undefined {
  const application = findApplication(cluster, vip)
  const [holder] = listHolders(cluster, vip)
  if (application === undefined || holder === undefined) return 'unreachable'
  const { fault, delivery } = application
  if (fault === 'the director drops packets') return 'timeout'
  if (fault === 'services refuse for no known reason' || fault === 'virtual servers are missing')
    return 'refused'
  if (delivery === 'local') return askProxy(cluster, application, holder)
  const passing = listPassing(application)
  const server = passing[turn % passing.length]
  return server === undefined ? 'refused' : losesClients(server) ? 'timeout' : undefined
}

/** Some clients of this application get no answer, or may lose their connections. */
export function isAffected(cluster: Cluster, { vips: [vip = ''], servers }: Application): boolean {
  const turns = [...servers.keys(), servers.length]
  return listHolders(cluster, vip).length > 1 || turns.some(turn => connectThroughVip(cluster, vip, turn))
}

/** Whether its clients are well after a host has left, or after one of its trackers has failed. */
export function isCured(cluster: Cluster, application: Application, host: string, tracker?: string): boolean {
  const { fault, vips, servers } = application
  const instance = cluster.instances.find(each => each.vips.includes(vips[0] ?? ''))
  const masters = instance === undefined ? [] : listMasters(cluster, instance)
  // A script does not move the gateway of real servers behind NAT.
  const moving = [undefined, 'eth0', ...(application.delivery === 'NAT' ? [] : [instance?.script])]
  const leaves = masters.some(({ name }) => name === host) && moving.includes(tracker)
  const ofMaster: readonly (FaultName | undefined)[] = [
    'the director lacks VIPs',
    'the director drops packets',
    'virtual servers are missing',
    'two directors are MASTER',
    'the active director lacks its backends',
    'the proxy is stopped on the active director',
  ]
  if (ofMaster.includes(fault)) return leaves
  const losing = servers.filter(losesClients)
  return masters.length > 0 && losing.length === 1 && losing[0]?.name === host
}
