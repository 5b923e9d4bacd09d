import { resolve } from 'node:path'
import { formatEndpoint, parseEndpoint, unique } from '@lvs/checks/core'
import { override } from '@lvs/plugin/runner'
import { summarize } from '#agent/summarize.ts'
import { namesOf } from '#core/lists.ts'
import {
  type Director,
  type DirectorSource,
  hasOnlyCopies,
  listVirtualServices,
} from '#site/file/directors.ts'
import { findOutdated } from '#site/file/read-copy.ts'
import { formatSiteKey } from '#site/file/service-key.ts'
import type { Site } from '#site/file/site.ts'
import { listStates } from '#site/file/site-options.ts'
import { listBoundPorts } from '#site/plan/local-calls.ts'
import type { Plan } from '#site/plan/plan.ts'
import type { Report } from '#wire/answer.ts'
import type { CollectionError } from '#wire/collection-error.ts'
import type { AgentContext, AskedCluster } from './agents.ts'
import { compareDirectors } from './compare-directors.ts'

/** Compares the descriptions of the directors with each other, with their copies, and with the site file. */
export async function checkConfiguration(
  { directors, plan, asking }: AskedCluster,
  silentPeers: readonly DirectorSource[],
): Promise<{ readonly reports: Report[]; readonly lapses: CollectionError[] }> {
  const { site, options, deadline } = asking
  const current = directors.filter(({ isCurrent }) => isCurrent)
  const absent = directors.flatMap(({ isCurrent, model }) => (isCurrent ? [] : model))
  // The site file accepts a difference in the same way as for a service that compares two copies.
  const states = listStates(site, 'check_keepalived_config')
  const reports: Report[] = compareDirectors(current, absent).map(({ finding, ...pair }) => ({
    ...pair,
    check: 'check_keepalived_config',
    target: pair.peer,
    ...summarize(override(finding, states)),
    time: deadline.today(),
  }))
  // What only an unknown director has would seem to be gone.
  const isKnown = directors.every(each => each.description) || hasOnlyCopies(directors)
  const collectionErrors: (CollectionError | undefined)[] = [
    ...directors.map(each => findUndescribed(each, asking)),
    ...silentPeers.map(each => describePeer(each, directors[0]?.name ?? '')),
    findIgnoredFile(current),
    await findOutdatedCopies(current, asking),
    isKnown ? findMismatch(plan) : undefined,
    options.site === undefined ? undefined : findUnmonitored(directors, site),
  ]
  return { reports, lapses: collectionErrors.filter(each => each !== undefined) }
}

function findUndescribed(
  { name: host, silence }: Director,
  { site }: AgentContext,
): CollectionError | undefined {
  const usesSsh: boolean = site.transport === 'ssh'
  return silence && { kind: 'no description', host, isOld: silence.kind === 'malformed', usesSsh }
}

function describePeer({ given: { address = '' }, silence }: DirectorSource, host: string): CollectionError {
  return { kind: 'silent peer', host, peer: address, reason: silence?.text ?? '', actions: silence?.hint }
}

async function findOutdatedCopies(
  directors: readonly Director[],
  { probes, deadline, site }: AgentContext,
): Promise<CollectionError | undefined> {
  const found = await Promise.all(directors.map(each => findOutdated(each, probes, deadline)))
  const outdated = directors.flatMap(({ name, copy }, at) =>
    found[at] === undefined ? [] : { name, file: copy?.path ?? '', setting: found[at] },
  )
  if (outdated[0] === undefined) return undefined
  const { file, setting } = outdated[0]
  const hosts: string[] = namesOf(outdated)
  return { kind: 'outdated copies', hosts, file, setting, isInSiteFile: site.directors !== undefined }
}

/** NRPE takes no arguments, so the path only has an effect when the director has its new commands. */
function findIgnoredFile(directors: readonly Director[]): CollectionError | undefined {
  for (const { name: host, given, description: { file: read = '' } = {} } of directors)
    if (given.file && resolve(given.file) !== read)
      return { kind: 'ignored file', host, named: given.file, read }
  return undefined
}

/** Something that clients may need comes first. It is more than a mistake in the site file. */
function findMismatch({ mismatches }: Plan): CollectionError | undefined {
  const lost = mismatches.flatMap(each => each.lost ?? [])
  if (lost.length > 0) {
    const vips = unique(lost.map(({ host }) => host))
    const entries = [
      ...lost.flatMap(each => (each.port === undefined ? [] : formatSiteKey(each))),
      ...vips.filter(vip => lost.every(({ host, port }) => host !== vip || port === undefined)),
    ]
    const actions = mismatches.find(({ mayFloat }) => mayFloat)?.refusal.hint
    return { kind: 'lost entries', entries, vips, actions }
  }
  const refusal = mismatches[0]?.refusal
  return refusal && { kind: 'other mismatch', reason: refusal.message, actions: refusal.hint }
}

/** A port that the directors serve on a VIP, although the site file lacks it. Somebody may have added it on only one of them. */
function findUnmonitored(directors: readonly Director[], site: Site): CollectionError | undefined {
  const current: Director[] = directors.filter(
    ({ isCurrent, description, age }) => isCurrent && description && age === undefined,
  )
  const balanced: ReadonlySet<string> = new Set(listVirtualServices(directors).map(({ key }) => key))
  const named: ReadonlySet<string> = new Set([...Object.keys(site.services), ...balanced])
  const ports = new Set([...named].map(key => parseEndpoint(key)?.port))
  const all = current.flatMap(({ description }) => description?.listening ?? [])
  // The packet filter may redirect a monitored port without a socket to any other one.
  const mayBeRedirected: boolean = Object.entries(site.services).some(([key, service]) => {
    const port = balanced.has(key) || service?.check === 'none' ? undefined : parseEndpoint(key)?.port
    return port !== undefined && all.every(each => each.port !== port)
  })
  if (mayBeRedirected) return undefined
  // A proxy on each address need not be meant for each VIP.
  const isBound = (key: string): boolean =>
    all.some(({ address, port }) => `${address}:${port}` === key.replace(/[[\]]/g, ''))
  const isNamed = (key: string): boolean =>
    named.has(key) || (!isBound(key) && ports.has(parseEndpoint(key)?.port))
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
  const [first, ...others] = new Set(served.filter(key => !isNamed(key)))
  if (first === undefined) return undefined
  const { host: vip, port } = parseEndpoint(first) ?? {}
  const listHosts = (test: (open: ReadonlySet<number | undefined>) => boolean): string[] =>
    current.flatMap(({ name, model, description }) => {
      const mayHold: boolean = model.instances.some(({ vips }) => vips.some(({ address }) => address === vip))
      return mayHold && test(new Set(description?.listening.map(each => each.port))) ? name : []
    })
  // A standby without any of the ports may start its proxy at the failover.
  const lacking: string[] = listHosts(open => !open.has(port) && !open.isDisjointFrom(ports))
  const serving: string[] = listHosts(open => open.has(port))
  if (serving.length === 0) return undefined
  return { kind: 'unmonitored ports', ports: [first, ...others], serving, lacking }
}
