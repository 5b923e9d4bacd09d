/**
 * Compares the settings of the director that takes over with those of the VIP owner.
 * No test request uses a VIP as a gateway, so only this comparison shows that a standby cannot be one.
 */

import { setSysctls } from '@lvs/checks/rules'
import { findNamed, groupAlike, type Setting } from '@lvs/host/data'
import { type Action, elsewhere, fix } from '@lvs/host/findings'
import { contains, readAddressRange } from '@lvs/host/firewall'
import { count, joinWords } from '@lvs/plugin/text'
import { writeCommandLine } from '#load/options/command-line.ts'
import type { Cluster } from '#model/cluster.ts'
import type { Concern } from '#model/problem.ts'
import { describeDifference } from '#model/settings/sentences.ts'
import { findRule } from '#rules/rule-index.ts'
import type { SectionDifference } from '#wire/settings/pack.ts'
import type { Move } from '../moves.ts'
import { addHost, serviceFails, unpredictable } from '../sentences.ts'
import { addVouching } from './judge.ts'
import type { ProvenFailover } from './past-failovers.ts'
import { compareNetworks } from './standby.ts'
import { groupArrivals } from './standby-faults.ts'

/** VIPs that move from their present owner, `holder`, to `host`. Both have sent their settings. */
interface Handover {
  readonly holder: string
  readonly host: string
  readonly vips: readonly string[]
}

function listHandovers(moves: readonly Move[], { findVip, settings }: Cluster): Handover[] {
  return [...groupArrivals(moves)].flatMap(([host, all]) =>
    groupAlike(all, vip => findVip(vip).holders[0]).flatMap(vips => {
      const [holder = host] = findVip(vips[0]).holders
      return holder !== host && [holder, host].every(each => settings.hasSent(each))
        ? { holder, host, vips }
        : []
    }),
  )
}

/** Returns a note with the number of differing settings, for a planned failover. standby.ts judges those that affect clients. */
export function describeDifferences(moves: readonly Move[], cluster: Cluster): string[] {
  const { settings, naming } = cluster
  return listHandovers(moves, cluster).flatMap(({ holder, host }) => {
    // The prediction itself compares the tables.
    const { length } = settings
      .compare(settings.of(holder), settings.of(host))
      .differences.filter(({ kind }) => kind !== 'ipvs')
    return length === 0
      ? []
      : `${holder} and ${host} differ in ${count(length, 'setting')}: ${writeCommandLine('diff', naming)}`
  })
}

/** Reports a director that takes over a gateway VIP without forwarding or SNAT. `proven` are past failovers that have worked. */
export function judgeGateway(
  moves: readonly Move[],
  cluster: Cluster,
  proven: readonly ProvenFailover[],
): Concern[] {
  return listHandovers(moves, cluster).flatMap(handover => {
    const { holder, host, vips } = handover
    // A notify script often sets up the gateway, which only a failover shows. So a lack is then only a doubt, which ends with
    // a recorded failover, or with failover-tested in the site file (`isVouched`).
    const isScripted = cluster.findDirector(host)?.model.instances.some(({ candidate }) => candidate?.notify)
    const isTested: boolean = vips.some(cluster.isVouched) || proven.some(failover => failover.host === host)
    // If a check has reported the forwarding sysctl already, its problem has more details.
    const isReported: boolean = cluster.problems.some(
      problem => problem.host === host && findRule(problem.check, problem.rule)?.sysctl === 'forward',
    )
    const lack = (isScripted && isTested) || isReported ? undefined : findLack(handover, cluster)
    if (lack === undefined) return []
    const because: string = describeDifference(lack.difference, holder, host, cluster.ended)
    return {
      ...serviceFails,
      text: `${host} takes over, but cannot work as the gateway ${joinWords(vips, 3)}`,
      because,
      actions: [addHost(lack.action, host)],
      about: { host, vips },
      values: { reason: 'gateway differs', director: host },
      ...(isScripted && {
        ...unpredictable,
        text: `it is unknown whether ${host} works as the gateway ${joinWords(vips, 3)}`,
        because: `${because}. A notify script may change that`,
        actions: addVouching({ actions: [] }, vips, vips).map(elsewhere),
      }),
    }
  })
}

const forwarding: string = 'net.ipv4.ip_forward'

/**
 * Finds what the new director lacks to be a gateway: forwarding or an SNAT rule.
 * A VIP counts as a gateway if its owner forwards, and has an SNAT rule for the network of the VIP or for all senders.
 * A rule for another network, such as Docker's, does not count. `before` is the value of the owner, and `after` that of `host`.
 */
function findLack(
  { holder, host, vips }: Handover,
  cluster: Cluster,
): { difference: SectionDifference; action: Action } | undefined {
  const { settings } = cluster
  const namesVip = (rule: Setting): boolean =>
    readTranslated(rule)?.some(network =>
      vips.some(vip => contains(readAddressRange(network), readAddressRange(vip))),
    ) === true
  const findSnat = (name: string): Setting | undefined =>
    settings.list(name, 'filter').find(each => namesVip(each) || readTranslated(each)?.length === 0)
  const rule: Setting | undefined = findSnat(holder)
  if (rule === undefined || findNamed(settings.list(holder, 'sysctl'), forwarding)?.value !== '1')
    return undefined
  const hasRule: boolean = findSnat(host) !== undefined
  // On one director alone, a rule for all senders may belong to a VPN.
  if (!hasRule && !namesVip(rule)) return undefined
  const differences: readonly SectionDifference[] = compareNetworks(cluster, holder, host)
  const off = differences.find(({ name, after }) => name === forwarding && after === '0')
  if (off !== undefined)
    return { difference: off, action: setSysctls([[forwarding, 1]], 'Turn on forwarding') }
  const missing = hasRule ? undefined : differences.find(({ before }) => before === rule.value)
  return missing && { difference: missing, action: fix('Add this rule, also to the saved ones') }
}

/**
 * Returns the senders whose address an SNAT rule translates: an empty list stands for all.
 * Returns undefined for any other setting.
 */
function readTranslated({ label = '' }: Setting): string[] | undefined {
  const [kind, ...senders] = label.split(' ')
  return kind === 'SNAT' ? senders : undefined
}
