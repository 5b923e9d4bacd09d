/**
 * Prepares the predictions of `what-if --reload` and `--restart`: reads the new files, runs their new health checks, and
 * queries their new real servers.
 */

import { balancers } from '@lvs/balancers/pools'
import { groupAlike } from '@lvs/host/data'
import { fix } from '@lvs/host/findings'
import { repeatCheck } from '@lvs/host/keepalived'
import { type ConfigFiles, parseCompleteConfig, readFiles } from '@lvs/host/keepalived-conf'
import type { KnownChecker } from '@lvs/objects/plan'
import { quotePath, UserError } from '@lvs/objects/site'
import { remaining } from '@lvs/plugin'
import { quoteWord } from '@lvs/plugin/text'
import { listMistakes } from '#agent/describe/mistakes.ts'
import type { Context } from '#agent/run-check.ts'
import type { AgentContext } from '#collect/agents.ts'
import { runHealthCheckOnDirector } from '#collect/health-check.ts'
import { hasKeepalivedBlock } from '#load/options/positional-arguments.ts'
import type { Cluster } from '#model/cluster.ts'
import type { Director } from '#model/parts.ts'
import type { Prediction } from '#predict/prediction.ts'
import { isAlreadyLoaded } from '#predict/reload/already-loaded.ts'
import {
  findOwnResult,
  type HealthCheckTrial,
  listTrials,
  type NewCheckResults,
  summarizeTrials,
  type TrialResult,
} from '#predict/reload/health.ts'
import {
  findPending,
  type PendingReload,
  type ReloadRequest,
  type ReloadSide,
  type UnpredictableReload,
} from '#predict/reload/pending.ts'
import { predictReloads } from '#predict/reload/predict.ts'
import { predictRestart } from '#predict/restart.ts'
import { makeOutline } from '#wire/description/make-outline.ts'
import { withoutSecrets } from '#wire/description/without-secrets.ts'
import { askNewServers, type EvidenceSources } from './check-new-servers.ts'

type FileReadContext = Pick<Context, 'probes' | 'deadline'>

/** Limits for the trial health checks. Each check may need an ssh login, and sshd refuses too many at the same time. */
const limits = { checks: 24, atOnce: 6, seconds: 5 }

/**
 * Predicts the effect of the requested reloads. For each file that is not loaded yet, it first tries the new health checks and
 * queries the new real servers. Without `context.asking`, as for a saved snapshot, no host is queried.
 * @throws UserError if a file cannot be read
 */
export async function askReload(
  cluster: Cluster,
  requests: readonly ReloadRequest[],
  context: FileReadContext & EvidenceSources,
): Promise<Prediction[]> {
  const read = await Promise.all(requests.map(request => readPending(request, cluster, context)))
  // A reload with a `plan` can be predicted, and one with a `concern` cannot. `arrived`: keepalived has loaded the file already.
  const { arrived = [], open = [] } = Object.groupBy(
    read.filter(each => 'plan' in each),
    each => (isAlreadyLoaded(each, cluster) ? 'arrived' : 'open'),
  )
  const [checked, newServers] = await Promise.all([
    Promise.all(
      open.map(async each => ({ ...each, health: await runHealthChecks(each, cluster, context.asking) })),
    ),
    askNewServers(open, cluster, context),
  ])
  const reloads = checked.map((each, at) => ({ ...each, newServers: newServers[at] ?? [] }))
  return predictReloads(cluster, { obscure: read.filter(each => 'concern' in each), arrived, reloads })
}

/** Predicts a restart of keepalived. A restart also loads the edited files, so their new real servers are queried. */
export async function askRestart(
  cluster: Cluster,
  host: string,
  context: FileReadContext & EvidenceSources,
): Promise<Prediction> {
  // `next` is set if the director has files that keepalived has not loaded.
  const edited = cluster.findDirector(host)?.next && (await readPending({ host }, cluster, context))
  const [newServers] = await askNewServers(edited && 'plan' in edited ? [edited] : [], cluster, context)
  return predictRestart(cluster, host, newServers)
}

/** Compares the loaded configuration with the new one: the file of the request, or else the edited files on the director. */
async function readPending(
  request: ReloadRequest,
  cluster: Cluster,
  reading: FileReadContext,
): Promise<PendingReload | UnpredictableReload> {
  const { host, file } = request
  const source = cluster.findDirector(host)
  if (source === undefined) throw new UserError(`--reload: ${host} is not a director`)
  const given = file === undefined ? undefined : await readSide(file, source, reading)
  // For a director that does not describe itself, the copy on this host stands for the old file.
  const path: string | undefined = given && source.description === undefined ? source.copy : undefined
  const copy = path === undefined ? undefined : await readSide(path, source, reading)
  return findPending(request, source, { given, copy }, cluster)
}

/** Reads a keepalived.conf on this host, with the config id and the keepalived version of the director. */
async function readSide(
  path: string,
  { model, description, configId }: Director,
  { probes, deadline }: FileReadContext,
): Promise<ReloadSide> {
  // `unknown`: the host to which the file belongs need not be this one.
  const files = await probes.configFiles(path, configId, deadline, model.global.version, 'unknown')
  if (!files.ok) throw new UserError(`--reload: ${files.text}`)
  refuseProxyFile(path, files.value)
  const read = await parseCompleteConfig(files.value)
  if (!read.ok) throw new UserError(`--reload: ${read.text}`, read.hint)
  const { model: whole, parsed } = read.value
  // `edited` is the newer description, if keepalived has not loaded the files of the director.
  const { interfaces } = description?.edited ?? description ?? {}
  return {
    model: withoutSecrets(whole),
    whole,
    // Two files of this host can be compared with their exact secrets. A description only has checksums of them.
    outline: { entries: makeOutline(parsed.trees, description === undefined ? secret => secret : undefined) },
    // `true`: the file is a copy, so this host may lack its includes.
    mistakes: listMistakes(readFiles({ ...files.value, read: read.value }), interfaces, true),
  }
}

/**
 * Rejects a file that configures a proxy instead of keepalived.
 * It runs before the parser, which would complain about the includes of nginx.
 * @throws UserError
 */
function refuseProxyFile(path: string, { sources }: ConfigFiles): void {
  const text: string = sources.main.map(file => file.text).join('\n')
  const { name, proxy } = balancers.find(balancer => balancer.proxy?.typicalLine.test(text)) ?? {}
  if (proxy === undefined || hasKeepalivedBlock(text)) return
  throw new UserError(`--reload: ${quotePath(path)} is a file of ${name}, expected a keepalived.conf`, [
    fix(
      `what-if does not predict a reload of ${name}. Test its file on a director`,
      `${proxy.test} ${quoteWord(path)}`,
    ),
  ])
}

/**
 * Tries the new health checks of a file. Equal ones run only once. `edition` is a checksum of the parts that a description omits.
 */
async function runHealthChecks(
  pending: PendingReload,
  cluster: Cluster,
  context: AgentContext | undefined,
): Promise<NewCheckResults> {
  const trials: HealthCheckTrial[] = listTrials(pending)
  const alike = groupAlike(trials, ({ checker: { type, address, port, question, source, edition } }) =>
    JSON.stringify([type, address, port, question, source, edition]),
  )
  const results = new Map<HealthCheckTrial, TrialResult>()
  const queue = alike.slice(0, limits.checks).values()
  // The workers share one iterator, so each check is taken once.
  const work = async (): Promise<void> => {
    for (const same of queue) {
      const result = await tryCheck(same[0].checker, pending, cluster, context)
      for (const trial of same) results.set(trial, result)
    }
  }
  await Promise.all(Array.from({ length: limits.atOnce }, work))
  const tooMany: TrialResult = { kind: 'unknown', text: `at most ${limits.checks} checks are run` }
  return summarizeTrials(
    trials.map(trial => ({ ...trial, result: results.get(trial) ?? tooMany })),
    pending,
  )
}

/**
 * Runs one new health check: on the director by ssh, or else takes a failure that its agent has found, or else from this host.
 */
async function tryCheck(
  checker: KnownChecker,
  pending: PendingReload,
  cluster: Cluster,
  context: AgentContext | undefined,
): Promise<TrialResult> {
  const { type, address, question } = checker
  const unknown = (text: string): TrialResult => ({ kind: 'unknown', text })
  if (context === undefined) return unknown('no host was asked')
  // Never run a script from a file that is not loaded yet: it may do anything.
  if (address === undefined || question?.kind === 'script')
    return unknown(`a prediction does not run a ${type}`)
  const seconds = Math.min(checker.timeout ?? limits.seconds, limits.seconds)
  // The time must suffice for an attempt on the director and one from here.
  if (remaining(context.deadline) < (2 * seconds + 2) * 1000)
    return unknown('no time was left: use a larger -t')
  const ofDirector =
    (await runHealthCheckOnDirector(checker, seconds, pending.source, context)) ??
    findOwnResult(address, pending, cluster)
  if (ofDirector !== undefined) return ofDirector
  // True if the whole request of the health check (`question`) is known. Otherwise only its port can be tried.
  const isWhole = question !== undefined || type === 'TCP_CHECK' || type === 'PING_CHECK'
  // Without the request, only the port of HTTP_GET, SSL_GET and SMTP_CHECK is tried.
  if (!isWhole && !/_GET$|^SMTP/.test(type))
    return unknown(`the description lacks the request of its ${type}`)
  // This host does not have the source address of the director (bindto).
  const fromHere: KnownChecker = { ...checker, source: undefined }
  const verdict = await repeatCheck(fromHere, seconds, context.probes, context.deadline)
  if (verdict.result === 'unknown') return unknown(verdict.text)
  if (verdict.result === 'passed')
    return isWhole
      ? { kind: 'passed', isFromDirector: false }
      : unknown('only their ports were tried, from this host')
  // Only a wrong response or a closed port proves a failure. Often only the directors have a route to the real servers.
  if (verdict.kind !== 'answer' && verdict.cause !== 'closed-port')
    return unknown(`this host does not reach them (${verdict.text})`)
  return { kind: 'failed', text: `${type}: ${verdict.text}`, isFromDirector: false }
}
