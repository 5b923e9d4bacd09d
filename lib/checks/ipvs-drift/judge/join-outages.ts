import type { Finding } from '../../../core/finding.ts'
import { count, listSome } from '../../../core/text.ts'
import type { ServiceDrift } from '../compare/compare.ts'
import { groupAlike } from './alike.ts'
import { findCommonCause } from './causes.ts'
import { type FailedHosts, hostOf } from './failed-hosts.ts'
import { adviseDown } from './hints.ts'
import { findDown, type Surroundings } from './outages.ts'
import { describeDown, nameService } from './sentences.ts'

/** What has happened to several virtual servers, by the rule of the outage. */
const effects: Readonly<Record<string, string>> = {
  'virtual-server-missing': 'are missing from the IPVS table',
  'no-real-server': 'have no usable real server',
  'sorry-server-active': 'are served by their sorry servers',
  'quorum-lost': 'have lost their quorum',
}

/** Outages with the same cause are one finding. */
export function joinOutages(outages: ReadonlyMap<ServiceDrift, Finding>, about: Surroundings): Finding[] {
  const ranks = Object.keys(effects)
  const rankOf = ([, { rule = '' }]: Outage) => ranks.indexOf(rule)
  return groupAlike(outages, outage => causeOf(outage, about.hosts)).flatMap(same => {
    const sorted = same.toSorted((one, other) => rankOf(one) - rankOf(other))
    const kinds = groupAlike(sorted, ([, { rule = '' }]) => rule)
    const [worst = [], ...others] = kinds
    const findings = kinds.map(each => describeOutages(each, about))
    const [first, ...children] = findings
    // The worst outage explains the others if it names all their hosts.
    const isExplained = listHosts(others.flat()).isSubsetOf(listHosts(worst))
    if (first === undefined || !isExplained) return findings
    return [{ ...first, children: children.map(each => ({ ...each, hint: undefined })) }]
  })
}

type Outage = readonly [ServiceDrift, Finding]

function listHosts(outages: readonly Outage[]): Set<string> {
  return new Set(outages.flatMap(([drift]) => findDown(drift).map(hostOf)))
}

function describeOutages(same: readonly [Outage, ...Outage[]], { canRepair, hosts }: Surroundings): Finding {
  const [[, finding]] = same
  if (same.length === 1) return finding
  const down = same.flatMap(([drift]) => findDown(drift).map(pair => ({ drift, pair })))
  const pairs = down.map(({ pair }) => pair)
  const all = new Set(same.flatMap(([drift]) => drift.pairs.map(hostOf))).size
  const names = listSome(same.map(([{ expected }]) => nameService(expected.service)))
  const effect = `${count(same.length, 'virtual server')} ${effects[finding.rule ?? '']}`
  if (down.length === 0) return { ...finding, text: `${effect}: ${names}` }
  const text = `${effect}: ${describeDown(pairs, hosts, all, true)} (${names})`
  // keepalived removes real servers while a sorry server is active.
  return { ...finding, text, hint: adviseDown(down, canRepair && finding.rule !== 'sorry-server-active') }
}

/** If several hosts are down, they often have the same cause. */
function causeOf([drift, { rule }]: Outage, hosts: FailedHosts): string {
  const cause = findCommonCause(findDown(drift))
  if (cause !== undefined) return cause
  const down = new Set(findDown(drift).map(hostOf))
  const isDown = [...down].every(address => hosts.get(address)?.isDown === true)
  return [rule, ...(isDown ? [] : [...down].toSorted())].join()
}
