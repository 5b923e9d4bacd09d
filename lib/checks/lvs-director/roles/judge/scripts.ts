import { addressesOf } from '@lvs/host/addresses'
import { describeAge, groupAlike } from '@lvs/host/data'
import { fix, type Hint, inspect, runCommand } from '@lvs/host/findings'
import type { LogError } from '@lvs/host/log'
import { state } from '@lvs/plugin'
import { formatPhrase, joinWords, say, withVerb } from '@lvs/plugin/text'
import { describeLeaderHint } from '#advice/database.ts'
import { commandToStart } from '#advice/persistent-fixes.ts'
import type { FailingTracker, ObservedFacts } from '#core/observed.ts'
import type { Finding } from '#findings.ts'
import { aboutInstances, type DirectorView, type InstanceView, namesOf } from '../../director-view.ts'
import { nameAddresses } from '../../sentences.ts'
import type { StoppedProgram } from '../facts.ts'
import { report } from '../rules.ts'
import { heldVipsOf } from '../vip-locations.ts'
import { describeFaultAge, describeFaults, isInFault } from './faults.ts'
import { listVipsAnsweredBy } from './other-masters.ts'

/**
 * Reports tracked scripts that fail.
 * The FAULT state and the missing VIPs of their instances have the same cause, so they are part of the same finding.
 * Scripts of the same instances mostly test the same service, and share a finding too.
 */
export function judgeScripts(view: DirectorView): Finding[] {
  const { log, absent, expected, instances } = view
  const failed = log?.lasting?.filter(({ id }) => id === 'script-failed') ?? []
  if (absent) return []
  const keyOf = (script: LogError) =>
    `${isOfLeader(script, instances)} ${namesOf(usersOf(script, instances))}`
  return groupAlike(failed, keyOf).flatMap(scripts => {
    const users = usersOf(scripts[0], instances)
    // After a reload, the log also mentions scripts that no instance tracks any more.
    return users.length === 0 && expected !== undefined ? [] : [judgeFailed(view, scripts, users)]
  })
}

/** Returns a line for -v if the log does not show whether the tracked scripts succeed. */
export function describeScripts({ log, started, instances }: DirectorView): string[] {
  const tracked = new Set(instances.flatMap(({ expected }) => expected.scripts ?? []))
  const logged = log?.tracking?.scripts.flatMap(({ name, fails }) => (fails === undefined ? [] : name))
  const names = [...tracked.difference(new Set(logged))]
  if (names.length === 0 || log === undefined || log.hasStart || started === undefined) return []
  // The log is exact to a second.
  if ((log.completeSince ?? Infinity) <= started + 2_000) return []
  return [
    `the log begins after the start of keepalived: it may lack an earlier failure of ${joinWords(names)}`,
  ]
}

/** True for a script of --leader-script that fails on purpose, because this host is not the leader of its database. */
function isOfLeader(script: LogError, instances: readonly InstanceView[]): boolean {
  return instances.some(({ leaderScripts }) => leaderScripts.includes(script))
}

function usersOf(script: LogError, instances: readonly InstanceView[]): readonly InstanceView[] {
  return instances.filter(({ failedScripts }) => failedScripts.includes(script))
}

/** Seconds that another director may need to take over: with weight, it first waits for three adverts, and a little longer. */
function timeToTakeOver(users: readonly InstanceView[]): number {
  return 5 + 4 * Math.max(0, ...users.map(({ expected }) => expected.advertInterval ?? 1))
}

/** True if both the VIPs and the log show a MASTER. An instance in FAULT state that still has its VIPs is another problem. */
function isMaster({ role, lastRole }: InstanceView): boolean {
  return role === 'MASTER' && (lastRole === undefined || lastRole.role === 'MASTER')
}

function adviseStart({ program, hasUnit, unstarted }: StoppedProgram): Hint {
  if (!hasUnit) return [fix(`Start ${program}, or correct its name in the vrrp_script`)]
  return [
    runCommand(commandToStart(program, unstarted)),
    inspect('Find out why it ended', `journalctl -u ${program} -n 50`),
  ]
}

/**
 * Makes the one finding for failed scripts that the same instances (`users`) track. It is `no-takeover` if no other director has
 * taken the VIPs in time, OK for scripts of --leader-script, and otherwise `script-failed`.
 */
function judgeFailed(
  view: DirectorView,
  scripts: readonly LogError[],
  users: readonly InstanceView[],
): Finding {
  const { now } = view.facts
  const names = scripts.flatMap(({ subject }) => subject ?? [])
  const seconds = Math.min(...scripts.map(({ since = now }) => (now - since) / 1000))
  const inFault = users.filter(isInFault)
  const effect = inFault.length === 0 ? '' : `${describeFaults(inFault)}: `
  const [only, ...others] = scripts
  const why =
    only !== undefined && others.length === 0 ? only.text : `the tracked scripts ${joinWords(names)} fail`
  const stopped = view.facts.stopped?.find(({ script }) => names.includes(script))
  const text = say`${effect}${stopped === undefined ? '' : `${stopped.program} is not running, so `}${why}`
  const details = scripts.map(
    script => `${formatPhrase(script.text)}, for ${describeAge((now - (script.since ?? now)) / 1000)}`,
  )
  const about = { ...aboutInstances(users), trackers: names }
  const logged = only?.logged?.join(', ')
  const values = {
    seconds: Math.round(seconds),
    isFault: inFault.length > 0,
    logged,
    program: stopped?.program,
  }
  const failing = scripts.flatMap(({ subject: name, logged = [] }): FailingTracker | [] => {
    const hasTimedOut: boolean = logged.some(line => line.includes('timed'))
    return name === undefined ? [] : { kind: 'script', name, instances: namesOf(users), hasTimedOut }
  })
  const observed: ObservedFacts = { failing }
  const hint = stopped === undefined ? only?.hint : adviseStart(stopped)
  const facts = { about, values, observed, actions: hint, details }
  const held = users.flatMap(user => (isMaster(user) ? heldVipsOf(user.locations) : []))
  const connected = users.filter(({ downInterfaces }) => downInterfaces.length === 0)
  const silent = listVipsAnsweredBy('nobody', view, connected)
  const answered = listVipsAnsweredBy('another host', view, connected)
  const isTakeoverDue = seconds >= timeToTakeOver(users)
  if (isTakeoverDue && silent.length > 0) {
    const silence = withVerb(silent, 'does not answer', 'do not answer')
    return report('no-takeover', say`${text}, and ${silence}${describeFaultAge(users)}`, {
      ...facts,
      about: { ...about, vips: silent },
      values: { ...values, holder: 'nobody' },
    })
  }
  if (isTakeoverDue && held.length > 0) {
    // Only the script knows whether the service that it checks still works.
    return report('no-takeover', say`${text}, but no other director has taken over ${nameAddresses(held)}`, {
      ...facts,
      about: { ...about, vips: addressesOf(held) },
      clients: 'unknown',
      values: { ...values, holder: 'this host' },
    })
  }
  if (scripts.every(script => isOfLeader(script, users))) {
    const standby = `this host is not the leader: ${withVerb(names, 'fails', 'fail')}, as on each standby`
    return state('OK', standby, { details, observed })
  }
  const mayBeLeaderScript =
    names.length === 1 && stopped === undefined && held.length === 0 && silent.length === 0
  const declare =
    mayBeLeaderScript && !view.options['leader-script'].includes(`${names}`)
      ? [fix(describeLeaderHint(`${names}`))]
      : []
  const actions = [...(hint ?? []), ...declare].slice(0, 2)
  if (answered.length === 0) return report('script-failed', text, { ...facts, actions })
  return report('script-failed', say`${text}, but another host answers for ${joinWords(answered)}`, {
    ...facts,
    actions,
    values: { ...values, holder: 'another host' },
  })
}
