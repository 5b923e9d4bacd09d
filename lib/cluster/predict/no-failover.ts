/** Explains why a VIP stays, or would stay, on a director where its service fails: a sentence and advice for each reason. */

import { type ExpectedFailover, explainObstacle, nameTrackers } from '@lvs/checks/rules'
import { describeAge } from '@lvs/host/data'
import { type Action, fix, inspect } from '@lvs/host/findings'
import type { ScriptRefusal } from '@lvs/host/log'
import type { AdvertRefusalReason, FailoverObstacle } from '@lvs/host/simulation'
import { formatPhrase, plural } from '@lvs/plugin/text'
import type { TrackerState } from '#wire/answer.ts'
import { findCauseOn } from './sentences.ts'

export type Trackers = readonly [TrackerState, ...TrackerState[]]

/**
 * A reason why keepalived does not notice a failure, so that no election begins. `not-yet`: fewer than `fall` runs have failed.
 * `succeeds`: the log shows that the trackers succeed. `no-failure`: only the role shows that they have not failed.
 */
export type UnnoticedReason =
  | { readonly kind: 'untracked' | 'track-unknown' }
  | { readonly kind: 'script-unused'; readonly script: string }
  | { readonly kind: 'no-sync-group'; readonly other: string; readonly director: string }
  | {
      readonly kind: 'not-run' | 'not-yet' | 'hangs' | 'finds-itself' | 'succeeds' | 'no-failure'
      readonly trackers: Trackers
    }

type Explained = readonly [because: string, action: Action]

/** Returns the reason as a sentence, and the advice. `subject` names the instance, its VIPs and the failed trackers. */
export function explainStay(
  reason: UnnoticedReason | FailoverObstacle,
  subject: ExpectedFailover,
): Explained {
  const { instance } = subject
  const untracked = 'keepalived does not track the service'
  const track = `to track_script of ${instance} on all directors`
  switch (reason.kind) {
    case 'untracked':
      return [untracked, fix(`Test the service in a vrrp_script, and add that ${track}`)]
    case 'track-unknown':
      return [
        `${untracked}: ${instance} names a tracker that is not defined above it`,
        fix(`Correct the name of the tracker, or move its block above vrrp_instance ${instance}`),
      ]
    case 'script-unused':
      return [
        `${untracked}: no track_script names the script ${reason.script}`,
        fix(`If ${reason.script} tests the service, add it ${track}`),
      ]
    case 'no-sync-group':
      return [
        `${instance} is not in a sync group with ${reason.other}, which is on ${reason.director}`,
        fix(
          `If ${instance} and ${reason.other} belong together, put them and their trackers into one vrrp_sync_group`,
        ),
      ]
    case 'not-run':
    case 'not-yet':
    case 'hangs':
      return explainScript(reason.kind, reason.trackers[0])
    case 'finds-itself':
      return [
        `${nameTrackers(reason.trackers)} finds itself among the processes, so it succeeds without the service`,
        fix(`Let ${reason.trackers[0].name} search for the exact name of the process, with pgrep -x`),
      ]
    case 'succeeds':
    case 'no-failure':
      return explainBlind(reason.trackers, reason.kind === 'succeeds')
    case 'deaf':
      return describeDeafness(reason)
    default: {
      const [because, advice] = explainObstacle(reason, subject)
      return [
        formatPhrase(because),
        advice === undefined ? findCauseOn(reason.director) : fix(formatPhrase(advice)),
      ]
    }
  }
}

function explainScript(kind: 'not-run' | 'not-yet' | 'hangs', tracker: TrackerState): Explained {
  const { name, program = name, refusal, fall = 1, interval = 1 } = tracker
  const script = nameTrackers([tracker])
  if (kind === 'hangs')
    return [`${script} hangs, but has not yet counted as failed`, fix(`Lower timeout and fall of ${name}`)]
  if (kind === 'not-yet')
    return [
      `${script} has not yet failed ${fall} times (fall), which takes ${describeAge(fall * interval)}`,
      fix(`If that is too slow, lower fall or interval of ${name}`),
    ]
  const [why, action] = explainRefusal(program, refusal)
  return [`keepalived does not run ${script}: ${why}`, action]
}

/** The longest interval of a script that counts as prompt. A slower one may not have run since the failure. */
const promptSeconds = 5

/**
 * Explains that the trackers do not fail although the service does.
 * Unless `isLogged` is true, only the role shows that they have not failed.
 */
function explainBlind(trackers: Trackers, isLogged: boolean): Explained {
  const scripts = trackers.filter(({ kind }) => kind === 'script')
  const verb =
    isLogged && scripts.length === trackers.length
      ? plural(trackers.length, 'still succeeds', 'still succeed')
      : `${plural(trackers.length, 'has', 'have')} reported no failure`
  const text = `${nameTrackers(trackers)} ${verb}`
  const slow = trackers.find(({ interval = 0 }) => interval > promptSeconds)
  if (slow !== undefined)
    return [
      `${text} (keepalived runs ${trackers.length === 1 ? 'it' : slow.name} every ${describeAge(slow.interval ?? 0)})`,
      fix(`Let ${slow.name} send a request to the service, and lower its interval`),
    ]
  return scripts[0] === undefined
    ? [text, fix('Also track a vrrp_script that sends a request to the service')]
    : [text, fix(`Let ${scripts[0].name} send a request to the service, and fail if that fails`)]
}

/** Explains why keepalived does not run a script, from the reason in its log. */
export function explainRefusal(program: string, refusal: ScriptRefusal = 'cannot start'): Explained {
  const describe = (why: string, remedy: string): Explained => [
    `${program} ${why}`,
    fix(`${remedy}, and reload keepalived`),
  ]
  switch (refusal) {
    case 'missing':
      return describe('is missing', `Install ${program}`)
    case 'not executable':
      // keepalived logs the same line if it may not search for a program, and if it may not run it.
      return program.includes('/')
        ? describe('is not executable', `Make ${program} executable`)
        : describe('needs a full path or is not executable', `Write the full path of ${program}`)
    case 'unsafe':
      return describe('has unsafe permissions', `Let only root change ${program} and its directories`)
    case 'no user':
      return describe('has a user that does not exist', `Add the user of ${program}`)
    case 'cannot start':
      return [
        `${program} cannot start`,
        inspect(`Check that ${program} and the program in its first line exist`),
      ]
  }
}

/** The settings whose name in a sentence differs from the reason. */
const settings: Readonly<Partial<Record<AdvertRefusalReason, string>>> = {
  version: 'version of VRRP',
  VIPs: 'list of VIPs',
}

/** Explains why `director` does not get or accept the adverts of `sender`. `own` and `theirs` are the values that differ. */
function describeDeafness({
  director,
  sender,
  reason,
  own,
  theirs,
}: FailoverObstacle & { kind: 'deaf' }): Explained {
  if (reason === 'packet filter')
    return [
      `a firewall keeps the adverts of ${sender} from ${director}`,
      inspect('Find its rule on the directors', 'lvs-checks status'),
    ]
  if (reason === 'unheard')
    return [
      `${director} does not seem to get the adverts of ${sender}, and no check has found out why`,
      inspect('Watch where they get lost, on both directors', 'sudo tcpdump -ni any vrrp'),
    ]
  if (reason === 'unicast_peer')
    return [
      `${director} gets no adverts from ${sender}: their unicast peers do not match`,
      fix(`List each of the other directors in unicast_peer, on ${sender} and on ${director}`),
    ]
  if (reason === 'unicast')
    return [
      `only one of ${director} and ${sender} uses unicast`,
      fix('Use unicast on all directors, or on none'),
    ]
  const setting = settings[reason] ?? reason
  const values =
    own === undefined || theirs === undefined ? `another ${setting}` : `${setting} ${theirs}, not ${own}`
  return [
    `${director} ignores the adverts of ${sender}, which have ${values}`,
    fix(
      reason === 'VIPs'
        ? 'Put the VIPs that differ into virtual_ipaddress_excluded, or give all directors the same'
        : `Use the same ${setting} on all directors`,
    ),
  ]
}
