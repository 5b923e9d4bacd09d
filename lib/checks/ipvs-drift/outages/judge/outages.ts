import { groupAlike, type NonEmpty } from '@lvs/host/data'
import { daemon, hostAt, type Impact, joinAbout } from '@lvs/host/findings'
import { count, joinPhrases, listSome, type Phrase, say } from '@lvs/plugin/text'
import type { Finding } from '#findings.ts'
import {
  hasQuorum,
  listServers,
  nameOf,
  type ServerPair,
  type ServiceDrift,
  totalWeight,
} from '#shared/drift/compare.ts'
import { adviseDown } from '../../health/judge/actions.ts'
import { blameCheck } from '../../health/judge/blame.ts'
import type { FailedHosts } from '../../health/judge/failed-hosts.ts'
import {
  describeCauses,
  failureOf,
  findCommonReason,
  isPassing,
  valuesOf,
} from '../../health/judge/reasons.ts'
import {
  aboutServices,
  hostOf,
  nameServers,
  nameService,
  nameServices,
  placeOf,
  serversWithVerb,
} from '../../names.ts'
import { report } from '../../rules.ts'
import { adviseReloadOrUndo, adviseUndo, restoreSorry } from '../../undo.ts'

/** Why a virtual server can be out of service, worst first. */
export const outageKinds = [
  'virtual-server-missing',
  'no-real-server',
  'sorry-server-active',
  'quorum-lost',
] as const

type OutageKind = (typeof outageKinds)[number]

type Outage = readonly [ServiceDrift, OutageKind]

/** The virtual servers that are out of service. */
export function findOutages(services: readonly ServiceDrift[]): ReadonlyMap<ServiceDrift, OutageKind> {
  return new Map(
    services.flatMap(drift => {
      const kind = findOutage(drift)
      return kind === undefined ? [] : [[drift, kind]]
    }),
  )
}

function findOutage(drift: ServiceDrift): OutageKind | undefined {
  const { found, sorry, pairs } = drift
  if (found === undefined) return 'virtual-server-missing'
  if (isSuspended(drift)) return undefined
  if (sorry !== undefined && sorry.weight > 0) return 'sorry-server-active'
  // keepalived ignores a block without real servers. One with an `origin` is from a rules file or the table, and needs some.
  const needsServers: boolean = pairs.length > 0 || drift.expected.block.origin !== undefined
  if (needsServers && findDown(drift).length === pairs.length) return 'no-real-server'
  return pairs.length === 0 || hasQuorum(drift) ? undefined : 'quorum-lost'
}

/** True if the health checks of a virtual server wait for its VIP, which is on another host. */
export function isSuspended({ pairs }: ServiceDrift): boolean {
  return pairs.some(({ status }) => status === 'suspended')
}

/** The real servers that get no clients. */
function findDown({ pairs }: ServiceDrift): ServerPair[] {
  return pairs.filter(({ status }) => status !== 'up')
}

/**
 * Reports outages, those with the same cause as one finding.
 * It names the real servers that are down, so that they need none themselves.
 * @param hosts those that are down, which sentences name instead of their ports
 * @param canRepair commands may change the table
 */
export function judgeOutages(
  outages: ReadonlyMap<ServiceDrift, OutageKind>,
  hosts: FailedHosts,
  canRepair: boolean,
): Finding[] {
  const rankOf = ([, kind]: Outage) => outageKinds.indexOf(kind)
  return groupAlike(outages, outage => causeOf(outage, hosts)).flatMap(same => {
    const kinds = groupAlike(
      same.toSorted((one, other) => rankOf(one) - rankOf(other)),
      ([, kind]) => kind,
    )
    const [worst = [], ...others] = kinds
    const findings = kinds.map(kind => reportOutages(kind, hosts, canRepair))
    const [first, ...children] = findings
    // The worst outage explains the others if it names all their hosts.
    const isExplained = listHosts(others.flat()).isSubsetOf(listHosts(worst))
    if (first === undefined || !isExplained) return findings
    const about = joinAbout(findings.map(finding => finding.about))
    const clients = children.every(child => child.clients === first.clients) ? first.clients : 'some fail'
    return [{ ...first, about, clients, children: children.map(child => ({ ...child, actions: [] })) }]
  })
}

/** Returns a key that is equal for outages with the same cause. If several hosts are down, they often have the same cause. */
function causeOf([drift, kind]: Outage, hosts: FailedHosts): string {
  const reason = findCommonReason(findDown(drift))
  if (reason !== undefined) return JSON.stringify(reason)
  const down = new Set(findDown(drift).map(hostOf))
  const isDown = [...down].every(address => hosts.get(address)?.isDown === true)
  return [kind, ...(isDown ? [] : [...down].toSorted())].join()
}

function listHosts(outages: readonly Outage[]): Set<string> {
  return new Set(outages.flatMap(([drift]) => findDown(drift).map(hostOf)))
}

function reportOutages(same: NonEmpty<Outage>, hosts: FailedHosts, canRepair: boolean): Finding {
  const [[first, kind]] = same
  const drifts = same.map(([drift]) => drift)
  const down = listServers(drifts).filter(({ pair }) => pair.status !== 'up')
  const pairs = down.map(({ pair }) => pair)
  const isOne = same.length === 1
  // keepalived never uses a sorry server while it has its quorum, so somebody has enabled it with ipvsadm.
  const isByHand = kind === 'sorry-server-active' && drifts.every(hasQuorum)
  const repair = isByHand ? drifts.flatMap(restoreSorry) : [daemon.restart]
  const advice = kind === 'virtual-server-missing' ? adviseReloadOrUndo(repair) : adviseUndo(...repair)
  const undo = canRepair ? advice : undefined
  const text = isOne ? describeOutage(first, kind, hosts) : describeOutages(drifts, kind, hosts)
  return report(kind, say`${text}${blameCheck(pairs)}`, {
    about: aboutServices(drifts, pairs.map(hostOf)),
    clients: isByHand
      ? 'some fail'
      : kind === 'no-real-server' || kind === 'quorum-lost'
        ? findImpact(drifts)
        : undefined,
    values: {
      ...valuesOf(pairs),
      ...(isOne && kind === 'sorry-server-active' && { sorryServer: first.sorry?.address }),
      ...(isOne &&
        kind === 'quorum-lost' && { weight: totalWeight(first), quorum: first.expected.block.quorum }),
    },
    // While a sorry server is active, keepalived removes the real servers itself, so the hint must not add them again.
    actions:
      kind === 'virtual-server-missing' || isByHand
        ? undo
        : adviseDown(down, canRepair && kind !== 'sorry-server-active'),
  })
}

/** Returns the impact on clients. Real servers that are not configured get clients too, but nothing checks them. */
function findImpact(drifts: readonly ServiceDrift[]): Impact {
  const empty = drifts.filter(drift => totalWeight(drift) === 0)
  if (empty.length === 0) return 'nothing yet'
  const failing = empty.filter(({ strays }) => strays.every(({ weight }) => weight === 0)).length
  return failing === 0 ? 'unknown' : failing === drifts.length ? 'all fail' : 'some fail'
}

function describeOutage(drift: ServiceDrift, kind: OutageKind, hosts: FailedHosts): Phrase {
  const { service, block, servers } = drift.expected
  const name = nameService(service)
  const down = findDown(drift)
  const reason = down.length === 0 ? undefined : say`: ${describeDown(down, hosts, drift.pairs.length)}`
  if (kind === 'virtual-server-missing')
    return `${name} is missing from the IPVS table, expected with ${count(servers.length, 'real server')} (${block.origin === 'table' ? 'as in an earlier run' : placeOf(block.mark)})`
  if (kind === 'no-real-server') return say`${name} has ${describeLack([drift])}${reason ?? ''}`
  if (kind === 'quorum-lost' || drift.sorry === undefined)
    return say`${name} has lost its quorum (total weight ${totalWeight(drift)}, expected at least ${block.quorum})${reason ?? ''}`
  // If the quorum is lost, keepalived removes the real servers that still work, too.
  const quorum =
    block.quorum > 1 && !hasQuorum(drift) ? ` because it has lost its quorum of ${block.quorum}` : ''
  const sorry = hostAt(drift.sorry.address, nameOf(drift.sorry))
  return say`${name} is served by its sorry server ${sorry}${quorum}${reason ?? ', although all real servers are up'}`
}

/** Describes the lack of real servers. The table may have usable ones that keepalived.conf lacks. */
function describeLack(drifts: readonly ServiceDrift[]): string {
  const hasOthers: boolean = drifts.some(({ strays }) => strays.some(({ weight }) => weight > 0))
  return hasOthers ? 'none of the configured real servers in use' : 'no usable real server'
}

/** What has happened to several virtual servers. */
const predicates: Readonly<Record<Exclude<OutageKind, 'no-real-server'>, string>> = {
  'virtual-server-missing': 'are missing from the IPVS table',
  'sorry-server-active': 'are served by their sorry servers',
  'quorum-lost': 'have lost their quorum',
}

function describeOutages(drifts: readonly ServiceDrift[], kind: OutageKind, hosts: FailedHosts): Phrase {
  const down = drifts.flatMap(findDown)
  const all = new Set(drifts.flatMap(({ pairs }) => pairs.map(hostOf))).size
  const names = listSome(nameServices(drifts))
  const predicate: string = kind === 'no-real-server' ? `have ${describeLack(drifts)}` : predicates[kind]
  const head = `${count(drifts.length, 'virtual server')} ${predicate}`
  return down.length === 0
    ? `${head}: ${names}`
    : say`${head}: ${describeDown(down, hosts, all, true)} (${names})`
}

/**
 * `/health answers 404 on all 4 real servers, expected 200`, or what the table shows if the cause is unknown:
 * `192.0.2.11:80 is missing, 192.0.2.12:80 and 192.0.2.13:80 have weight 0`, `192.0.2.11 is down`
 * @param all how many real servers there are
 * @param isJoined they are real servers of several virtual servers, so the sentence names their hosts
 */
function describeDown(
  pairs: readonly ServerPair[],
  hosts: FailedHosts,
  all: number,
  isJoined = false,
): Phrase {
  const causes = describeCauses(pairs.filter(failureOf), all, isJoined)
  const others = pairs.filter(pair => failureOf(pair) === undefined)
  const states = others.length === 0 ? [] : [describeStates(others, hosts, isJoined)]
  return joinPhrases([...causes, ...states], '; ')
}

const states = {
  missing: ['is', 'are', 'missing'],
  missingButPassing: ['is', 'are', 'missing although the health check passes'],
  down: ['is', 'are', 'down'],
  weightless: ['has', 'have', 'weight 0'],
  weightlessButPassing: ['has', 'have', 'weight 0 although the health check passes'],
  drained: ['has', 'have', 'weight 0 as configured'],
} as const

function describeStates(pairs: readonly ServerPair[], hosts: FailedHosts, isJoined: boolean): Phrase {
  const alike = Map.groupBy(pairs, (pair): keyof typeof states => {
    const { isDown = false, isSpread = false } = hosts.get(hostOf(pair)) ?? {}
    const state = pair.status === 'missing' ? 'missing' : 'weightless'
    if (isPassing(pair)) return `${state}ButPassing`
    if (isDown && (isSpread || isJoined)) return 'down'
    return pair.status === 'drained' ? 'drained' : state
  })
  const parts = [...alike].map(([state, same]) => {
    const [one, several, rest] = states[state]
    return say`${serversWithVerb(nameServers(same, isJoined || state === 'down'), one, several)} ${rest}`
  })
  return joinPhrases(parts, ', ')
}
