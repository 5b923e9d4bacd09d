/** `what-if` never relies on a part that `status` reports as broken. */

import { type Prediction, stateOf } from '../../../lib/cluster/predict/prediction.ts'
import type { RuleId } from '../../../lib/cluster/rules/findings.ts'
import type { Snapshot } from '../../../lib/cluster/wire/snapshot.ts'
import type { ProblemSubjects } from '../../../lib/host/findings/subjects.ts'
import type { Law, Trial } from './support/law.ts'
import { isAlarm, type JsonProblem, Output } from './support/output.ts'
import { addProblem, findReport, listHolders, makeProblem, replaceKey } from './support/snapshots.ts'

export const brokenParts: Law = {
  title: '4: what-if relies on no broken part',
  needs: [
    '"rule":"standby-unready"',
    '"rule":"vip-not-bound"',
    'shapes/dr-handbook/vip-off/looks/nrpe',
    'shapes/dr-handbook/vip-off/looks/ssh',
    'lvs/real-server/real-server-restless/looks/nrpe',
  ],
  minTrials: { director: [2, 100], server: [2, 100], 'health check': [1, 100], tracker: [1, 100] },
  async *tryOn(output, { dice }) {
    yield* tryPredictions(output)
    if (output.status.state !== 'OK') return
    for (const rule of dice.choose(scriptRules, 1))
      for (const snapshot of dice.choose([...disableScripts(output.snapshot, rule)], 1))
        yield* tryPredictions(new Output(snapshot))
  },
}

interface Part {
  readonly kind: string
  /** These rules report that it does not work. The list does not come from the product, which could forget a rule. */
  readonly rules: readonly RuleId[]
  /** Rules about scripts fit several kinds of parts. A problem only counts if it names these. */
  readonly names?: keyof ProblemSubjects
  readonly isNeeded: (prediction: Prediction, problem: JsonProblem, snapshot: Snapshot) => boolean
}

const scriptRules: readonly RuleId[] = ['script-user-missing', 'script-missing', 'script-not-executable']

const parts: readonly Part[] = [
  {
    kind: 'director',
    rules: [
      'host-down',
      'keepalived-not-running',
      'keepalived-stopped',
      'instance-fault',
      'instance-stuck',
      'interface-down',
      'ip-forward-off',
      'ip-vs-missing',
      'table-empty',
      'virtual-server-missing',
      'no-real-server',
      'no-back-end',
      'real-server-unroutable',
      'standby-failed',
      'standby-unready',
    ],
    // A reload or a reboot of the director itself may repair it.
    isNeeded: ({ question, vips: moves }, { host, about }) =>
      question.host !== host &&
      moves.some(
        ({ before, after, vips }) =>
          after.includes(host) && !before.includes(host) && vips.some(vip => isAboutVip(about, vip)),
      ),
  },
  {
    kind: 'server',
    rules: [
      'host-down',
      'service-down',
      'service-not-on-vip',
      'vip-not-bound',
      'tunnel-down',
      'gateway',
      'back-end-down',
    ],
    isNeeded({ services }, problem, snapshot) {
      const { host, about } = problem
      const broken = about.backEnds ?? listAddresses(snapshot, host)
      return services.some(
        ({ key, pool, director, after }) =>
          (pool === undefined || (director === host && about.pools?.includes(pool))) &&
          (about.services?.includes(key) ?? true) &&
          after.some(each => broken.includes(each)),
      )
    },
  },
  {
    kind: 'health check',
    names: 'realServers',
    rules: [...scriptRules, 'dropped-checker'],
    isNeeded: ({ question, services }, { host, about }, snapshot) =>
      question.kind === 'fail' &&
      listAddresses(snapshot, question.host).some(each => about.realServers?.includes(each)) &&
      services.some(
        // A server that gets no clients needs no health check.
        ({ key, director, before, after }) =>
          director === host &&
          about.services?.includes(key) &&
          after.length > 0 &&
          listAddresses(snapshot, question.host).some(each => before.includes(each)),
      ),
  },
  {
    kind: 'tracker',
    names: 'trackers',
    rules: [...scriptRules, 'script-finds-itself', 'track-unknown'],
    isNeeded: ({ question, vips }, { host, about: { trackers = [] } }) =>
      question.kind === 'fail' &&
      question.host === host &&
      trackers.some(name => name === question.tracker?.name || question.program !== undefined) &&
      vips.some(({ before, after }) => before.includes(host) && !after.includes(host)),
  },
]

function isAboutVip({ vips, services }: ProblemSubjects, vip: string): boolean {
  return vips?.includes(vip) ?? services?.some(key => key.includes(vip)) ?? true
}

function listAddresses({ layout }: Snapshot, host: string): readonly string[] {
  return layout.realServers.find(({ name }) => name === host)?.addresses ?? []
}

async function* tryPredictions({ snapshot, problems, views }: Output): AsyncGenerator<Trial> {
  for (const { kind, rules, names = 'host', isNeeded } of parts) {
    const broken: JsonProblem[] = problems.filter(
      each => isAlarm(each) && rules.includes(each.rule as RuleId) && each.about[names],
    )
    if (broken.length === 0) continue
    const safe: Prediction[] = (await views.predictions()).filter(each => stateOf(each) === 'OK')
    const [unfounded] = broken.flatMap(problem =>
      safe
        .filter(each => isNeeded(each, problem, snapshot))
        .map(({ condition }) => `${problem.rule} on ${problem.host}, if ${condition}`),
    )
    yield {
      kind,
      subject: unfounded ?? '',
      demands: { 'no safe prediction needs it': unfounded === undefined },
    }
  }
}

/** Lets the active director report that keepalived cannot run its tracked scripts, or its health checks. */
function* disableScripts(snapshot: Snapshot, rule: RuleId): Generator<Snapshot> {
  const [holder] = listHolders(snapshot)
  const report = holder && findReport(snapshot, holder.host, 'check_keepalived_config')
  if (report === undefined) return
  const disable = (about: ProblemSubjects): Snapshot =>
    addProblem(
      snapshot,
      report,
      makeProblem(rule, 'CRITICAL', 'keepalived does not run the script', { about }),
    )

  const trackers: string[] = (holder?.instances ?? [])
    .flatMap(({ standing }) => standing?.trackers ?? [])
    .flatMap(({ kind, name }) => (kind === 'script' ? name : []))
  if (trackers.length > 0) yield disable({ trackers })

  const checked = snapshot.layout.services.filter(({ servers }) =>
    servers.some(({ checks }) => checks?.length),
  )
  if (checked.length === 0) return
  const about: ProblemSubjects = {
    services: checked.map(({ key }) => key),
    realServers: checked.flatMap(({ servers }) => servers.map(({ address }) => address)),
  }
  const toScripts = (checks: readonly object[]): object[] =>
    checks.map(each => ({
      ...each,
      type: 'MISC_CHECK',
      address: undefined,
      port: undefined,
      page: undefined,
    }))
  yield replaceKey(replaceKey(disable(about), 'checkers', toScripts), 'checks', toScripts)
}
