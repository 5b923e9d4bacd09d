import { type Action, fix, look } from '../../../core/action.ts'
import { describeAge } from '../../../core/days.ts'
import { quoteWord } from '../../../core/shell-word.ts'
import { joinWords, plural } from '../../../core/text.ts'
import type { Refusal } from '../../../parsers/log/tracking.ts'
import type { Reason } from '../../diagnose/stay/reason.ts'
import type { Blocked } from '../../diagnose/stay/standbys.ts'
import type { Stay } from '../../diagnose/stay/stay.ts'
import type { TrackerState } from '../../wire/answer.ts'
import { makeStep, type NextStep } from './steps.ts'

/** A script with a longer interval may not have run since the failure. */
const promptSeconds = 5

const refusals: Readonly<
  Record<Refusal, { readonly why: string; readonly fix: (program: string) => Action }>
> = {
  missing: { why: 'is missing', fix: program => fix(`Install ${program}, and reload keepalived`) },
  'not executable': {
    why: 'is not executable',
    fix: program => fix(`Make ${program} executable, and reload keepalived`),
  },
  unsafe: {
    why: 'has unsafe permissions',
    fix: program => fix(`Let only root change ${program} and its folders, and reload keepalived`),
  },
  'no user': {
    why: 'has a user that does not exist',
    fix: program => fix(`Add the user of ${program}, and reload keepalived`),
  },
  'cannot start': {
    why: 'cannot start',
    fix: program => look(`Check that ${program} and the program in its first line exist`),
  },
}

/** keepalived logs the same line if it may not search for a program, and if it may not run it. */
const failedSearch: (typeof refusals)[Refusal] = {
  why: 'needs a full path or is not executable',
  fix: program => fix(`Write the full path of ${program}, and reload keepalived`),
}

function explainRefusal(program = '', refusal: Refusal = 'cannot start'): { why: string; fix: Action } {
  const { why, fix } =
    refusal === 'not executable' && !program.includes('/') ? failedSearch : refusals[refusal]
  return { why: `${program} ${why}`, fix: fix(program) }
}

/** The sentences that follow that of the cause, each after a full stop. */
export function describeStay(stay: Stay | undefined): string {
  if (stay === undefined) return ''
  const { holder, reason } = stay
  return [
    describeNotify(stay),
    reason && `The VIP stays on ${holder}, because ${describeReason(reason, stay)}`,
  ]
    .map(each => (each === undefined ? '' : `. ${each}`))
    .join('')
}

/** keepalived neither waits for a notify script nor logs its exit code. */
function describeNotify({ holder, notify }: Stay): string | undefined {
  if (notify === undefined) return undefined
  const { keyword, program, seconds = 0, starts, refusal, task } = notify
  const result = task === 'service' ? ', but the service does not run' : ''
  const script = starts === undefined ? `${keyword} ${program}${result}` : `${keyword} to start ${starts}`
  return refusal === undefined
    ? `${holder} became MASTER ${describeAge(seconds)} ago and ran ${script}`
    : `keepalived on ${holder} did not run ${keyword}: ${explainRefusal(program, refusal).why}`
}

function describeReason(reason: Reason, { holder, instance }: Stay): string {
  switch (reason.kind) {
    case 'untracked':
      return 'keepalived does not track the service'
    case 'track-unknown':
      return `keepalived does not track the service: ${instance} names a tracker that is not defined above it`
    case 'script-unused':
      return `keepalived does not track the service: no track_script names the script ${reason.script}`
    case 'hangs':
      return `${nameTrackers([reason.trackers[0]])} hangs, but has not yet counted as failed`
    case 'no-sync-group':
      return `${instance} is not in a sync group with ${reason.other}, which is on ${reason.director}`
    case 'ignored': {
      const [first] = reason.trackers
      const where = first.ignoredFor === 'sync group' ? 'in a sync group' : 'with priority 255'
      return `keepalived ignores ${nameTrackers([first])}: a weight has no effect ${where}`
    }
    case 'not-run': {
      const [first] = reason.trackers
      return `keepalived does not run ${nameTrackers([first])}: ${explainRefusal(first.program, first.refusal).why}`
    }
    case 'not-yet': {
      const [first] = reason.trackers
      const { fall = 1, interval = 1 } = first
      return `${nameTrackers([first])} has not yet failed ${fall} times (fall), which takes ${describeAge(fall * interval)}`
    }
    case 'succeeds':
    case 'no-failure':
      return describeBlind(reason.trackers, reason.kind === 'succeeds')
    case 'standby-unable':
      if (reason.role === 'stopped') return `keepalived is not running on ${reason.standby}`
      return `${reason.standby} is ${reason.role === 'down' ? 'down' : 'in FAULT state'}`
    case 'standby-fails-too':
      return `${nameTrackers(reason.trackers)} ${plural(reason.trackers.length, 'fails', 'fail')} on ${reason.standby} too`
    case 'preempt-delay':
      return `${reason.standby} waits ${describeAge(reason.seconds)} before it takes over (preempt_delay)`
    case 'nopreempt':
      return `${reason.standby} has nopreempt, which ignores the weight of ${listNames(reason.trackers)}`
    case 'group-member':
      return `${reason.instance} is in the same sync group, but does not track ${listNames(reason.trackers)}`
    case 'weight': {
      const { trackers, master, backup, standby } = reason
      const subject =
        trackers.length === 1
          ? `the weight ${trackers[0].weight} of ${trackers[0].name} is`
          : `the weights of ${listNames(trackers)} are`
      return `${subject} too small: priority ${master} on ${holder} ${reason.isForeseen ? 'would not be' : 'is not'} below ${backup} on ${standby}`
    }
  }
}

/** @param isLogged otherwise only the role shows that they have not failed */
function describeBlind(trackers: readonly TrackerState[], isLogged: boolean): string {
  const verb = (one: string, several: string) =>
    `${nameTrackers(trackers)} ${plural(trackers.length, one, several)}`
  const areScripts = trackers.every(({ kind }) => kind === 'script')
  const text =
    isLogged && areScripts
      ? verb('still succeeds', 'still succeed')
      : `${verb('has', 'have')} reported no failure`
  const slow = findSlow(trackers)
  return slow === undefined
    ? text
    : `${text} (keepalived runs ${trackers.length === 1 ? 'it' : slow.name} every ${describeAge(slow.interval ?? 0)})`
}

function findSlow(trackers: readonly TrackerState[]): TrackerState | undefined {
  return trackers.find(({ interval = 0 }) => interval > promptSeconds)
}

function listNames(trackers: readonly TrackerState[]): string {
  return joinWords(
    trackers.map(({ name }) => name),
    3,
  )
}

/** `the tracked script chk_haproxy` */
function nameTrackers(trackers: readonly TrackerState[]): string {
  const noun = trackers.length === 1 ? `tracked ${trackers[0]?.kind}` : 'trackers'
  return `the ${noun} ${listNames(trackers)}`
}

/** These steps come after those that bring the service back. */
export function adviseStay(stay: Stay | undefined): NextStep[] {
  if (stay === undefined) return []
  const { holder, notify, reason } = stay
  const forNotify =
    notify &&
    (notify.refusal === undefined
      ? look(
          `Find out whether ${notify.starts === undefined ? notify.program : `the start of ${notify.starts}`} has failed, because keepalived does not log the exit code`,
          notify.starts === undefined ? undefined : `journalctl -n 30 -u ${quoteWord(notify.starts)}`,
        )
      : explainRefusal(notify.program, notify.refusal).fix)
  return [
    ...toStep(`also on ${holder}`, forNotify),
    ...toStep('for the next failover', reason && adviseReason(reason, stay)),
  ]
}

function toStep(label: string, action: Action | undefined): NextStep[] {
  return action === undefined ? [] : [makeStep(label, action, true)]
}

/** The advice for these reasons is to test the service. */
const withoutTest: readonly Reason['kind'][] = ['untracked', 'script-unused', 'succeeds', 'no-failure']

function adviseReason(reason: Reason, { holder, instance, caveat }: Stay): Action | undefined {
  if (caveat !== undefined && withoutTest.includes(reason.kind))
    return caveat === 'started by notify'
      ? fix('Track a vrrp_script that tests the service only on the MASTER. On a standby, it must succeed')
      : undefined
  switch (reason.kind) {
    case 'untracked':
      return fix(
        `Test the service in a vrrp_script, and add that to track_script of ${instance} on all directors`,
      )
    case 'track-unknown':
      return fix(`Correct the name of the tracker, or move its block above vrrp_instance ${instance}`)
    case 'script-unused':
      return fix(
        `If ${reason.script} tests the service, add it to track_script of ${instance} on all directors`,
      )
    case 'hangs':
      return fix(`Lower timeout and fall of ${reason.trackers[0].name}`)
    case 'no-sync-group':
      return fix(
        `If ${instance} and ${reason.other} belong together, put them and their trackers into one vrrp_sync_group`,
      )
    case 'ignored': {
      const [{ name, ignoredFor }] = reason.trackers
      return fix(
        ignoredFor === 'sync group'
          ? `Move ${name} to the vrrp_sync_group, or use weight 0 for it, on all directors`
          : `Use a priority below 255 on ${holder}, or weight 0 for ${name}`,
      )
    }
    case 'not-run': {
      const [{ program, refusal }] = reason.trackers
      return explainRefusal(program, refusal).fix
    }
    case 'not-yet':
      return fix(`If that is too slow, lower fall or interval of ${reason.trackers[0].name}`)
    case 'succeeds':
    case 'no-failure': {
      const slow = findSlow(reason.trackers)
      if (slow !== undefined)
        return fix(`Let ${slow.name} send a request to the service, and lower its interval`)
      const script = reason.trackers.find(({ kind }) => kind === 'script')
      return fix(
        script === undefined
          ? 'Also track a vrrp_script that sends a request to the service'
          : `Let ${script.name} send a request to the service, and fail if that fails`,
      )
    }
    case 'standby-unable':
    case 'standby-fails-too':
      // The standby has a finding of its own.
      return undefined
    case 'preempt-delay':
      return fix(
        `If that is too slow, lower preempt_delay on ${reason.standby}, or track the service with weight 0`,
      )
    default:
      return adviseBlocked(reason)
  }
}

function adviseBlocked({ kind, trackers, neededWeight }: Blocked): Action {
  return fix(
    kind === 'group-member'
      ? `Track ${listNames(trackers)} in the vrrp_sync_group on all directors`
      : `Use weight ${neededWeight} for ${trackers[0].name} on all directors`,
  )
}
