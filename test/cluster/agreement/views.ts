import { renderStatusJson } from '../../../lib/cluster/commands/status/output/data.ts'
import { makeStatus, type Status } from '../../../lib/cluster/commands/status/output/status.ts'
import { renderStatus } from '../../../lib/cluster/commands/status/output/text.ts'
import {
  type ClusterDashboard,
  makeClusterDashboard,
} from '../../../lib/cluster/commands/status/page/board.ts'
import { renderPage } from '../../../lib/cluster/commands/status/page/page.ts'
import { type ClusterOptions, clusterOptions } from '../../../lib/cluster/load/options/options.ts'
import { type Cluster, hasConfiguration } from '../../../lib/cluster/model/cluster.ts'
import { addDirectors } from '../../../lib/cluster/predict/assess.ts'
import { predictFailures } from '../../../lib/cluster/predict/failures.ts'
import { addReturn, predictReboot, predictStop } from '../../../lib/cluster/predict/planned-work.ts'
import type { Prediction } from '../../../lib/cluster/predict/prediction.ts'
import { predictServerStop } from '../../../lib/cluster/predict/services/stop/predict.ts'
import { judgeCluster } from '../../../lib/cluster/report/cluster-check.ts'
import { judgeFailover } from '../../../lib/cluster/report/failover-check.ts'
import type { ClusterSample } from '../../../lib/cluster/report/metrics/families.ts'
import { listClusterSamples } from '../../../lib/cluster/report/metrics/samples.ts'
import { judgeQuestion } from '../../../lib/cluster/report/notifications/judge.ts'
import type { Finding } from '../../../lib/cluster/rules/findings.ts'
import { askReload } from '../../../lib/cluster/run/collect-for-reload.ts'
import { readMemory } from '../../../lib/cluster/wire/alarm-state.ts'
import type { Snapshot } from '../../../lib/cluster/wire/snapshot.ts'
import { failure } from '../../../lib/host/probes/outcome.ts'
import { defaultsOf } from '../../../lib/plugin/options/assign.ts'
import { commonOptions } from '../../../lib/plugin/options/common.ts'
import type { Deadline } from '../../../lib/plugin/run/deadline.ts'
import { probesThatAnswer } from '../../support/probes.ts'

export const questions = ['clients', 'redundancy'] as const
export type Question = (typeof questions)[number]

const options: ClusterOptions = { ...defaultsOf({ ...commonOptions, ...clusterOptions }), site: 'shop.yaml' }
/** A host that comes back as it is. A look does not contain the answer of `--boot`. */
const restored = { concerns: [], changes: [], unseen: [], startsKeepalived: true }

/** All that users can see of one look. Each view is computed once, and only if a property needs it. */
export class Views {
  readonly look: Snapshot
  readonly status: Status
  readonly cluster: Cluster
  readonly #known = new Map<string, unknown>()

  constructor(snapshot: Snapshot) {
    this.look = snapshot
    this.status = makeStatus(snapshot, 3_600)
    this.cluster = this.status.cluster
  }

  #once<Value>(name: string, compute: () => Value): Value {
    return this.#known.getOrInsertComputed(name, compute) as Value
  }

  get text(): string {
    return this.#once('text', () => renderStatus(this.status, { colour: false, isVerbose: true }))
  }

  /** Without its `facts`. */
  get json(): string {
    return this.#once('json', () => renderStatusJson({ ...this.status, snapshot: {} as Snapshot }))
  }

  get board(): ClusterDashboard {
    return this.#once('board', () => makeClusterDashboard(this.status))
  }

  get page(): string {
    return this.#once('page', () => renderPage([this.board]))
  }

  get metrics(): readonly ClusterSample[] {
    return this.#once('metrics', () => listClusterSamples(this.status))
  }

  /** check_lvs_cluster, with or without `--about`. */
  check(about?: Question): Finding {
    return this.#once(`check ${about}`, () => judgeCluster(this.cluster, { ...options, about }))
  }

  /** With `--previous`: the first run, and the second one, which finds the memory of the first. */
  remembering(about: Question): readonly [Finding, Finding] {
    return this.#once(`remembering ${about}`, () => {
      const first = this.checkAfter(about)
      return [first, this.checkAfter(about, first)]
    })
  }

  /** With `--previous`, after this result. */
  checkAfter(about: Question, last?: Finding): Finding {
    const states = [last?.state ?? 'OK', 'OK', 'OK'] as const
    const previous = { states, isHard: true, stamp: '', memory: readMemory(last?.memory ?? '') }
    return judgeQuestion(this.status, { ...options, about, previous })
  }

  get canPredict(): boolean {
    return this.cluster.failure === undefined && hasConfiguration(this.cluster)
  }

  get failover(): Finding | undefined {
    return this.#once('failover', () => (this.canPredict ? judgeFailover(this.cluster) : undefined))
  }

  /** `what-if` without a question. */
  get failures(): readonly Prediction[] {
    return this.#once('failures', () => (this.canPredict ? predictFailures(this.cluster) : []))
  }

  /** `--stop` and `--reboot` of each host, and `--reload` of each director with the files that it has. */
  work(): Promise<readonly Prediction[]> {
    return this.#once('work', async () => {
      const { cluster } = this
      if (!this.canPredict) return []
      const context = { probes: probesThatAnswer(failure('missing', 'no file')), deadline: {} as Deadline }
      const stops = addDirectors(
        cluster.realServers.map(host => predictServerStop(cluster, host)),
        cluster,
      )
      const ofDirectors = cluster.directors.map(async ({ name: host, copy }) => [
        predictStop(cluster, host),
        predictReboot(cluster, host, restored),
        ...(copy === undefined ? await askReload(cluster, [{ host }], context) : []),
      ])
      return [
        ...stops,
        ...stops.map(each => addReturn(each, restored)),
        ...(await Promise.all(ofDirectors)).flat(),
      ]
    })
  }

  async predictions(): Promise<readonly Prediction[]> {
    return [...this.failures, ...(await this.work())]
  }
}
