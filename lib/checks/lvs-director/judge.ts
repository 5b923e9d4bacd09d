import type { ClusterComponent, ProblemSubjects, Rules } from '@lvs/host/findings'
import type { KeepalivedManager } from '@lvs/host/keepalived'
import { valueIfOk } from '@lvs/host/probes'
import { group } from '@lvs/plugin'
import { describeUnmatched } from '@lvs/plugin/runner'
import { count, formatHint } from '@lvs/plugin/text'
import { fitHints } from '#advice/fit-hints.ts'
import { withEffects } from '#core/finding.ts'
import type { Finding } from '#findings.ts'
import { dependencies, isListedInExplains, linksOf } from '#shared/dependencies.ts'
import { describeConfig, judgeConfig } from './daemon/judge/config.ts'
import { judgeProcesses } from './daemon/judge/processes.ts'
import { judgeSecondKeepalived } from './daemon/judge/second-keepalived.ts'
import { type DirectorView, hintToEnter, isWithoutModule, viewDirector } from './director-view.ts'
import type { DirectorFacts, LocalDirectorFacts } from './facts.ts'
import { judgeFirewall } from './firewall/judge/judge.ts'
import { judgeRemote } from './from-outside/judge.ts'
import { report } from './from-outside/rules.ts'
import { judgeKernelSettings } from './ipvs/judge/kernel-settings.ts'
import { judgeSyncDaemon } from './ipvs/judge/sync-daemon.ts'
import { judgeTable, trafficMetrics } from './ipvs/judge/table.ts'
import { errorsMetric, judgeLoadedWithin, judgeLog } from './log/judge/log.ts'
import { type DirectorOptions, directorDefaults } from './options.ts'
import { judgePath } from './path/judge/path.ts'
import { judgeInstances, summarizeRoles, vipMetrics } from './roles/judge/instances.ts'
import { judgeOtherMasters } from './roles/judge/other-masters.ts'
import { describeScripts, judgeScripts } from './roles/judge/scripts.ts'
import { directorRules } from './rules.ts'
import { reconcileWithKernel } from './running/judge.ts'

/** Turns the facts of check_lvs_director into findings. `fitHints` adapts commands to the unit or container of keepalived. */
export function judgeDirector(facts: DirectorFacts, options: DirectorOptions): Finding {
  if (facts.remote !== undefined) return judgeRemote(facts.remote, options)
  if (facts.local !== undefined) return fitHints(judgeLocal(facts.local, options), findManager(facts.local))
  return report('cannot-ask', 'the check has read nothing')
}

function findManager({ manager, log }: LocalDirectorFacts): KeepalivedManager | undefined {
  const logNamespace = valueIfOk(log)?.namespace
  return logNamespace === undefined ? manager : { unit: 'keepalived.service', ...manager, logNamespace }
}

function judgeLocal(facts: LocalDirectorFacts, options: DirectorOptions): Finding {
  const view = viewDirector(facts, options)
  const processes = judgeProcesses(view)
  const instances = [...judgeOtherMasters(view), ...judgeScripts(view), ...judgeInstances(view)]
  const ipvs = [
    ...judgeTable(view),
    ...judgeSyncDaemon(view),
    ...judgeFirewall(view),
    ...judgeKernelSettings(view),
    ...judgePath(view),
  ]
  // Without the module ip_vs keepalived ends, so the findings about IPVS come first: they are the cause.
  const own = isWithoutModule(view)
    ? [...ipvs, ...processes, ...instances]
    : [...processes, ...instances, ...ipvs]
  const reported = [...judgeSecondKeepalived(view), ...reconcileWithKernel(own, view)]
  const restated = options.state.map(({ rule }) => rule)
  const findings = joinEffects(
    [...reported, ...judgeConfig(view), ...judgeLog(view, reported), ...judgeLoadedWithin(view)],
    restated,
  )
  const details = [...describeConfig(view), ...describeScripts(view), ...describeSettings(view)]
  const metrics = [...vipMetrics(view), ...trafficMetrics(view), ...errorsMetric(view)]
  const unchecked = findings.flatMap(finding => finding.unchecked ?? [])
  return {
    ...group(summarize(view), findings, { metrics, details }),
    ...(unchecked.length > 0 && { unchecked }),
    notes: listNotes(view),
  }
}

/** Notes about the options that have nothing to apply to on this director. */
function listNotes({ options, expected, facts }: DirectorView): string[] {
  const tracked = expected?.instances.flatMap(({ scripts = [] }) => scripts)
  const unknown = options['leader-script'].filter(name => tracked?.includes(name) === false)
  const unmeasured = (['conntrack-warning', 'conntrack-critical'] as const).filter(
    name => options[name] && facts.settings.conntrackCount === undefined,
  )
  return [
    ...describeUnmatched('leader-script', unknown, 'tracked script'),
    ...unmeasured.map(name => `--${name} can never trigger: the check sees no connection tracking table`),
  ]
}

/**
 * Returns a summary that is true whatever the problems are:
 * `VI_1 MASTER, VI_2 BACKUP, keepalived is running, 3 virtual servers`.
 */
function summarize(view: DirectorView): string {
  const { keepalived, facts, options } = view
  const shown = summarizeRoles(view)
  // The file may be a mistake, and nobody has named it.
  const file =
    options.config === undefined && facts.config !== directorDefaults.config ? ` with ${facts.config}` : ''
  const place = keepalived?.contained ? ' in a container' : ''
  if (facts.needsNoKeepalived) shown.push('no keepalived')
  else if (facts.keepalived.ok)
    shown.push(`keepalived is ${keepalived === undefined ? 'not running' : `running${place}${file}`}`)
  if (facts.ipvs?.ok === true && !facts.ipvs.value.noModule)
    shown.push(count(facts.ipvs.value.services, 'virtual server'))
  return shown.join(', ') || 'a director'
}

function describeSettings(view: DirectorView): string[] {
  if (view.facts.settings.elsewhere !== true) return []
  return [
    `kernel settings and connection tracking were not checked: IPVS is in another network namespace. ${formatHint(hintToEnter(view))}`,
  ]
}

const rules: Rules = directorRules

/**
 * Moves each problem that another one explains below that root cause, as its evidence, so that one cause is one finding.
 * Log errors take no part: the log has its own order of causes.
 * @param restated rules with a state from --state. They stay separate, because evidence has no state
 */
function joinEffects(findings: readonly Finding[], restated: readonly string[]): readonly Finding[] {
  const problems = findings.filter(
    ({ rule = '', state }) =>
      (state === 'CRITICAL' || state === 'WARNING') && rule !== 'log-errors' && !restated.includes(rule),
  )
  const causes = new Map(problems.map(effect => [effect, problems.find(cause => doesExplain(cause, effect))]))
  const rootOf = (finding: Finding, seen: readonly Finding[] = []): Finding => {
    const cause = causes.get(finding)
    if (cause === undefined) return finding
    return seen.includes(cause) ? (seen[0] ?? finding) : rootOf(cause, [...seen, finding])
  }
  const byRoot = Map.groupBy(findings, finding => rootOf(finding))
  return findings.flatMap(finding => {
    const effects = byRoot.get(finding)?.filter(other => other !== finding)
    return effects === undefined ? [] : effects.length === 0 ? finding : withEffects(finding, effects)
  })
}

/** True if the rule of `cause` lists the effect in `explains`, or `breaks` a component that the effect `shows` or depends on. */
function doesExplain(cause: Finding, effect: Finding): boolean {
  const [own, other] = [cause, effect].map(({ rule = '', variant }) => linksOf(rules[rule], variant))
  if (own === undefined || other === undefined || !covers(cause.about, effect.about)) return false
  if (isListedInExplains(own, effect)) return true
  if (other.shows === undefined || own.shows === other.shows) return false
  return listLocalParts(other.shows).some(part => own.breaks?.includes(part))
}

/** Returns a component, and those of this director that it certainly depends on. */
function listLocalParts(part: ClusterComponent): ClusterComponent[] {
  const local = (dependencies[part] ?? []).filter(
    ({ at, isUncertain }) => at !== 'each real server' && !isUncertain,
  )
  return [part, ...local.flatMap(({ on }) => listLocalParts(on))]
}

/**
 * True if the cause concerns all subjects of the effect.
 * Evidence must not hide a problem of other VIPs, services or real servers.
 */
function covers(cause: ProblemSubjects = {}, effect: ProblemSubjects = {}): boolean {
  return (['instances', 'vips', 'services', 'realServers'] as const).every(
    key => cause[key] === undefined || new Set(effect[key]).isSubsetOf(new Set(cause[key])),
  )
}
