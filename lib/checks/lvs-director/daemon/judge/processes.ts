import { describeAge } from '../../../../core/days.ts'
import { type Finding, reportUnknown, state } from '../../../../core/finding.ts'
import { count, joinWords } from '../../../../core/text.ts'
import { isStopped } from '../../../../parsers/host/processes.ts'
import type { ChildRole, KeepalivedChild } from '../../../../probe/host/keepalived.ts'
import { type DirectorView, isWithoutModule, soften } from '../../director-view.ts'
import { usual } from '../../options.ts'
import { judgeLeftVips } from '../../roles/judge/vips.ts'
import { holdingsOf } from '../../roles/vip-locations.ts'
import { readLog, restartKeepalived } from '../../words.ts'

export function judgeProcesses(view: DirectorView): Finding[] {
  const { facts, keepalived } = view
  if (!facts.keepalived.ok) {
    return [
      reportUnknown('keepalived-unknown', facts.keepalived, 'cannot tell whether keepalived is running'),
    ]
  }
  if (keepalived === undefined) return [...judgeLeftVips(view), reportAbsence(view)]
  const problems = [...judgeSuspended(view), ...judgeMissing(view), ...judgeRestarted(view)]
  if (problems.length > 0) return problems
  return [state('OK', `keepalived is running${describeChildren(view)}`, { details: describeFound(view) })]
}

function reportAbsence(view: DirectorView): Finding {
  const { facts, options } = view
  const { leftBehind, elsewhere = [] } = facts.keepalived.ok ? facts.keepalived.value : {}
  const file = options['pid-file']
  const according = file === undefined ? '' : `, according to ${file}`
  const how =
    leftBehind === undefined
      ? describeStop(view)
      : `: it did not shut down cleanly (stale pid file, process ${leftBehind.pid})`
  return state('CRITICAL', `keepalived is not running${according}${how}`, {
    rule: 'keepalived-not-running',
    hint: hintToStart(view, elsewhere[0]),
    details: leftBehind === undefined ? [] : [`${leftBehind.file} contains process id ${leftBehind.pid}`],
  })
}

/**
 * Without the module, or with a broken configuration, keepalived would end again.
 * @param other a keepalived in another network namespace, for example in a container
 */
function hintToStart(view: DirectorView, other: number | undefined): string {
  if (isWithoutModule(view)) return 'Run: modprobe ip_vs; systemctl start keepalived'
  if (hasTrouble(view, 'gave-up'))
    return 'Find the error: check_keepalived_config. Fix it, then run: systemctl start keepalived'
  const start = 'Run: systemctl start keepalived'
  if (other === undefined) return `${start}. Find out why it ended: ${readLog}`
  return `${start}. If you mean process ${other} in another network namespace: nsenter -t ${other} -n check_lvs_director`
}

function hasTrouble({ log }: DirectorView, expected: string): boolean {
  return log?.troubles.some(({ id }) => id === expected) === true
}

/** How keepalived ended, according to the log. */
function describeStop(view: DirectorView): string {
  const { facts, log } = view
  if (hasTrouble(view, 'gave-up')) return ': it ended after an error, according to the log'
  if (hasTrouble(view, 'ipvs-missing')) return ''
  const last = log?.reloads.at(-1)
  if (last?.kind !== 'stop' || last.time === undefined) return ''
  return `: it was stopped ${describeAge((facts.now - last.time) / 1000)} ago, according to the log`
}

const names: Readonly<Record<ChildRole, string>> = { vrrp: 'VRRP', checkers: 'checkers', bfd: 'BFD' }

function nameChild({ role, pid }: KeepalivedChild): string {
  return `the ${role === undefined ? 'child' : names[role]} process ${pid} of keepalived`
}

const withoutChecks = 'health checks do not run, so failed real servers stay in the IPVS table'
const withoutBfd = 'BFD does not monitor its neighbours'

/** Processes that exist but do nothing, for example after kill -STOP. */
function judgeSuspended({ keepalived, instances }: DirectorView): Finding[] {
  if (keepalived === undefined) return []
  const { parent, children } = keepalived
  const holdsVips = instances.some(({ places }) => holdingsOf(places).length > 0)
  const withoutParent = 'it neither restarts its other processes nor reloads'
  const effects: Readonly<Record<ChildRole, string>> = {
    vrrp: holdsVips
      ? 'it keeps its VIPs but sends no adverts, so the other director takes them too'
      : 'it will not take over the VIPs when the MASTER fails',
    checkers: withoutChecks,
    bfd: withoutBfd,
  }
  const report = (pid: number, name: string, effect: string) =>
    state('CRITICAL', `${name} is suspended: ${effect}`, {
      rule: 'keepalived-stopped',
      hint: `Resume it: kill -CONT ${pid}`,
    })
  return [
    ...children
      .filter(isStopped)
      .map(child =>
        report(
          child.pid,
          nameChild(child),
          child.role ? effects[child.role] : 'a part of keepalived does not work',
        ),
      ),
    ...(isStopped(parent)
      ? [report(parent.pid, `the parent process ${parent.pid} of keepalived`, withoutParent)]
      : []),
  ]
}

/** Processes that the configuration needs. */
function judgeMissing(view: DirectorView): Finding[] {
  const { keepalived, expected } = view
  if (keepalived === undefined) return []
  const { children, arguments: given } = keepalived
  const needed: ChildRole[] = []
  if ((expected?.instances.length ?? 0) > 0 && given.only !== 'checkers') needed.push('vrrp')
  if ((expected?.virtualServers ?? 0) > 0 && given.only !== 'vrrp') needed.push('checkers')
  const missing = needed.filter(role => children.every(child => child.role !== role))
  // A process without a pid file may be any of them.
  const nameless = children.filter(({ role }) => role === undefined).length
  if (missing.length <= nameless) return []
  const report = (text: string) =>
    soften(
      view,
      state('CRITICAL', text, {
        rule: 'child-missing',
        hint: `Run: ${restartKeepalived}. Find out why the process ended: ${readLog}`,
      }),
    )
  if (nameless > 0) {
    const list = joinWords(needed.map(role => names[role]))
    return [
      report(
        `keepalived has ${count(children.length, 'child process', 'child processes')}, expected ${needed.length} (${list})`,
      ),
    ]
  }
  const effects = {
    vrrp: 'this host neither takes nor releases VIPs',
    checkers: withoutChecks,
    bfd: withoutBfd,
  }
  return missing.map(role => report(`the ${names[role]} process of keepalived is missing: ${effects[role]}`))
}

/** Seconds from the end of a child to its next start; the log is exact to a second. */
const respawn = 3
/** Seconds until all children run after a start or a reload. */
const startUp = 10

/** A process that is much younger than its parent was restarted, unless a reload has started it. */
function judgeRestarted({ keepalived, facts, options, log }: DirectorView): Finding[] {
  if (keepalived === undefined || !facts.uptime.ok) return []
  const uptime = facts.uptime.value
  const { parent, children } = keepalived
  const died = log?.troubles.find(({ id }) => id === 'child-died')
  return children.flatMap(child => {
    const age = uptime - child.started
    const born = facts.now / 1000 - age
    const isNear = (time: number | undefined, seconds: number) =>
      time !== undefined && Math.abs(time / 1000 - born) < seconds
    const later = child.started - parent.started
    // Soon after the start of keepalived, only the log tells a restart from the first start.
    if (later < 1 || (later < startUp && !isNear(died?.time, respawn))) return []
    if (age > (options.since ?? usual.since)) return []
    if (died === undefined && log?.reloads.some(({ time }) => isNear(time, startUp)) === true) return []
    const name = child.role === undefined ? 'a child' : `its ${names[child.role]}`
    const reason = died === undefined ? '' : `: ${died.text}`
    return [
      state('WARNING', `keepalived restarted ${name} process ${describeAge(age)} ago${reason}`, {
        rule: 'child-respawning',
        hint: died?.hint ?? `Find out why it ended: ${readLog}; coredumpctl list keepalived`,
        details: [
          `its process id is ${child.pid}`,
          `keepalived has been running for ${describeAge(uptime - parent.started)}`,
        ],
      }),
    ]
  })
}

function describeChildren({ keepalived }: DirectorView): string {
  const number = keepalived?.children.length ?? 0
  return number === 0 ? '' : ` with ${count(number, 'child process', 'child processes')}`
}

function describeFound({ keepalived, age }: DirectorView): string[] {
  if (keepalived === undefined) return []
  const { parent, children, from, others, network, contained } = keepalived
  const since = age === undefined ? '' : `, running for ${describeAge(age)}`
  return [
    `the parent process of keepalived is ${parent.pid}${since} (found in ${from})`,
    ...children.map(
      ({ role, pid }) => `${role === undefined ? 'a child' : `the ${names[role]}`} process is ${pid}`,
    ),
    ...(network === 'other' ? ['keepalived is in another network namespace than this check'] : []),
    ...(contained ? ['keepalived is in a container'] : []),
    ...(others.length === 0
      ? []
      : [
          `other parent processes of keepalived: ${others.join(', ')}. To check one of them, use --pid-file FILE`,
        ]),
  ]
}
