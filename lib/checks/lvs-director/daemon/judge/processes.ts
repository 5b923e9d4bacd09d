import { describeAge } from '@lvs/host/data'
import {
  type Action,
  daemon,
  fix,
  inspect,
  runAfter,
  runCommand,
  thisHost,
  type Values,
} from '@lvs/host/findings'
import type { Keepalived, KeepalivedSearchResult } from '@lvs/host/keepalived'
import { isStopped } from '@lvs/host/system'
import { state } from '@lvs/plugin'
import { count, joinWords, type Phrase, say } from '@lvs/plugin/text'
import { keepModules } from '#advice/persistent-fixes.ts'
import type { Finding } from '#findings.ts'
import { allowForChange, type DirectorView, isWithoutModule } from '../../director-view.ts'
import { directorDefaults } from '../../options.ts'
import { judgeLeftoverVips } from '../../roles/judge/vips.ts'
import { heldVipsOf } from '../../roles/vip-locations.ts'
import { report } from '../rules.ts'

/** Reports whether keepalived runs, and processes of it that are suspended, missing or were restarted. */
export function judgeProcesses(view: DirectorView): Finding[] {
  const { facts, keepalived } = view
  if (facts.needsNoKeepalived) return []
  if (!facts.keepalived.ok) {
    const { text, hint: actions, kind } = facts.keepalived
    const problem = `cannot tell whether keepalived is running: ${text}`
    return [report('keepalived-unknown', problem, { values: { failure: kind }, actions })]
  }
  if (keepalived === undefined)
    return [...judgeLeftoverVips(view), reportAbsence(view, facts.keepalived.value)]
  const problems = [judgeSuspended, judgeMissing, judgeRestarted].flatMap(judge => judge(view, keepalived))
  return problems.length > 0 ? problems : [describeRunning(view, keepalived)]
}

/**
 * Reports that keepalived does not run. The search may have found a stale pid file (`leftBehind`), a keepalived with another
 * configuration file (`apart`), or one in another network namespace (`elsewhere`).
 */
function reportAbsence(view: DirectorView, reading: KeepalivedSearchResult): Finding {
  const { leftBehind, apart, elsewhere: [other] = [] } = reading
  const file = view.options['pid-file']
  const mayMeanContainer = apart?.contained === true && view.facts.manager === undefined
  const useContainer = `If you mean the container with process ${apart?.parent.pid}, use the file that it mounts as --config`
  // Another keepalived runs, so the sentence must name this one.
  const which = apart === undefined ? '' : ` with ${view.facts.config}`
  const according = file === undefined ? which : `, according to ${file}`
  const { how, ...values } = describeEnding(view, leftBehind?.pid)
  const details = leftBehind === undefined ? [] : [`${leftBehind.file} contains process id ${leftBehind.pid}`]
  const place = apart?.contained ? ', in a container' : ''
  if (apart !== undefined) details.push(`process ${apart.parent.pid} is another keepalived${place}`)
  return report('keepalived-not-running', `keepalived is not running${according}${how}`, {
    values: { ...values, pidFile: file },
    observed: { keepalivedRuns: false },
    actions: mayMeanContainer ? [runCommand(daemon.start), fix(useContainer)] : hintToStart(view, other),
    details,
  })
}

/**
 * Returns the hint for starting keepalived. Without the module, or with a broken configuration, it would end again.
 * @param other a keepalived in another network namespace, for example in a container
 */
function hintToStart(view: DirectorView, other: number | undefined): Action[] {
  if (isWithoutModule(view)) return [keepModules(runCommand(['modprobe ip_vs', daemon.start]), ['ip_vs'])]
  if (hasLogError(view, 'gave-up'))
    return [inspect('Find the error', daemon.lint), runAfter('Fix it, then', daemon.start)]
  const start = runCommand(daemon.start)
  if (other === undefined && mayNotUseKeepalived(view))
    return [start, fix('If another program fills the IPVS table of this director, use --no-keepalived')]
  if (other === undefined) return [start, inspect('Find out why it ended', daemon.log('-n 50'))]
  const enter = `nsenter -t ${other} -n check_lvs_director`
  return [start, inspect(`If you mean process ${other} in another network namespace`, enter)]
}

/** True if the director may not use keepalived: the IPVS table has virtual servers, although keepalived.conf does not exist. */
function mayNotUseKeepalived({ facts: { expected, ipvs } }: DirectorView): boolean {
  return !expected.ok && expected.kind === 'missing' && ipvs?.ok === true && ipvs.value.services > 0
}

/** True if the log has an error with this id, either within --since (`troubles`) or as a fault that lasts. */
function hasLogError({ log }: DirectorView, errorId: string): boolean {
  return [...(log?.troubles ?? []), ...(log?.lasting ?? [])].some(({ id }) => id === errorId)
}

/**
 * Describes how keepalived has ended. `how` is the end of the sentence.
 * @param stale the process id in a pid file that keepalived has left behind
 */
function describeEnding(view: DirectorView, stale: number | undefined): Values & { readonly how: string } {
  const { facts, log } = view
  if (stale !== undefined)
    return { ending: 'unclean', how: `: it did not shut down cleanly (stale pid file, process ${stale})` }
  if (hasLogError(view, 'gave-up'))
    return { ending: 'unknown', how: ': it ended after an error, according to the log' }
  const last = log?.reloads.at(-1)
  if (hasLogError(view, 'ipvs-missing') || last?.kind !== 'stop' || last.time === undefined)
    return { ending: 'unknown', how: '' }
  const seconds = (facts.now - last.time) / 1000
  const how = `: it was stopped ${describeAge(seconds)} ago, according to the log`
  return { ending: 'stopped', seconds: Math.round(seconds), how }
}

const names = { vrrp: 'VRRP', checkers: 'checkers', bfd: 'BFD', child: 'child', parent: 'parent' }

const withoutChecks = 'health checks do not run, so failed real servers stay in the IPVS table'

/** Reports processes that exist but do nothing, for example after kill -STOP. */
function judgeSuspended({ instances }: DirectorView, { parent, children }: Keepalived): Finding[] {
  const holdsVips = instances.some(({ locations }) => heldVipsOf(locations).length > 0)
  const effects = {
    vrrp: holdsVips
      ? 'it keeps its VIPs but sends no adverts, so the other director takes them too'
      : 'it will not take over the VIPs when the MASTER fails',
    checkers: withoutChecks,
    bfd: 'BFD does not monitor its neighbours',
    child: 'a part of keepalived does not work',
    parent: 'it neither restarts its other processes nor reloads',
  }
  const processes = [...children, { ...parent, role: 'parent' as const }]
  return processes.filter(isStopped).map(({ pid, role }) => {
    const process = role ?? 'child'
    const text = `the ${names[process]} process ${pid} of keepalived is suspended: ${effects[process]}`
    return report('keepalived-stopped', text, {
      clients: process === 'vrrp' && holdsVips ? 'unknown' : undefined,
      values: { process, pid },
      actions: [fix('Resume it', `kill -CONT ${pid}`)],
    })
  })
}

/** Reports missing processes that the configuration needs. */
function judgeMissing(view: DirectorView, { children, arguments: given }: Keepalived): Finding[] {
  const { expected } = view
  const needed: ('vrrp' | 'checkers')[] = []
  if ((expected?.instances.length ?? 0) > 0 && given.only !== 'checkers') needed.push('vrrp')
  if ((expected?.virtualServers ?? 0) > 0 && given.only !== 'vrrp') needed.push('checkers')
  const missing = needed.filter(role => children.every(child => child.role !== role))
  // A process without a pid file may be any of them.
  const nameless = children.filter(({ role }) => role === undefined).length
  if (missing.length <= nameless) return []
  const actions = [runCommand(daemon.restart), inspect('Find out why the process ended', daemon.log('-n 50'))]
  const reportOne = (text: Phrase, values: Values) =>
    report('child-missing', ...allowForChange(view, text, { values, actions }))
  if (nameless > 0) {
    const list = joinWords(needed.map(role => names[role]))
    const text = `keepalived has ${countChildren(children)}, expected ${needed.length} (${list})`
    return [reportOne(text, { children: children.length, expected: needed.length })]
  }
  const effects = { vrrp: say`${thisHost} neither takes nor releases VIPs`, checkers: withoutChecks }
  return missing.map(role =>
    reportOne(say`the ${names[role]} process of keepalived is missing: ${effects[role]}`, { process: role }),
  )
}

/** Seconds from the end of a child to its next start; the log is exact to a second. */
const respawnSeconds = 3
/** Seconds until all children run after a start or a reload. */
const startUpSeconds = 10

/** Reports restarted child processes. One that is much younger than its parent was restarted, unless a reload has started it. */
function judgeRestarted({ facts, options, log }: DirectorView, { parent, children }: Keepalived): Finding[] {
  if (!facts.uptime.ok) return []
  const uptime = facts.uptime.value
  const died = log?.troubles.find(({ id }) => id === 'child-died')
  return children.flatMap(child => {
    const age = uptime - child.started
    const born = facts.now / 1000 - age
    const isNear = (time: number | undefined, seconds: number) =>
      time !== undefined && Math.abs(time / 1000 - born) < seconds
    const secondsAfterParent = child.started - parent.started
    // Soon after the start of keepalived, only the log distinguishes a restart from the first start.
    if (
      secondsAfterParent < 1 ||
      (secondsAfterParent < startUpSeconds && !isNear(died?.time, respawnSeconds))
    )
      return []
    if (age > (options.since ?? directorDefaults.since)) return []
    if (died === undefined && log?.reloads.some(({ time }) => isNear(time, startUpSeconds)) === true)
      return []
    const name = child.role === undefined ? 'a child' : `its ${names[child.role]}`
    const reason = died === undefined ? '' : say`: ${died.text}`
    const text = say`keepalived restarted ${name} process ${describeAge(age)} ago${reason}`
    const running = `keepalived has been running for ${describeAge(uptime - parent.started)}`
    return report('child-respawning', text, {
      values: { process: child.role ?? 'child', seconds: Math.round(age), logged: died?.logged?.join(', ') },
      actions: died?.hint ?? [
        inspect('Find out why it ended', [daemon.log('-n 50'), 'coredumpctl list keepalived']),
      ],
      details: [`its process id is ${child.pid}`, running],
    })
  })
}

function countChildren(children: Keepalived['children']): string {
  return count(children.length, 'child process', 'child processes')
}

function describeRunning({ age }: DirectorView, keepalived: Keepalived): Finding {
  const { parent, children, from, others, network, contained } = keepalived
  const since = age === undefined ? '' : `, running for ${describeAge(age)}`
  const details = [`the parent process of keepalived is ${parent.pid}${since} (found in ${from})`]
  for (const { role, pid } of children)
    details.push(`${role === undefined ? 'a child' : `the ${names[role]}`} process is ${pid}`)
  if (network === 'other') details.push('keepalived is in another network namespace than this check')
  if (contained) details.push('keepalived is in a container')
  if (others.length > 0)
    details.push(
      `other parent processes of keepalived: ${others.join(', ')}. To check one of them, use --pid-file FILE`,
    )
  const text = `keepalived is running${children.length === 0 ? '' : ` with ${countChildren(children)}`}`
  return state('OK', text, { details })
}
