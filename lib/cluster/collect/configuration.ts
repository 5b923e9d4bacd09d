import { resolve } from 'node:path'
import { formatEndpoint, parseEndpoint } from '@lvs/host/addresses'
import { namesOf } from '@lvs/host/data'
import { hasOnlyCopies, listVirtualServices } from '@lvs/objects/plan'
import { formatSiteKey, type Site } from '@lvs/objects/site'
import { override } from '@lvs/plugin/runner'
import { uniq } from 'es-toolkit/array'
import { findOutdated } from '#load/file/compare-copy.ts'
import type { ConfiguredDirector, DirectorSource } from '#load/file/directors.ts'
import { listStates } from '#load/file/site-options.ts'
import type { ClusterPlan } from '#load/plan/cluster-plan.ts'
import { listBoundPorts } from '#load/plan/local-calls.ts'
import type { CollectionError } from '#wire/collection-error.ts'
import type { Report } from '#wire/report.ts'
import { summarize } from '#wire/summarize.ts'
import type { AgentContext, AskedCluster } from './agents.ts'
import { compareDirectors } from './compare-directors.ts'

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
