import { type Check, defineCheck, defineMode, parts } from '@lvs/checks/runtime'
import { state, worst } from '@lvs/plugin'
import { clusterExamples, clusterIdle, clusterOptions, validateCluster } from '#load/options/options.ts'
import { ignoreExpiring } from '#model/certificates.ts'
import type { makeCluster } from '#model/cluster.ts'
import type { gatherRelay } from '#relay/gather.ts'
import { judgeRelay, passOutput } from '#relay/judge.ts'
import { relayIdle, relayOptions, validateRelay } from '#relay/options.ts'
import { judgeCertificates } from '#report/certificates.ts'
import type { judgeCluster } from '#report/cluster-check.ts'
import { listClusterLabels } from '#report/labels.ts'
import { judgeOverload } from '#report/notifications/hold.ts'
import { judgeNumbered } from '#report/notifications/numbered.ts'
import { clusterRules } from '#rules/cluster.ts'
import type { Finding } from '#rules/findings.ts'
import { loadAlarmState, saveAlarmState } from '#save/alarm-state.ts'
import { withMemory } from '#wire/alarm-state.ts'
import type { Snapshot } from '#wire/snapshot.ts'
import { writeAnswer } from '#wire/write-answer.ts'

/** The large parts of check_lvs_cluster. A smaller script of the binary loads them later, or lacks them. */
export interface ClusterCode {
  readonly makeCluster: typeof makeCluster
  readonly judgeCluster: typeof judgeCluster
  readonly gatherRelay: typeof gatherRelay
}

/**
 * Defines check_lvs_cluster with its two modes: the check of a cluster, and --relay. `parts` are the checks of one host or VIP.
 * `memory` is the alarm state that the last run has saved, and `alarm` is the number of a service that only repeats a result.
 * `gather` does all I/O, and `judge` none. `answer` replaces the usual output by the response of an agent.
 */
export const defineClusterCheck = (code: ClusterCode): Check =>
  defineCheck({
    name: 'check_lvs_cluster',
    service: 'LVS CLUSTER',
    summary: 'One alarm for a whole cluster: runs all other checks, and names the cause and its fix',
    rules: clusterRules,
    modes: [
      defineMode({
        options: clusterOptions,
        positional: 'config',
        examples: [
          clusterExamples.withSite,
          {
            argv: ['--site', 'shop.yaml', '--about', 'clients'],
            about: 'Only alarm if clients are affected.',
          },
          clusterExamples.withoutSite,
        ],
        validate: validateCluster,
        idle: clusterIdle,
        gather: async (options, probes, deadline) => {
          const { gatherCluster } = await import('#run/gather.ts')
          const memory: string | undefined = await loadAlarmState(options, probes)
          return { ...(await gatherCluster(parts, withMemory(options, memory), probes, deadline)), memory }
        },
        isLight: ({ alarm }) => alarm !== undefined,
        // `lvs-checks serve` runs Clients first.
        // Without its shared snapshot, a dozen other services query the cluster themselves, and the queue only grows.
        isUrgent: ({ about }) => about === 'clients',
        judge: ({ snapshot, cluster: built, memory }, given) => {
          const options = withMemory(given, memory)
          const { alarm, previous, state, certificates } = options
          if (alarm !== undefined && previous !== undefined) return judgeNumbered(alarm, previous)
          // The caller of --agent --with only reads the packed response, so a diagnosis would waste the time of each director.
          if (options.agent && options.with.length > 0) return judgeReports(snapshot)
          const states = new Map(state.map(each => [each.rule, each.state]))
          const judged: Snapshot = certificates === 'ignore' ? ignoreExpiring(snapshot) : snapshot
          // `gather` may have built the model already. It only fits if the snapshot is still the same object.
          const cluster = built && judged === snapshot ? built : code.makeCluster(judged, states)
          return certificates === 'only' ? judgeCertificates(cluster) : code.judgeCluster(cluster, options)
        },
        selectFacts: ({ snapshot }) => snapshot,
        listLabels: listClusterLabels,
        judgeOverload,
        store: saveAlarmState,
        answer: ({ snapshot }, { agent }) =>
          agent ? (snapshot.description ?? writeAnswer(snapshot)) : undefined,
      }),
      defineMode({
        flag: 'relay',
        summary: 'Runs one check on a director or a real server, by ssh or NRPE',
        options: relayOptions,
        examples: [
          {
            argv: ['--relay', '--on', 'lvs1', '--call', 'check_lvs_director'],
            about: 'Run one check by ssh, as generated services do.',
          },
        ],
        validate: validateRelay,
        idle: relayIdle,
        gather: (...given) => code.gatherRelay(parts, ...given),
        judge: judgeRelay,
        answer: passOutput,
      }),
    ],
  })

function judgeReports({ reports }: Snapshot): Finding {
  return state(worst(reports.map(report => report.state)), 'the worst state of the checks')
}
