import { defineCheck } from '../../lib/checks/runtime/suite.ts'
import type { Runner } from '../../lib/cluster/commands/serve/runner/runner.ts'
import { describeWork } from '../../lib/cluster/commands/serve/status.ts'
import { renderStatusJson, renderStatusMetrics } from '../../lib/cluster/commands/status/output/data.ts'
import { makeStatus, type Status } from '../../lib/cluster/commands/status/output/status.ts'
import { clusterOptions } from '../../lib/cluster/load/options/options.ts'
import { judgeCluster } from '../../lib/cluster/report/cluster-check.ts'
import type { Finding } from '../../lib/cluster/rules/findings.ts'
import type { LogHistory } from '../../lib/cluster/wire/answer.ts'
import type { Snapshot } from '../../lib/cluster/wire/snapshot.ts'
import type { Action } from '../../lib/host/findings/action.ts'
import type { ProblemSubjects } from '../../lib/host/findings/subjects.ts'
import { realProbes } from '../../lib/host/probes/real-probes.ts'
import { defaultsOf } from '../../lib/plugin/options/assign.ts'
import { commonOptions } from '../../lib/plugin/options/common.ts'
import { metricsOf, type Span } from '../../lib/plugin/result/finding.ts'
import type { Gap } from '../../lib/plugin/result/gap.ts'
import type { Metric, Unit } from '../../lib/plugin/result/metric.ts'
import type { Range } from '../../lib/plugin/result/range.ts'
import { run } from '../../lib/plugin/run/run.ts'
import { measured, withRareSeries } from '../cluster/metrics/scenes.ts'
import { listRecorded, readSnapshot, recorded } from '../lab/runner/recorded.ts'
import { openSnapshot } from '../lab/runner/snapshot-files.ts'
import { listKeys } from './keys.ts'
import { describeLabels } from './labels.ts'
import { playStoredSnapshots } from './stored/snapshots.ts'

// The compiler demands every key of these types, so the sample cannot fall behind them.
const range: Required<Range> = { start: 0, end: 1, inside: false, atEnd: true }
const metric: Required<Metric> = {
  label: 'x',
  value: 1,
  unit: '',
  warning: range,
  critical: range,
  min: 0,
  max: 1,
}
const units: Readonly<Record<Unit, true>> = {
  '': true,
  s: true,
  ms: true,
  us: true,
  '%': true,
  B: true,
  c: true,
}
const about: Required<ProblemSubjects> = {
  host: 'x',
  instances: [],
  vips: [],
  services: [],
  realServers: [],
  backEnds: [],
  websites: [],
  pools: [],
  interfaces: [],
  trackers: [],
}
const action: Required<Omit<Action, symbol>> = {
  kind: 'fix',
  text: 'x',
  command: 'x',
  isSelfEvident: true,
  isAlternative: true,
  isElsewhere: true,
  isComparison: true,
  isLasting: true,
  isRollout: true,
}
const span: Required<Span> = { file: 'x', line: 1, column: 1 }
const gap: Required<Gap> = { kind: 'x', subject: 'x', reason: 'x', actions: [action] }
const sample: Required<Omit<Finding, 'observed'>> = {
  kind: 'statement',
  state: 'WARNING',
  text: 'x',
  rule: 'slow',
  variant: 'x',
  span,
  advice: true,
  isWhole: true,
  restated: true,
  about,
  clients: 'slow',
  values: {},
  actions: [action],
  memory: 'x',
  notes: [''],
  unchecked: [gap],
  explanation: [''],
  details: [],
  metrics: Object.keys(units).map(unit => ({ ...metric, unit: unit as Unit })),
  children: [],
}

/** JSON keys and metrics of every check: the real front end renders a finding that has everything. */
export async function describeCheckOutput(): Promise<string[]> {
  const render = async (finding: Finding, ...words: string[]): Promise<string> => {
    const mode = { options: {}, examples: [], gather: async () => ({}), judge: () => finding }
    const check = defineCheck({
      name: 'x',
      service: 'X',
      summary: '',
      rules: {},
      modes: [mode],
    })
    return (await run(check, words, new AbortController().signal, { probes: realProbes, colour: false }))
      .stdout
  }
  const tooLong = { ...sample, details: ['x'.repeat(70_000)] }
  const texts = await Promise.all([sample, tooLong].map(each => render(each, '--output=json', '-vvv')))
  return [
    ...texts.flatMap(text => listKeys(JSON.parse(text))).map(key => `json check: ${key}`),
    ...listMetrics(await render(sample, '--output=prometheus')).map(line => `metric check: ${line}`),
  ]
}

/** Recordings outside of lvs/ with a key that only appears in some states. status-json.slow.test.ts finds a missing one. */
const withRareKeys = [
  'incidents/missed-deployment',
  'pairs/no-sync-group',
  'pairs/nothing-tracks',
  'pairs/notify-did-not-start-proxy',
  'pairs/planned-proxy-work',
  'pairs/planned-work',
  'random-changes/dr/lb-kind-3',
  'random-changes/haproxy/nofile-of-haproxy-2',
  'random-changes/nginx/input-policy-2',
]

/** The lines of the public surface for one JSON output of `status`. The facts of a problem have the keys of a check. */
export function describeStatusJson(status: Status): string[] {
  return listKeys(JSON.parse(renderStatusJson(status, [])))
    .filter(key => !/^facts\.|\.(?:about|values|actions\[\]|phrase)\./.test(key))
    .map(key => `json status: ${key}`)
}

/** JSON keys, metrics and perfdata labels of `lvs-checks status`, over recorded scenarios. */
export async function describeStatusOutput(): Promise<string[]> {
  const options = defaultsOf({ ...commonOptions, ...clusterOptions })
  const scenes = [...listRecorded().map(recorded), ...withRareKeys.map(readSnapshot).map(openSnapshot)]
  const others = [...scenes.slice(0, 1).flatMap(addRareFacts), ...(await playStoredSnapshots())]
  const lines = [...scenes, ...others].flatMap(facts => {
    const status = makeStatus(facts, 3600)
    return [
      ...describeStatusJson(status),
      ...listMetrics(renderStatusMetrics(status)).map(line => `metric status: ${line}`),
      ...describeLabels('check_lvs_cluster', metricsOf(judgeCluster(status.cluster, options))).split('\n'),
    ]
  })
  const series = listMetrics(
    renderStatusMetrics(
      makeStatus(measured),
      withRareSeries.map(each => makeStatus(each)),
    ),
  )
  return [...new Set([...lines, ...series.map(line => `metric status: ${line}`)])]
}

/** The recordings lack these parts. */
function addRareFacts(facts: Snapshot): Snapshot[] {
  const history: Required<LogHistory> = {
    events: [{ time: facts.ended - 1000, kind: 'MASTER', subject: 'VI_1' }],
    begins: facts.ended - 2000,
    problem: 'x',
  }
  const views = facts.views.map(view => ({ ...view, history }))
  return [
    { ...facts, views, skipped: 1 },
    { ...facts, layout: { ...facts.layout, isOneHost: true }, problem: { text: 'x', actions: [] } },
  ]
}

export function describeServeOutput(): string[] {
  const turns = { running: 0, waiting: 0 }
  const counts = { done: 0, crowdedOut: 0, broken: 0 }
  const idle = { turns, threads: { turns, started: 0 }, connections: { count: 0 }, counts }
  return describeLabels('serve', metricsOf(describeWork(idle as unknown as Runner, []))).split('\n')
}

/** The name of each series, and each of its labels. */
function listMetrics(text: string): string[] {
  const lines = [...text.matchAll(/^(\w+)\{(.*)\} /gm)].flatMap(([, name = '', labels = '']) => [
    name,
    ...[...labels.matchAll(/(\w+)="(?:[^"\\]|\\.)*"/g)].map(([, label]) => `${name} has the label ${label}`),
  ])
  return [...new Set(lines)]
}
