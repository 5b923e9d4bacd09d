/**
 * Predicts failures for the virtual servers of a rules file or of another program.
 * The simulation only knows keepalived, so for these the checks see only the IPVS table.
 */

import { elsewhere, fix, inspect } from '@lvs/host/findings'
import type { Gap } from '@lvs/plugin'
import type { Cluster } from '#model/cluster.ts'
import type { Director, Service } from '#model/parts.ts'
import type { Concern } from '#model/problem.ts'
import { aboutServices, cannotPredict, makeGap, nameServices } from './sentences.ts'
import type { ServerOrHost } from './services/subjects.ts'

export function hasKeepalived(director: Director | undefined): boolean {
  return director?.description?.withoutKeepalived === undefined
}

/** Caches the services that keepalived does not provide, because each simulated failure needs them. */
const knownOthers = new WeakMap<Cluster['services'], readonly Service[]>()

/** Returns the used virtual servers of a real server that keepalived does not provide. Only those have an `origin`. */
export function listOtherServices({ services }: Cluster, { addresses }: ServerOrHost): Service[] {
  return knownOthers
    .getOrInsertComputed(services, () =>
      services.filter(({ origin, isUnused }) => origin !== undefined && !isUnused),
    )
    .filter(({ servers }) => servers.some(({ address }) => addresses.includes(address)))
}

/**
 * Judges whether a dead server still gets clients. It is CRITICAL if a director with clients (`isActive`) gives the server a
 * weight in a virtual server of a rules file: the prediction assumes that no program removes it. Otherwise it is a doubt.
 */
export function judgeRemoval(
  cluster: Cluster,
  subject: ServerOrHost,
): { concerns: Concern[]; unseen: Gap[] } {
  const { name, addresses } = subject
  const sendsClients = ({ isActive, table }: Director, key: string): boolean =>
    isActive &&
    table
      .or(undefined)
      ?.get(key)
      ?.servers.some(([address, , , weight]) => addresses.includes(address) && weight > 0) === true
  const services: Service[] = listOtherServices(cluster, subject).filter(
    ({ key, origin }) =>
      origin === 'rules file' && cluster.directors.some(director => sendsClients(director, key)),
  )
  if (services.length === 0) return { concerns: doubtRemoval(cluster, subject, false), unseen: [] }
  const concern: Concern = {
    rule: 'failure-would-go-unnoticed',
    state: 'CRITICAL',
    text: `clients of ${nameServices(services.map(({ key }) => ({ key })))} are still sent to ${name}, where they get no answer`,
    because: 'a rules file has no health checks',
    actions: [
      elsewhere(
        fix('Move these virtual servers to keepalived.conf, and give each real server a health check'),
      ),
    ],
    about: aboutServices(services, undefined, addresses),
    isByDesign: true,
  }
  const assumption: Gap = makeGap(
    'whether a program removes dead real servers of the rules file',
    'the prediction assumes that none does',
  )
  return { concerns: [concern], unseen: [assumption] }
}

/**
 * Returns a doubt whether anything removes the server from the table.
 * `isStop` is true if the administrator stops the server on purpose, and false if it dies.
 */
export function doubtRemoval(cluster: Cluster, subject: ServerOrHost, isStop: boolean): Concern[] {
  const services: Service[] = listOtherServices(cluster, subject)
  if (services.length === 0) return []
  const { name, addresses } = subject
  const because: string = services.every(({ origin }) => origin === 'rules file')
    ? 'a rules file has no health checks, and the checks do not know whether another program runs them'
    : 'the checks do not know which program fills the IPVS table, or whether it has health checks'
  const actions = isStop
    ? [
        fix(`Give ${name} weight 0 on each director, with the program that fills the table`),
        inspect('Then wait until it has no active connection', 'ipvsadm -Ln'),
      ]
    : [inspect(`Stop the service of ${name} once, at a quiet time, and watch the table`, 'ipvsadm -Ln')]
  const text: string = `clients of ${nameServices(services.map(({ key }) => ({ key })))} may still be sent to ${name}`
  const about = aboutServices(services, undefined, addresses)
  return [
    cannotPredict(because, actions, { text, about, values: { reason: 'other program' }, isByDesign: true }),
  ]
}
