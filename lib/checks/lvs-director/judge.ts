import { type Finding, group, state } from '../../core/finding.ts'
import type { Metric } from '../../core/metric.ts'
import { count } from '../../core/text.ts'
import { describeConfig, judgeConfig } from './daemon/judge/config.ts'
import { judgeProcesses } from './daemon/judge/processes.ts'
import { judgeRivals } from './daemon/judge/second-keepalived.ts'
import { hintToEnter, isWithoutModule, type Scene, setScene } from './director-view.ts'
import type { DirectorFacts, LocalFacts } from './facts.ts'
import { judgeRemote } from './from-outside/judge.ts'
import { judgeKernelSettings } from './ipvs/judge/kernel-settings.ts'
import { judgeIpvs, trafficMetrics } from './ipvs/judge/table.ts'
import { joinEffects } from './judge/causes.ts'
import { errorsMetric, judgeLog } from './log/judge/log.ts'
import type { DirectorOptions } from './options.ts'
import { judgePacketFilter } from './packet-filter/judge/packet-filter.ts'
import { judgePath } from './path/judge/path.ts'
import { judgeInstances, summarizeInstance } from './roles/judge/instances.ts'
import { judgeOtherMasters } from './roles/judge/other-masters.ts'
import { describeScripts, judgeScripts } from './roles/judge/scripts.ts'
import { holdingsOf } from './roles/vip-locations.ts'

/** The verdict on a director, seen from itself or from the monitoring host. */
export function judgeDirector(facts: DirectorFacts, options: DirectorOptions): Finding {
  if (facts.remote !== undefined) return judgeRemote(facts.remote, options)
  if (facts.local !== undefined) return judgeLocal(facts.local, options)
  return state('UNKNOWN', 'the check has read nothing', { rule: 'cannot-ask' })
}

function judgeLocal(facts: LocalFacts, options: DirectorOptions): Finding {
  const scene = setScene(facts, options)
  const processes = judgeProcesses(scene)
  const instances = [...judgeOtherMasters(scene), ...judgeScripts(scene), ...judgeInstances(scene)]
  const ipvs = [
    ...judgeIpvs(scene),
    ...judgePacketFilter(scene),
    ...judgeKernelSettings(scene),
    ...judgePath(scene),
  ]
  // Without its module keepalived ends, so this is the cause.
  const own = isWithoutModule(scene)
    ? [...ipvs, ...processes, ...instances]
    : [...processes, ...instances, ...ipvs]
  const rivals = judgeRivals(scene)
  const others = [...own, ...judgeConfig(scene), ...judgeLog(scene, [...rivals, ...own])]
  const findings = joinEffects([...rivals, ...others])
  const details = [...describeConfig(scene), ...describeScripts(scene), ...describeSettings(scene)]
  return group(summarize(scene), findings, { metrics: metricsOf(scene), details })
}

const shownInstances = 6

/** `VI_1 MASTER, VI_2 BACKUP, keepalived is running, 3 virtual servers`: true whatever the problems are. */
function summarize(scene: Scene): string {
  const { instances, absent, keepalived, network, facts } = scene
  const roles = network === undefined || absent ? [] : instances.map(summarizeInstance)
  const shown = roles.length <= shownInstances ? roles : summarizeRoles(instances.map(({ role }) => role))
  if (facts.keepalived.ok) shown.push(`keepalived is ${keepalived === undefined ? 'not ' : ''}running`)
  if (facts.ipvs?.ok === true && !facts.ipvs.value.noModule)
    shown.push(count(facts.ipvs.value.services, 'virtual server'))
  return shown.join(', ') || 'a director'
}

function summarizeRoles(roles: readonly string[]): string[] {
  return [...new Set(roles)].map(role => {
    const number = roles.filter(each => each === role).length
    const words = role === 'partly' ? 'with some of their VIPs' : role === 'unknown' ? 'without VIPs' : role
    return `${count(number, 'instance')} ${words}`
  })
}

function metricsOf(scene: Scene): Metric[] {
  const { instances, network, expected } = scene
  const places = instances.flatMap(each => each.places)
  const vips: Metric[] =
    network === undefined || expected === undefined
      ? []
      : [
          { label: 'vips', value: places.length, unit: '', min: 0 },
          { label: 'vips_bound', value: holdingsOf(places).length, unit: '', min: 0, max: places.length },
        ]
  return [...vips, ...trafficMetrics(scene), ...errorsMetric(scene)]
}

function describeSettings(scene: Scene): string[] {
  if (scene.facts.settings.elsewhere !== true) return []
  return [
    `kernel settings and connection tracking were not checked: IPVS is in another network namespace. ${hintToEnter(scene)}`,
  ]
}
