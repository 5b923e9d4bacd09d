/** Answers the questions of `lvs-checks what-if`. */

import { namesOf } from '@lvs/host/data'
import { fix, orElse } from '@lvs/host/findings'
import { failure } from '@lvs/host/probes'
import { UserError } from '@lvs/objects/site'
import { joinWords, plural, quoteWord } from '@lvs/plugin/text'
import type { Context } from '#agent/run-check.ts'
import type { AskedCluster } from '#collect/agents.ts'
import { askAboutBoot } from '#collect/boot.ts'
import { readFiles } from '#collect/files.ts'
import { surveyWhole } from '#collect/whole-cluster.ts'
import type { ClusterOptions } from '#load/options/options.ts'
import { assumeHealthyHosts, type Cluster, hasConfiguration, makeCluster } from '#model/cluster.ts'
import { addDirectors } from '#predict/assess.ts'
import { predictFailure, predictFailures } from '#predict/failures.ts'
import { addReturn, predictReboot, predictStop, scheduleDowntime } from '#predict/planned-work.ts'
import type { Prediction } from '#predict/prediction.ts'
import { addAssumptions } from '#predict/programs.ts'
import { judgeRebootOutcome } from '#predict/reboot/judge.ts'
import { predictServerFailure } from '#predict/services/server.ts'
import { predictServerStop } from '#predict/services/stop/predict.ts'
import type { Snapshot } from '#wire/snapshot.ts'
import { askReload, askRestart } from './collect-for-reload.ts'
import { findBackend, findHost, findKeepalived, isDirector, readFailure } from './what-if-subjects.ts'

/**
 * The options of `what-if`. At most one of `fail`, `stop`, `reboot`, `restart` and `reload` is set.
 * Without any, every single failure is predicted.
 */
interface WhatIfQuestions {
  /** `HOST` or `HOST:TRACKER` */
  readonly fail: readonly string[]
  readonly stop: string | undefined
  readonly reboot: string | undefined
  readonly restart: string | undefined
  readonly reload: readonly { readonly host: string; readonly file?: string }[]
  /** New real servers that the user has checked. */
  readonly confirmed: readonly string[]
  readonly 'files-only': boolean
  readonly 'keepalived-version': string | undefined
}

/** Where the data about the hosts comes from. */
interface Sources {
  readonly snapshot?: Snapshot
  /** Absent if the hosts cannot be queried again. */
  readonly found?: AskedCluster | undefined
}

export interface WhatIfResult {
  readonly cluster: Cluster
  readonly predictions: readonly Prediction[]
}

/**
 * Collects the cluster, or only reads its files, and returns the requested predictions.
 * @throws UserError
 */
export async function askWhatIf(
  questions: WhatIfQuestions,
  options: ClusterOptions,
  context: Context,
): Promise<WhatIfResult> {
  if (questions['files-only']) {
    const files = await readFiles(options, questions['keepalived-version'], context)
    const cluster = assumeHealthyHosts(makeCluster(files))
    return { cluster, predictions: await predict(questions, cluster, {}, context) }
  }
  const { snapshot, found } = await surveyWhole(options, context)
  const predicted: WhatIfResult = await predictFromSnapshot(questions, snapshot, context, found)
  if (options.site === undefined) refuseFilesWithoutHosts(options.config, predicted.cluster)
  return predicted
}

/**
 * Rejects a run in which files name all directors and none of these hosts responds.
 * The user has probably meant only the files.
 * @throws UserError
 */
function refuseFilesWithoutHosts(words: readonly string[], { directors }: Cluster): void {
  // `agent.or(false)`: its agent is known to have responded.
  if (directors.length === 0 || directors.some(({ copy, agent }) => copy === undefined || agent.or(false)))
    return
  const names: string[] = namesOf(directors)
  throw new UserError(
    `the files stand for the ${plural(names.length, 'host', 'hosts')} ${joinWords(names, 3)}, but no agent answers there`,
    [
      fix(
        'To judge only the files, ask no host',
        `lvs-checks what-if --files-only ${words.map(quoteWord).join(' ')}`,
      ),
      orElse(fix('Name the directors instead of their files', 'lvs-checks what-if lvs1 lvs2 --ssh')),
    ],
  )
}

/**
 * Returns the requested predictions for a snapshot.
 * @param found absent for a saved snapshot, whose hosts cannot be queried again
 * @throws UserError
 */
export async function predictFromSnapshot(
  questions: WhatIfQuestions,
  snapshot: Snapshot,
  context: Context,
  found?: AskedCluster,
): Promise<WhatIfResult> {
  const cluster = { ...makeCluster(snapshot), isSaved: found === undefined }
  if (cluster.failure !== undefined) throw new UserError(cluster.failure.text, cluster.failure.actions)
  if (!hasConfiguration(cluster))
    throw new UserError('this snapshot does not contain the configuration of the directors', [
      fix('Save one on the monitoring host', 'lvs-checks status --site FILE --save snapshot.json'),
    ])
  return { cluster, predictions: await predict(questions, cluster, { snapshot, found }, context) }
}

/** Returns the predictions. For planned work on a host, the first step is to schedule a downtime. */
async function predict(
  questions: WhatIfQuestions,
  cluster: Cluster,
  sources: Sources,
  context: Context,
): Promise<Prediction[]> {
  const predictions = await answer(questions, cluster, sources, context)
  const isWork = (questions.stop ?? questions.reboot ?? questions.restart) !== undefined
  // A backend needs no downtime: the maintenance mode of its proxy suppresses the alarm.
  if (!isWork || findBackend(questions.stop ?? '', cluster) !== undefined) return predictions
  return predictions.map(prediction => ({
    ...prediction,
    steps: [scheduleDowntime([prediction.question.host], cluster), ...(prediction.steps ?? [])],
  }))
}

/**
 * Chooses the prediction by the option and by the kind of its host: a director, a real server, or the backend of a proxy.
 * addDirectors() adds the present problems of the directors to a prediction about a server, because its clients need both.
 */
async function answer(
  { fail, stop, reboot, restart, reload, confirmed }: WhatIfQuestions,
  cluster: Cluster,
  { snapshot, found }: Sources,
  { probes, deadline }: Context,
): Promise<Prediction[]> {
  const context = { probes, deadline, asking: found?.asking, snapshot, confirmed }
  if (reload.length > 0) {
    const requests = reload.map(each => ({
      ...each,
      host: findKeepalived('--reload', each.host, cluster),
    }))
    if (new Set(requests.map(({ host }) => host)).size < requests.length)
      throw new UserError('--reload names a director twice')
    return askReload(cluster, requests, context)
  }
  if (restart !== undefined)
    return [await askRestart(cluster, findKeepalived('--restart', restart, cluster), context)]
  // A backend can only be the subject of --fail if it is the only one.
  const [failing = '', secondFailure] = fail
  const backend = findBackend(stop ?? reboot ?? (secondFailure === undefined ? failing : ''), cluster)
  if (backend !== undefined) {
    if (reboot !== undefined)
      throw new UserError(
        `--reboot must ask the host, but a backend has no agent: use --stop ${backend.name}`,
      )
    const predictServer = stop === undefined ? predictServerFailure : predictServerStop
    return addDirectors([predictServer(cluster, backend)], cluster)
  }
  if (stop !== undefined) {
    const host = findHost('--stop', stop, cluster)
    return isDirector(host)
      ? [predictStop(cluster, host.name)]
      : addDirectors([predictServerStop(cluster, host)], cluster)
  }
  if (reboot !== undefined) {
    const host = findHost('--reboot', reboot, cluster)
    if (cluster.isFilesOnly) throw new UserError('--reboot must ask the host: use --stop with --files-only')
    // A reboot is a stop, plus what the host does not restore at boot. Only its agent knows that.
    const planned = found?.plan.hosts.find(
      planHost => planHost.kind !== 'VIP' && planHost.addresses[0] === host.addresses[0],
    )
    const bootAnswer =
      found && planned
        ? await askAboutBoot(planned, found)
        : failure('missing', 'a saved snapshot does not contain it', [
            fix('Run this command without --from or --at'),
          ])
    const restored = judgeRebootOutcome(cluster, host.name, bootAnswer)
    if (isDirector(host)) return [predictReboot(cluster, host.name, restored)]
    return addDirectors([predictServerStop(cluster, host)], cluster).map(prediction =>
      addReturn(prediction, restored),
    )
  }
  // The failures of --fail, or else each single failure. Those of trackers also say what they assume about the tracker.
  return addAssumptions(fail.length > 0 ? predictNamed(fail, cluster) : predictFailures(cluster), cluster)
}

/** Predicts the failures of --fail together. Only a real server has `addresses`: the other values are failures of directors. */
function predictNamed(words: readonly string[], cluster: Cluster): Prediction[] {
  const named = words.map(word => readFailure(word, cluster))
  const [first, ...others] = named.flatMap(each => ('addresses' in each ? [] : each))
  const [server] = named.flatMap(each => ('addresses' in each ? each : []))
  if (server !== undefined && named.length === 1)
    return addDirectors([predictServerFailure(cluster, server)], cluster)
  if (server !== undefined || first === undefined)
    throw new UserError('--fail takes one real server, or any failures of directors')
  return [predictFailure(cluster, [first, ...others])]
}
