import { failure, noteGap, type Probes } from '@lvs/host/probes'
import { adviseGrant } from '#advice/database.ts'
import type { ServiceFacts, TcpAttempt } from '../facts.ts'

/**
 * Notes as "not checked" each part of a database's condition that the server has not shown, for example because the account
 * lacks a privilege. `standing` of an attempt is the result of its protocol handshake.
 */
export function noteHiddenParts(
  protocol: string,
  { vip, realServers }: ServiceFacts<TcpAttempt>,
  probes: Probes,
): void {
  const all = [...vip, ...realServers].flatMap(({ standing }) => standing ?? [])
  const denied = failure('denied', 'the account of the check lacks a privilege', [adviseGrant(protocol)])
  if (all.some(({ condition }) => condition?.isUnread))
    noteGap('the limits of the database', failure('malformed', 'the server has not shown them'), probes)
  const hidesLocks: boolean = all.some(({ condition }) => condition?.waiting === 'no privilege')
  if (all.some(({ condition }) => condition?.stall === 'no privilege'))
    noteGap(hidesLocks ? 'locks and commits' : 'commits', denied, probes)
  if (
    all.some(({ isReadOnly, condition }) => isReadOnly && condition?.replication?.reason === 'no privilege')
  )
    noteGap('replication', denied, probes)
}
