/**
 * Handles a reload that would change nothing, because keepalived has already loaded the file.
 * Checks that the IPVS table in the kernel matches it too.
 */

import { keysOf } from '@lvs/host/data'
import { inspect } from '@lvs/host/findings'
import type { SimulatedPool, SimulatedServer, TableRow } from '@lvs/host/simulation'
import type { Cluster } from '#model/cluster.ts'
import type { Concern } from '#model/problem.ts'
import { findConfigRule } from '#rules/rule-index.ts'
import type { Outline } from '#wire/description/outline-entries.ts'
import { judgeIdle } from '../assess.ts'
import { listGeneralGaps } from '../gaps.ts'
import { findSimulated } from '../moves.ts'
import { makePrediction, type Prediction, type WhatIfQuestion } from '../prediction.ts'
import { judgePresent } from '../present-problems.ts'
import { aboutServices, checkDrift, makeGap, nameServices } from '../sentences.ts'
import { listDoubts, listGaps } from './gaps.ts'
import { isStopped, type PendingReload } from './pending.ts'

/**
 * True if keepalived runs, and has already loaded the new file: the `plan` has no edits, and the file has no new mistake.
 * A comparison of `only the model` is too coarse to prove that. `source` is the director, and `loaded` its loaded configuration.
 */
export function isAlreadyLoaded(
  { plan, mistakes, loaded, source, host }: PendingReload,
  cluster: Cluster,
): boolean {
  // If the mistakes of the loaded file are unknown, none counts as new.
  const hasNewMistake =
    loaded.mistakes !== undefined && mistakes.some(({ rule }) => findConfigRule(rule)?.state !== 'OK')
  return (
    plan.compared !== 'only the model' &&
    plan.edits.length === 0 &&
    plan.result === 'loaded' &&
    !hasNewMistake &&
    !isStopped(cluster, host) &&
    source.description?.loaded !== 'stopped'
  )
}

/**
 * Predicts that nothing changes, with the concerns that the cluster has anyway.
 * `file` is undefined if the new files are those on the director. `source.next` is set if those on its disk are not loaded.
 */
export function confirmAlreadyLoaded(pending: PendingReload, cluster: Cluster): Prediction {
  const { host, file, plan, source, loaded, waiting } = pending
  const { table } = findSimulated(cluster.situation, host) ?? {}
  const isLive = !cluster.isFilesOnly
  const what = file ?? 'its files'
  const hasServices = plan.services.length > 0
  const outcome =
    source.description === undefined
      ? `${what} has the same settings as the loaded file`
      : source.next !== undefined
        ? `keepalived uses the same settings as ${what}`
        : `keepalived has loaded ${what}${table && hasServices ? ', and the kernel has all virtual and real servers' : ''}`
  const unseen = [...listGaps(pending)]
  const check = inspect(`On ${host}, run`, 'check_ipvs_drift')
  if (table === undefined && hasServices && isLive)
    unseen.push(makeGap(`the IPVS table of ${host}`, 'its agent has not read it', check))
  // A director describes its secrets only by checksums, and a local `file` is compared with those.
  if (source.description !== undefined && file !== undefined && hasChecksum(loaded.outline?.entries ?? []))
    unseen.push(makeGap('passwords and arguments of scripts', 'only short checksums of them are compared'))
  const question: WhatIfQuestion = { kind: 'reload', host }
  return makePrediction(question, {
    condition: `you reload ${host}${isLive ? ' again' : ''}`,
    outcome: `nothing changes: ${outcome}`,
    concerns: [
      ...listDoubts(pending),
      ...(table ? judgeTable(pending, table) : []),
      // listDoubts() has reported already if no log shows what this director has loaded (`load unseen`).
      ...judgeIdle(cluster).concerns.filter(
        ({ values }) => values?.reason !== 'load unseen' || values.director !== host,
      ),
      ...judgePresent([], cluster),
    ],
    changes: [],
    // `waiting` is set if the files that are not loaded are the new ones.
    notes: source.next && !waiting ? [`the files on ${host} differ from ${what}, and are not loaded`] : [],
    unseen: [...unseen, ...listGeneralGaps(cluster)],
  })
}

function hasChecksum(entries: Outline): boolean {
  return entries.some(([, , checksum, block = []]) => checksum !== '' || hasChecksum(block))
}

function* judgeTable({ host, plan, loaded }: PendingReload, table: readonly TableRow[]): Generator<Concern> {
  const pools = plan.services.flatMap(({ before }) => before ?? [])
  const configured = new Set(keysOf(pools))
  // With nftables_ipvs, keepalived makes services of its own.
  const unconfigured =
    loaded.model.global.nftablesIpvsStart === undefined ? table.filter(({ key }) => !configured.has(key)) : []
  const all = [...pools.filter(differsFromFile), ...unconfigured]
  if (all.length === 0) return
  yield {
    rule: 'kernel-differs',
    state: 'WARNING',
    text: `nothing changes: keepalived has loaded the file, but the kernel differs in ${nameServices(all)}`,
    because: 'the IPVS table has other virtual servers, schedulers, real servers or weights',
    actions: [checkDrift(host)],
    about: aboutServices(all, host),
  }
}

/**
 * True if the kernel has a virtual server otherwise than its block says. With ha_suspend, a missing one does not count.
 * A member without `real` is not a configured real server, and one without `weight` is not in the table.
 * A weight only counts if it is known that no health check changes it (`dynamicWeight`).
 */
function differsFromFile({ block, isMissing, scheduler, members }: SimulatedPool): boolean {
  if (isMissing) return !block.haSuspend
  const differs = ({ real, weight, isSorry }: SimulatedServer): boolean =>
    real === undefined
      ? !isSorry
      : weight === undefined || (weight !== real.weight && real.dynamicWeight === false)
  return scheduler !== block.scheduler || members.some(differs)
}
