/** keepalived has loaded the file. Is it in the kernel too? */

import { elsewhere, look } from '../../../core/action.ts'
import { joinWords } from '../../../core/text.ts'
import type { Pool } from '../../../simulation/ipvs/pool.ts'
import type { Outline } from '../../../simulation/reload/outline.ts'
import type { Cluster } from '../../model/cluster.ts'
import type { Problem } from '../../model/problem.ts'
import { listGeneralGaps } from '../gaps.ts'
import { type Prediction, sortConcerns } from '../prediction.ts'
import { judgePresent } from '../present.ts'
import { aboutServices, nameServices } from '../services/words.ts'
import { listDoubts, listGaps } from './gaps.ts'
import type { Pending } from './pending.ts'

export function hasArrived(
  { plan, mistakes, loaded, source, host }: Pending,
  { situation }: Cluster,
): boolean {
  const isStopped = situation.directors.some(each => each.name === host && each.keepalived === 'stopped')
  const hasNewMistake =
    loaded.mistakes !== undefined && mistakes.some(({ rule }) => rule !== 'include-not-seen')
  return (
    plan.edits.length === 0 &&
    plan.result === 'loaded' &&
    !hasNewMistake &&
    !isStopped &&
    source.description?.loaded !== 'stopped'
  )
}

export function confirmArrival(pending: Pending, cluster: Cluster): Prediction {
  const { host, file, plan, source, loaded } = pending
  const { table } = cluster.situation.directors.find(({ name }) => name === host) ?? {}
  const isUnread = table === undefined && plan.services.length > 0
  const concerns = [
    ...listDoubts(pending),
    ...(table === undefined ? [] : judgeTable(pending, table)),
    ...judgePresent([], cluster),
  ]
  const what = file === undefined ? 'its files' : file
  const hasTable = table !== undefined && plan.services.length > 0
  const outcome =
    source.description === undefined
      ? `nothing changes: ${what} has the same settings as the loaded file`
      : source.next !== undefined
        ? `nothing changes: keepalived uses the same settings as ${what}`
        : `nothing changes: keepalived has loaded ${what}${hasTable ? ', and the kernel has all virtual and real servers' : ''}`
  const isLive = !cluster.isFilesOnly
  const hasSecrets =
    source.description !== undefined && file !== undefined && hasChecksum(loaded.outline?.entries ?? [])
  return {
    question: { kind: 'reload', host },
    condition: `you reload ${host}${isLive ? ' again' : ''}`,
    outcome,
    concerns: sortConcerns(concerns),
    vips: [],
    services: [],
    changes: [],
    notes:
      source.next === undefined || pending.waiting !== undefined
        ? []
        : [`the files on ${host} differ from ${what}, and are not loaded`],
    unseen: [
      ...listGaps(pending),
      ...(isUnread && isLive
        ? [
            {
              subject: `the IPVS table of ${host}`,
              reason: 'its agent has not read it',
              actions: [look(`On ${host}, run`, 'check_ipvs_drift')],
            },
          ]
        : []),
      ...(hasSecrets
        ? [
            {
              subject: 'passwords and arguments of scripts',
              reason: 'only short checksums of them are compared',
              actions: [],
            },
          ]
        : []),
      ...listGeneralGaps(cluster),
    ],
  }
}

function hasChecksum(entries: Outline): boolean {
  return entries.some(([, , checksum, block = []]) => checksum !== '' || hasChecksum(block))
}

function judgeTable({ host, plan, loaded }: Pending, table: readonly { readonly key: string }[]): Problem[] {
  const pools = plan.services.flatMap(({ before }) => before ?? [])
  const configured = new Set(pools.map(({ key }) => key))
  // With nftables_ipvs, keepalived makes services of its own.
  const left =
    loaded.model.global.nftablesIpvsStart === undefined ? table.filter(({ key }) => !configured.has(key)) : []
  const different = pools.flatMap(pool => {
    const reason = findDifference(pool)
    return reason === undefined ? [] : { ...pool, reason }
  })
  const all = [...different, ...left.map(({ key }) => ({ key, reason: 'the file lacks the virtual server' }))]
  if (all.length === 0) return []
  return [
    {
      rule: 'kernel-differs',
      state: 'WARNING',
      text: `nothing changes: keepalived has loaded the file, but the kernel differs in ${nameServices(all)}`,
      because: joinWords([...new Set(all.map(({ reason }) => reason))], 3),
      actions: [elsewhere(look(`On ${host}, run`, 'check_ipvs_drift'))],
      about: aboutServices(all, host),
    },
  ]
}

function findDifference({ block, isMissing, scheduler, members }: Pool): string | undefined {
  if (isMissing) return block.haSuspend ? undefined : 'the kernel lacks the virtual server'
  if (scheduler !== block.scheduler) return `the scheduler is ${scheduler} instead of ${block.scheduler}`
  for (const { address, real, weight, isSorry } of members) {
    if (real === undefined && !isSorry) return `the file lacks ${address}`
    if (real === undefined) continue
    if (weight === undefined) return `${address} is missing`
    if (weight !== real.weight && real.dynamicWeight === false)
      return `${address} has weight ${weight} instead of ${real.weight}`
  }
  return undefined
}
