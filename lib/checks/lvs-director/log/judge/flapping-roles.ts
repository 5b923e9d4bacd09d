/** Reports VRRP instances that change their role too often, with the causes that the log shows. */

import { describeAge } from '@lvs/host/data'
import { joinAbout } from '@lvs/host/findings'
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
import type { Finding } from '#findings.ts'
import { aboutInstances, type DirectorView } from '../../director-view.ts'
import { limitsOf } from '../../options.ts'
import type { InstanceLog, LogFacts } from '../facts.ts'
import { report } from '../rules.ts'
import { describeCovered, describeWindow } from './covered-time.ts'

const shownSteps = 20

/** Compares the changes of role of the instance that has the most with --transitions-warning and --transitions-critical. */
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
  const disruptions =
    changes === 0 ? [] : (busiest?.steps ?? []).filter(({ isUpset: isDisruption }) => isDisruption)
  const causes = countCauses(disruptions.map(({ cause }) => cause))
  const [main] = causes
  const actions = main === undefined ? [findCause, checkAdverts(device)] : adviseOnCause(main, device)
  // The sentence names only the worst instance, but the finding is about all that exceed the threshold.
  const names = log.instances.flatMap(instance =>
    judgeMetric({ ...metric, value: instance.changes }) === 'OK' ? [] : instance.instance,
  )
  const about = joinAbout([
    { instances: names },
    aboutInstances(instances.filter(({ expected }) => names.includes(expected.name))),
  ])
  const details = [
    ...log.instances
      .filter(instance => instance.changes > 0)
      .map(instance => `${instance.instance}: ${instance.changes}`),
    ...(busiest === undefined || changes === 0 ? [] : listSteps(busiest, facts.now)),
  ]
  const values = { instance: busiest?.instance, changes, window, cause: main?.kind }
  const found = report('flapping', text, { metric, about, values, actions, details })
  if (main === undefined) return found
  return { ...found, text: say`${found.text}: ${joinClauses(causes.map(cause => describeCause(cause)))}` }
}

/** `5 min ago: VI_1 entered FAULT state after interface eth0 went down` */
function listSteps({ instance, steps = [] }: InstanceLog, now: number): string[] {
  return steps.slice(-shownSteps).map(({ time, to, cause }) => {
    const change = to === 'FAULT' ? 'entered FAULT state' : `became ${to}`
    const showsOnlyCause = to === undefined || to === 'stopped' || cause.kind === 'unlogged'
    return `${describeAge((now - time) / 1000)} ago: ${showsOnlyCause ? '' : `${instance} ${change} after `}${describeCause(cause)}`
  })
}
