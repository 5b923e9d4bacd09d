import { judgeMetric, type Metric } from '@lvs/plugin'
import { say } from '@lvs/plugin/text'
import {
  adviseOnCause,
  checkAdverts,
  countCauses,
  describeCause,
  findCause,
  joinClauses,
} from '#advice/role-changes.ts'
import { describeAge } from '#core/days.ts'
import { joinAbout } from '#core/finding.ts'
import type { Finding } from '#findings.ts'
import { aboutInstances, type DirectorView } from '../../director-view.ts'
import { limitsOf } from '../../options.ts'
import type { InstanceLog, LogFacts } from '../facts.ts'
import { report } from '../rules.ts'
import { describeCovered, describeWindow } from './covered-time.ts'

const shownSteps = 20

export function judgeFlapping(view: DirectorView, log: LogFacts): Finding {
  const { options, instances, facts } = view
  const busiest = log.instances.toSorted((one, other) => other.changes - one.changes)[0]
  const changes = busiest?.changes ?? 0
  const limits = limitsOf('transitions', options)
  const metric: Metric = { label: 'transitions', value: changes, unit: '', ...limits, min: 0 }
  const window = (judgeMetric(metric) === 'OK' ? describeCovered : describeWindow)(view, log)
  const text =
    busiest === undefined || changes === 0
      ? `no instance changed its role within ${window}`
      : `${busiest.instance} changed its role ${changes === 1 ? 'once' : `${changes} times`} within ${window}`
  const device = instances.find(({ expected }) => expected.name === busiest?.instance)?.expected.interface
  const upsets = changes === 0 ? [] : (busiest?.steps ?? []).filter(({ isUpset }) => isUpset)
  const causes = countCauses(upsets.map(({ cause }) => cause))
  const [main] = causes
  const actions = main === undefined ? [findCause, checkAdverts(device)] : adviseOnCause(main, device)
  // The sentence names the worst one.
  const names = log.instances.flatMap(each =>
    judgeMetric({ ...metric, value: each.changes }) === 'OK' ? [] : each.instance,
  )
  const about = joinAbout([
    { instances: names },
    aboutInstances(instances.filter(({ expected }) => names.includes(expected.name))),
  ])
  const details = [
    ...log.instances.filter(each => each.changes > 0).map(each => `${each.instance}: ${each.changes}`),
    ...(busiest === undefined || changes === 0 ? [] : listSteps(busiest, facts.now)),
  ]
  const values = { instance: busiest?.instance, changes, window, cause: main?.kind }
  const found = report('flapping', text, { metric, about, values, actions, details })
  if (main === undefined) return found
  return { ...found, text: say`${found.text}: ${joinClauses(causes.map(each => describeCause(each)))}` }
}

/** `5 min ago: VI_1 entered FAULT state after interface eth0 went down` */
function listSteps({ instance, steps = [] }: InstanceLog, now: number): string[] {
  return steps.slice(-shownSteps).map(({ time, to, cause }) => {
    const change = to === 'FAULT' ? 'entered FAULT state' : `became ${to}`
    const isTold = to === undefined || to === 'stopped' || cause.kind === 'unlogged'
    return `${describeAge((now - time) / 1000)} ago: ${isTold ? '' : `${instance} ${change} after `}${describeCause(cause)}`
  })
}
