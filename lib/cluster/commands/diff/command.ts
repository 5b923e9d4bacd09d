import { findNamed, namesOf } from '@lvs/host/data'
import { fix } from '@lvs/host/findings'
import { UserError } from '@lvs/objects/site'
import { containsFlag, type Result } from '@lvs/plugin/runner'
import { advise, joinWords, quote } from '@lvs/plugin/text'
import { uniq } from 'es-toolkit/array'
import { makeResult, parseCommand, reportUnknown } from '#load/options/command.ts'
import { type ClusterOptions, defaultClusterOptions } from '#load/options/options.ts'
import { expandWords } from '#load/options/positional-arguments.ts'
import { joinMoment } from '#load/options/time-option.ts'
import { type Cluster, makeCluster } from '#model/cluster.ts'
import { formatTime } from '#model/time.ts'
import { listAllHosts } from '#wire/all-hosts.ts'
import { formatRefusal, loadSnapshots } from '../status/from.ts'
import { withProgress } from '../status/progress.ts'
import { listSiteFiles } from '../status/site-files.ts'
import { type StatusContext, type TakenSnapshots, takeSnapshots } from '../status/take-snapshots.ts'
import { compareHosts, compareWithDisk, compareWithSnapshot, compareWithTime, type Diff } from './compare.ts'
import { type DiffOptions, diffHelp, diffOptions } from './options.ts'
import { renderJson, renderText } from './render.ts'

/** Runs `lvs-checks diff`, which compares the settings of some hosts, or of each host with its past. */
export async function runDiff(
  words: readonly string[],
  signal: AbortSignal,
  program: StatusContext,
): Promise<Result> {
  if (containsFlag(diffOptions, words, 'help')) return makeResult('UNKNOWN', diffHelp())
  try {
    const parsed = parseCommand(diffOptions, joinMoment(joinMoment(words), '--since'), 'config')
    if (!parsed.ok) throw new UserError(parsed.problem)
    const all: Diff[] = await listDiffs(parsed.values, signal, program)
    return parsed.values.output === 'json' ? renderJson(all) : renderText(all)
  } catch (error) {
    return reportUnknown(formatRefusal(error), 'LVS DIFF')
  }
}

/**
 * Compares each host with the first of two --from files, or with itself at --since, or else with the first host.
 * It also compares the settings that each host uses with those on its disk.
 * @throws UserError
 */
async function listDiffs(values: DiffOptions, signal: AbortSignal, program: StatusContext): Promise<Diff[]> {
  const { since, from, at, all: showsAll } = values
  if (from.length > 2) throw new UserError('--from takes at most two files')
  if (from.length === 2 && since !== undefined) throw new UserError('use either --since or a second --from')
  const { options, names } = await separateNames(values, program)
  const load = async (file: string | undefined): Promise<Cluster[]> =>
    toClusters(
      (await loadSnapshots({ from: file, at }, options, program, Date.now())) ??
        (await withProgress(values.output, progress =>
          takeSnapshots(options, signal, { ...program, progress }),
        )),
      names,
    )
  const earlier: Cluster[] | undefined = from.length === 2 ? await load(from[0]) : undefined
  const clusters: Cluster[] = await load(from.at(-1))
  if (signal.aborted) throw new UserError('lvs-checks diff was stopped before it finished')
  return clusters.flatMap(cluster => {
    const namedHosts: string[] = names.flatMap(name => findHost(name, cluster) ?? [])
    const directors: string[] = namesOf(cluster.directors)
    // Without names: all hosts for a comparison with the past, or else the directors. `isOneHost`: only one host was checked.
    const defaultHosts: string[] = cluster.isOneHost
      ? [cluster.name]
      : (since ?? earlier)
        ? listHosts(cluster)
        : directors
    const hosts: string[] = uniq(namedHosts.length > 0 ? namedHosts : defaultHosts)
    const diskDiffs: Diff[] = hosts.map(host => compareWithDisk(host, cluster))
    if (earlier !== undefined) {
      const earlierCluster: Cluster | undefined = findNamed(earlier, cluster.name)
      if (earlierCluster === undefined)
        throw new UserError(`the first snapshot does not have the cluster ${quote(cluster.name)}`)
      return [
        ...hosts.map(host => compareWithSnapshot(host, earlierCluster, cluster, showsAll)),
        ...diskDiffs,
      ]
    }
    if (since !== undefined) {
      const time: number = since(cluster.ended)
      if (time > cluster.ended)
        throw new UserError(`--since: this time is after the snapshot of ${formatTime(cluster.ended)}`)
      return [...hosts.map(host => compareWithTime(host, time, cluster, showsAll)), ...diskDiffs]
    }
    // Among several clusters, one with a single director is no error: it is only compared with its disk.
    if (hosts.length < 2 && clusters.length === 1) throw new UserError('name two hosts, or use --since TIME')
    return [...compareHosts(hosts, cluster, showsAll), ...diskDiffs]
  })
}

/**
 * Splits the arguments into the options of the cluster and the hosts to compare.
 * If the cluster is known without the host names, they choose among its hosts. Otherwise they are its directors.
 */
async function separateNames(
  values: DiffOptions,
  { siteDirectory, probes }: StatusContext,
): Promise<{ options: ClusterOptions; names: readonly string[] }> {
  const { site, from, at, ssh, config } = values
  const { files = [], hosts = [] } = Object.groupBy(config, word =>
    /\.ya?ml$/.test(word) ? 'files' : 'hosts',
  )
  const siteFiles = await listSiteFiles(siteDirectory, probes)
  // An option names the cluster, or this host has site files. With --ssh, the names are directors despite these files.
  const isClusterKnown: boolean =
    (site ?? files[0] ?? from[0] ?? at) !== undefined || (!ssh && siteFiles.ok && siteFiles.value.length > 0)
  const given = await expandWords({ ...values, config: isClusterKnown ? files : config }, probes)
  const options = {
    ...defaultClusterOptions(),
    ...given,
    since: undefined,
    help: undefined,
  }
  return { options, names: isClusterKnown ? hosts : [] }
}

/**
 * Returns the clusters that have all these hosts.
 * @param found the snapshots, or the reason why there are none
 * @throws UserError
 */
function toClusters(found: TakenSnapshots | string, names: readonly string[]): Cluster[] {
  if (typeof found === 'string') throw new UserError(found)
  const all: Cluster[] = [found.snapshot, ...(found.others ?? [])].map(
    // `found.clusters` are the models that the run has built already. A saved snapshot has none.
    (snapshot, at) => found.clusters?.[at] ?? makeCluster(snapshot),
  )
  if (all.some(({ isOneHost, settings }) => isOneHost && settings.listHosts().length === 0))
    throw new UserError('one host alone has nothing to compare', [
      fix('Use --site FILE, or name the directors', 'lvs-checks diff lvs1 lvs2 --ssh'),
    ])
  const chosen: Cluster[] = all.filter(cluster => names.every(name => findHost(name, cluster)))
  // `failure` says why a cluster was not checked. Its hosts may then be unknown, so it is reported before an unknown host.
  const failure = (chosen.length > 0 ? chosen : all).find(cluster => cluster.failure)?.failure
  if (failure !== undefined) throw new UserError(failure.text, failure.actions)
  if (chosen.length > 0) return chosen
  const unknownHost: string | undefined = names.find(name => !all.some(cluster => findHost(name, cluster)))
  if (unknownHost === undefined) throw new UserError(`${joinWords(names)} belong to different clusters`)
  throw new UserError(`unknown host ${quote(unknownHost)}, ${advise(unknownHost, all.flatMap(listHosts))}`)
}

function listHosts(cluster: Cluster): string[] {
  return namesOf(listAllHosts(cluster))
}

function findHost(word: string, cluster: Cluster): string | undefined {
  return listAllHosts(cluster).find(({ name, addresses }) => name === word || addresses.includes(word))?.name
}
