import { resolve } from 'node:path'
import {
  type Finding as CheckFinding,
  compareModels,
  fitToDirectors,
  joinDifferences,
  listLimit,
  type PeerDifference,
  stateOf,
  toFinding,
} from '@lvs/checks/rules'
import { formatEndpoint, formatService, parseEndpoint } from '@lvs/host/addresses'
import { namesOf, orderBy, undefinedIfEmpty } from '@lvs/host/data'
import { aboutAll, daemon, elsewhere, fix, type Hint, type ProblemSubjects } from '@lvs/host/findings'
import {
  type DescribedInstance,
  type DescribedModel,
  type DescribedVirtualServer,
  servicesOf,
} from '@lvs/host/keepalived-conf'
import { hasOnlyCopies, listVirtualServices, vipsOf } from '@lvs/objects/plan'
import { formatSiteKey, type Site } from '@lvs/objects/site'
import { group, severity, state } from '@lvs/plugin'
import { override } from '@lvs/plugin/runner'
import { formatPhrase } from '@lvs/plugin/text'
import { uniq } from 'es-toolkit/array'
import type { ConfiguredDirector, DirectorSource } from '#load/file/directors.ts'
import { findOutdated } from '#load/file/read-copy.ts'
import { listStates } from '#load/file/site-options.ts'
import type { ClusterPlan } from '#load/plan/cluster-plan.ts'
import { listBoundPorts } from '#load/plan/local-calls.ts'
import type { Finding } from '#rules/findings.ts'
import type { CollectionError } from '#wire/collection-error.ts'
import type { Report } from '#wire/report.ts'
import { summarize } from '#wire/summarize.ts'
import type { AgentContext, AskedCluster } from './agents.ts'

/**
 * Compares the descriptions of the directors with each other, with their copies, and with the site file.
 * Differences between directors become reports. All else is a fault of the monitoring itself: a collection error.
 * Only a director that has confirmed its configuration in this run (`isCurrent`) is compared.
 * @param silentPeers unicast peers of the only named director that have sent no description
 */
export async function checkConfiguration(
  { directors, plan, asking: context }: AskedCluster,
  silentPeers: readonly DirectorSource[],
): Promise<{ readonly reports: Report[]; readonly collectionErrors: CollectionError[] }> {
  const { site, options, deadline } = context
  const current = directors.filter(({ isCurrent }) => isCurrent)
  const unconfirmed = directors.flatMap(({ isCurrent, model }) => (isCurrent ? [] : model))
  // The states that the site file gives to the rules of check_keepalived_config apply to this comparison too.
  const states = listStates(site, 'check_keepalived_config')
  const reports: Report[] = compareDirectors(current, unconfirmed).map(({ finding, ...pair }) => ({
    ...pair,
    check: 'check_keepalived_config',
    target: pair.peer,
    ...summarize(override(finding, states)),
    time: deadline.today(),
  }))
  // If a director is unknown, what only that director has would seem to be gone.
  const areAllKnown = directors.every(director => director.description) || hasOnlyCopies(directors)
  const collectionErrors: (CollectionError | undefined)[] = [
    ...directors.map(director => findUndescribed(director, context)),
    ...silentPeers.map(peer => describePeer(peer, directors[0]?.name ?? '')),
    findIgnoredFile(current),
    await findOutdatedCopies(current, context),
    areAllKnown ? findMismatch(plan) : undefined,
    options.site === undefined ? undefined : findUnmonitored(directors, site),
  ]
  return { reports, collectionErrors: collectionErrors.filter(error => error !== undefined) }
}

/**
 * Reports a director that has sent no description. `silence` is the reason; an output that is no description means an old agent.
 */
function findUndescribed(
  { name: host, silence }: ConfiguredDirector,
  { site }: AgentContext,
): CollectionError | undefined {
  const usesSsh: boolean = site.transport === 'ssh'
  return silence && { kind: 'no description', host, isOld: silence.kind === 'malformed', usesSsh }
}

function describePeer({ given: { address = '' }, silence }: DirectorSource, host: string): CollectionError {
  return { kind: 'silent peer', host, peer: address, reason: silence?.text ?? '', actions: silence?.hint }
}

/** Reports the copies of keepalived.conf on the monitoring host that differ from the description of their director. */
async function findOutdatedCopies(
  directors: readonly ConfiguredDirector[],
  { probes, deadline, site }: AgentContext,
): Promise<CollectionError | undefined> {
  const found = await Promise.all(directors.map(director => findOutdated(director, probes, deadline)))
  const outdated = directors.flatMap(({ name, copy }, at) =>
    found[at] === undefined ? [] : { name, file: copy?.path ?? '', setting: found[at] },
  )
  if (outdated[0] === undefined) return undefined
  const { file, setting } = outdated[0]
  const hosts: string[] = namesOf(outdated)
  return { kind: 'outdated copies', hosts, file, setting, isInSiteFile: site.directors !== undefined }
}

/**
 * Reports a director that reads another file than the site file names.
 * NRPE takes no arguments, so the path only has an effect once the director has its new commands.
 */
function findIgnoredFile(directors: readonly ConfiguredDirector[]): CollectionError | undefined {
  for (const { name: host, given, description: { file: read = '' } = {} } of directors)
    if (given.file && resolve(given.file) !== read)
      return { kind: 'ignored file', host, named: given.file, read }
  return undefined
}

/**
 * Reports a mismatch between the site file and the directors.
 * `lost` lists the services and VIPs of the site file that no director has. They come first, because clients may need them.
 */
function findMismatch({ mismatches }: ClusterPlan): CollectionError | undefined {
  const lost = mismatches.flatMap(mismatch => mismatch.lost ?? [])
  if (lost.length > 0) {
    const vips = uniq(lost.map(({ host }) => host))
    const entries = [
      ...lost.flatMap(each => (each.port === undefined ? [] : formatSiteKey(each))),
      // A VIP only gets an entry of its own if none of its services has one.
      ...vips.filter(vip => lost.every(({ host, port }) => host !== vip || port === undefined)),
    ]
    // `mayFloat`: a script may move the address. The hint says how to declare that.
    const actions = mismatches.find(({ mayFloat }) => mayFloat)?.refusal.hint
    return { kind: 'lost entries', entries, vips, actions }
  }
  const refusal = mismatches[0]?.refusal
  return refusal && { kind: 'other mismatch', reason: refusal.message, actions: refusal.hint }
}

/**
 * Reports the ports that programs on the directors serve on a VIP, although the site file lacks them.
 * Somebody may have added a port on only one director, so the result names the directors with and without the first such port.
 * A key is an endpoint such as `192.0.2.10:80`. Those of the site file and of virtual servers count as monitored.
 */
function findUnmonitored(directors: readonly ConfiguredDirector[], site: Site): CollectionError | undefined {
  // A description with an `age` is from an earlier run, so its sockets may be outdated.
  const current: ConfiguredDirector[] = directors.filter(
    ({ isCurrent, description, age }) => isCurrent && description && age === undefined,
  )
  const ipvsKeys: ReadonlySet<string> = new Set(listVirtualServices(directors).map(({ key }) => key))
  const monitoredKeys: ReadonlySet<string> = new Set([...Object.keys(site.services), ...ipvsKeys])
  const monitoredPorts = new Set([...monitoredKeys].map(key => parseEndpoint(key)?.port))
  const sockets = current.flatMap(({ description }) => description?.listening ?? [])
  // The firewall may redirect a monitored port that has neither a virtual server nor a socket. Any open port may be its target.
  const mayBeRedirected: boolean = Object.entries(site.services).some(([key, service]) => {
    const port = ipvsKeys.has(key) || service?.check === 'none' ? undefined : parseEndpoint(key)?.port
    return port !== undefined && sockets.every(each => each.port !== port)
  })
  if (mayBeRedirected) return undefined
  // A proxy that listens on all addresses need not be meant for each VIP, so it is enough that any VIP has its port monitored.
  const isBound = (key: string): boolean =>
    sockets.some(({ address, port }) => `${address}:${port}` === key.replace(/[[\]]/g, ''))
  const isMonitored = (key: string): boolean =>
    monitoredKeys.has(key) || (!isBound(key) && monitoredPorts.has(parseEndpoint(key)?.port))
  // An entry of `withoutDefault` without `name` and `path` is a port at which the proxy has no website. It serves no clients.
  const forStatistics = new Set(
    current
      .flatMap(({ description }) => description?.withoutDefault ?? [])
      .flatMap(({ address, port, name, path }) =>
        address && !name && !path ? formatEndpoint(address, port) : [],
      ),
  )
  const served: string[] = listBoundPorts(current)
    .flat()
    .filter(key => !forStatistics.has(key))
  const [first, ...others] = new Set(served.filter(key => !isMonitored(key)))
  if (first === undefined) return undefined
  const { host: vip, port } = parseEndpoint(first) ?? {}
  const listHosts = (test: (open: ReadonlySet<number | undefined>) => boolean): string[] =>
    current.flatMap(({ name, model, description }) => {
      const mayHold: boolean = model.instances.some(({ vips }) => vips.some(({ address }) => address === vip))
      return mayHold && test(new Set(description?.listening.map(each => each.port))) ? name : []
    })
  // Only a director with another monitored port lacks this one. A standby without any may start its proxy at the failover.
  const lacking: string[] = listHosts(open => !open.has(port) && !open.isDisjointFrom(monitoredPorts))
  const serving: string[] = listHosts(open => open.has(port))
  if (serving.length === 0) return undefined
  return { kind: 'unmonitored ports', ports: [first, ...others], serving, lacking }
}

type ComparedDirector = Pick<ConfiguredDirector, 'name' | 'model' | 'next' | 'description'> & {
  readonly addresses?: readonly string[]
}

interface Comparison {
  readonly host: string
  readonly peer: string
  readonly finding: Finding
}

/** The maximum number of differences for one pair of directors. The worst ones are kept. */
const maxDifferences = 300

/**
 * Compares each director with each other one. In each pair, `host` is the one that differs from more directors.
 * @param unconfirmed the models of further directors, which are not known to be current. They only count as partners of instances
 */
export function compareDirectors(
  directors: readonly ComparedDirector[],
  unconfirmed: readonly DescribedModel[],
): Comparison[] {
  // The index is built on demand, because most directors do not differ.
  let blocks: ReadonlyMap<object, Block> | undefined
  const findBlock: FindBlock = mark => {
    blocks ??= indexBlocks(directors)
    return mark && blocks.get(mark)
  }
  const compare = (director: ComparedDirector, peer: ComparedDirector) => {
    const others = [
      ...directors.flatMap(comparedDirector =>
        comparedDirector === director || comparedDirector === peer ? [] : comparedDirector.model,
      ),
      ...unconfirmed,
    ]
    const addresses = {
      own: director.description?.addresses ?? director.addresses,
      peer: peer.description?.addresses ?? peer.addresses,
    }
    // Drop mere advice (state OK). `pair-instance` means that only one of the two has an instance: a third may be its partner.
    return compareModels(director.model, peer.model, addresses).filter(
      ({ rule, mark }) =>
        stateOf(rule) !== 'OK' &&
        !(rule === 'pair-instance' && hasPartner(findBlock(mark)?.instance, others)),
    )
  }
  const pairs = directors.flatMap((director, at) =>
    directors.slice(at + 1).map(peer => ({ own: director, peer, differences: compare(director, peer) })),
  )
  const countDifferingPeers = (director: ComparedDirector) =>
    pairs.filter(({ own, peer, differences }) => [own, peer].includes(director) && differences.length > 0)
      .length
  return pairs.map(pair => {
    const isSwapped = countDifferingPeers(pair.own) < countDifferingPeers(pair.peer)
    const [own, peer] = isSwapped ? [pair.peer, pair.own] : [pair.own, pair.peer]
    const adviseReload = makeReloadAdviser(own, peer)
    const findings = (isSwapped ? compare(own, peer) : pair.differences)
      .toSorted(orderBy(({ rule }) => severity(stateOf(rule))))
      .slice(0, maxDifferences)
      .map(each => reportDifference(each, adviseReload(each) ?? nameFixes(each, own, peer), findBlock))
    const finding = findings.length === 0 ? state('OK', '') : group('', joinDifferences(findings))
    return { host: own.name, peer: peer.name, finding }
  })
}

/** True if one of the other models has an instance with the same virtual_router_id and address family. */
function hasPartner(instance: DescribedInstance | undefined, others: readonly DescribedModel[]): boolean {
  if (instance === undefined) return false
  return others
    .flatMap(({ instances }) => instances)
    .some(
      ({ vips, routerId }) =>
        routerId?.value === instance.routerId?.value && vips[0]?.family === instance.vips[0]?.family,
    )
}

/**
 * Returns a function that gives the hint for a difference that a reload would end.
 * `next` is the model of the files on disk, if keepalived has not loaded them. These may agree already.
 */
function makeReloadAdviser(
  director: ComparedDirector,
  peer: ComparedDirector,
): (difference: PeerDifference) => Hint | undefined {
  const notReloaded = [director, peer].flatMap(({ name, next, description }) =>
    next === undefined ? [] : { host: name, manager: description?.manager },
  )
  if (notReloaded.length === 0) return () => undefined
  const keyOf = ({ rule, values }: PeerDifference) => JSON.stringify([rule, values])
  const afterReload = new Set(
    compareModels(director.next ?? director.model, peer.next ?? peer.model).map(keyOf),
  )
  const hint = fitToDirectors(notReloaded, names => fix(`Load the changed file on ${names}`, daemon.reload))
  return difference => (afterReload.has(keyOf(difference)) ? undefined : hint)
}

/** Returns the fixes of a difference, with the names of the directors in place of the placeholders `host` and `peer`. */
function nameFixes({ fixes }: PeerDifference, director: ComparedDirector, peer: ComparedDirector): Hint {
  const names: Readonly<Record<string, string>> = { host: director.name, peer: peer.name }
  return fixes.map(phrase => elsewhere(fix(formatPhrase(phrase, ({ of, text }) => names[of] ?? text))))
}

/**
 * Converts a difference into a finding.
 * The file has the same path on all directors, so its location begins with the name of the director.
 */
function reportDifference(
  { rule, text, values, mark, related = [], affected }: PeerDifference,
  hint: Hint,
  findBlock: FindBlock,
): CheckFinding {
  // The blocks around these lines show which instances, VIPs and services the difference concerns.
  const marks = affected ?? [mark ?? [], related.map(each => each.mark)].flat()
  const host = findBlock(mark)?.host
  const about = aboutAll(marks.map(mark => findBlock(mark)?.findAbout()))
  const place = mark && { ...mark, file: host === undefined ? mark.file : `${host}:${mark.file}` }
  return toFinding({ rule, text, hint, values, about, mark: place, details: [] })
}

/** The innermost block of a configuration around a line. */
interface Block {
  readonly host: string
  readonly instance?: DescribedInstance
  /** Returns the instances, VIPs and services that the block defines. */
  findAbout(): ProblemSubjects
}

type FindBlock = (mark: object | undefined) => Block | undefined

/** Maps each mark of the models (the object with a `line` of keepalived.conf) to its block. */
function indexBlocks(directors: readonly ComparedDirector[]): ReadonlyMap<object, Block> {
  const blocks = new Map<object, Block>()
  const add = (part: unknown, block: Block): void => {
    if (typeof part !== 'object' || part === null) return
    if ('line' in part) blocks.getOrInsert(part, block)
    else for (const inner of Object.values(part)) add(inner, block)
  }
  // Inner blocks come first, because a mark keeps its first block.
  for (const { name: host, model } of directors) {
    for (const instance of model.instances) {
      for (const vip of instance.vips)
        add(vip, { host, instance, findAbout: () => ({ instances: [instance.name], vips: [vip.address] }) })
      add(instance, { host, instance, findAbout: () => aboutInstances([instance]) })
    }
    for (const group of model.syncGroups) {
      const isMember = ({ name }: DescribedInstance) => group.members.some(({ value }) => value === name)
      add(group, { host, findAbout: () => aboutInstances(model.instances.filter(isMember)) })
    }
    for (const server of model.virtualServers) {
      for (const { mark, address } of server.realServers)
        add(mark, { host, findAbout: () => ({ ...aboutServices(server), realServers: [address] }) })
      for (const target of server.targets)
        add(target, { host, findAbout: () => aboutServices({ ...server, targets: [target] }) })
      add(server.mark, { host, findAbout: () => aboutServices(server) })
    }
    add(model.global, { host, findAbout: () => ({}) })
  }
  return blocks
}

function aboutInstances(instances: readonly DescribedInstance[]): ProblemSubjects {
  const vips = instances.flatMap(vipsOf)
  return { instances: namesOf(instances), vips: undefinedIfEmpty(vips) }
}

/** Names the services of a virtual server. Above `listLimit` it names none, which stands for any. */
function aboutServices(server: DescribedVirtualServer): ProblemSubjects {
  const services = servicesOf(server)
    .take(listLimit + 1)
    .map(formatService)
    .toArray()
  return services.length > listLimit ? {} : { services }
}
