/**
 * Recognizes the log lines that can explain a change of a VRRP role: failed trackers, priority changes, adverts, starts and
 * stops.
 */

import { clean, shorten } from '@lvs/plugin/text'
import type { LoggedCause, LogLine } from './event.ts'
import { instanceLinePattern, instanceName, sender } from './instance-line.ts'

/** The kinds of events in which something that an instance tracks has failed. */
export const trackerFailureKinds = [
  'script',
  'slow script',
  'link',
  'process',
  'file',
  'BFD',
  'address',
] as const

export type RoleEventKind =
  | (typeof trackerFailureKinds)[number]
  | 'recovery'
  | 'priority'
  | 'start'
  | 'stop'
  | 'reload'
  | 'crash'
  | 'stall'
  | 'group'
  | 'higher advert'
  | 'lower advert'

/** A logged event that may precede a change of role. */
export interface RoleEvent {
  readonly cause: LoggedCause & { readonly kind: RoleEventKind }
  /** undefined if the line does not name an instance. */
  readonly instance?: string
  /** The priority before and after, or the seconds of a stall. */
  readonly numbers: readonly number[]
}

type Groups = Readonly<Record<string, string | undefined>>
type RoleEventPattern = readonly [
  RoleEventKind,
  RegExp,
  (groups: Groups) => readonly [text: string, detail?: string],
]

const name = String.raw`(?<name>[^()\s]{1,200})`
const line = (pattern: string): RegExp => new RegExp(`^${pattern}`)
const script = String.raw`VRRP_Script\(${name}\)`
/** Matches the start of a line about a link. The second form is that of keepalived 1.x. */
const ofLink = '(?:Netlink reports|Kernel is reporting: interface)'
const inFault = String.raw`entering FAULT state \(`

const rows: readonly RoleEventPattern[] = [
  ['slow script', line(`${script} timed[_ ]out`), ({ name }) => [`the tracked script ${name} timed out`]],
  [
    'script',
    line(String.raw`${script} failed(?: \((?<how>[^()]{1,80})\))?`),
    ({ name, how }) => [`the tracked script ${name} failed`, how],
  ],
  [
    'script',
    instanceLinePattern(`entering FAULT state due to script ${name}`),
    ({ name }) => [`the tracked script ${name} failed`],
  ],
  ['recovery', line(`${script} succeeded`), ({ name }) => [`the tracked script ${name} succeeded`]],
  ['link', line(`${ofLink} ${name} (?:down|DOWN)`), ({ name }) => [`interface ${name} went down`]],
  ['link', line(`Interface ${name} deleted`), ({ name }) => [`interface ${name} was deleted`]],
  [
    'link',
    instanceLinePattern(`${inFault}interface ${name} down`),
    ({ name }) => [`interface ${name} was down`],
  ],
  ['recovery', line(`${ofLink} ${name} (?:up|UP)`), ({ name }) => [`interface ${name} came up`]],
  [
    'process',
    line(`(?:Quorum lost for |${instanceName} ${inFault})tracked process ${name}`),
    ({ name }) => [`the tracked process ${name} was missing`],
  ],
  [
    'recovery',
    line(`Quorum gained for tracked process ${name}`),
    ({ name }) => [`the tracked process ${name} was back`],
  ],
  [
    'file',
    instanceLinePattern(`(?:${inFault})?tracked file ${name} (?:now FAULT state|has status)`),
    ({ name }) => [`the tracked file ${name} reported a fault`],
  ],
  [
    'recovery',
    instanceLinePattern(`tracked file ${name} leaving FAULT`),
    ({ name }) => [`the tracked file ${name} ended its fault`],
  ],
  [
    'BFD',
    instanceLinePattern(`Tracked BFD instance ${name} is DOWN`),
    ({ name }) => [`the tracked BFD session ${name} went down`],
  ],
  [
    'recovery',
    instanceLinePattern(`Tracked BFD instance ${name} is UP`),
    ({ name }) => [`the tracked BFD session ${name} came up`],
  ],
  [
    'address',
    // A link that goes down also takes its link-local address along.
    line(`(?:Netlink reflector reports IP|Deassigned address) (?!fe80:)${name} (?:removed|from)`),
    ({ name }) => [`the address ${name} was removed`],
  ],
  [
    'priority',
    instanceLinePattern(String.raw`Changing effective priority from (?<first>\d{1,3}) to (?<second>\d{1,3})`),
    ({ first, second }) => [
      `the priority ${Number(second) < Number(first) ? 'fell' : 'rose'}`,
      `from ${first} to ${second}`,
    ],
  ],
  [
    'higher advert',
    instanceLinePattern(`Master received advert from ${sender} with higher priority (?<first>\\d{1,3})`),
    ({ sender, first }) => [`${sender} sent a higher priority`, first],
  ],
  [
    'higher advert',
    instanceLinePattern(`Master received advert from ${sender} with same priority`),
    ({ sender }) => [`${sender} sent the same priority from a higher address`],
  ],
  [
    'higher advert',
    instanceLinePattern(
      String.raw`Received (?:higher prio advert|advert with higher priority) ?(?<first>\d{1,3})?`,
    ),
    ({ first }) => ['another director sent a higher priority', first],
  ],
  [
    'lower advert',
    instanceLinePattern('forcing a new MASTER election'),
    () => ['another director sent a lower priority'],
  ],
  [
    'lower advert',
    instanceLinePattern(String.raw`received lower priority \((?<first>\d{1,3})\) advert from ${sender}`),
    ({ sender, first }) => [`${sender} sent a lower priority`, first],
  ],
  [
    'stall',
    /^A thread timer expired (?<first>\d{1,10}\.\d{1,20}) seconds ago/,
    ({ first }) => ['keepalived stalled', `its timer was ${Number(first).toFixed(1)} s late`],
  ],
  ['group', /^VRRP_Group\([^()]{1,200}\):? Syncing /, () => ['its sync group changed its role']],
  ['start', /^Starting Keepalived v/, () => ['keepalived started']],
  ['stop', /^Stopping$|^Stopp(?:ed|ing) Keepalived v/, () => ['keepalived stopped']],
  ['reload', /^Reloading \.\.\.$/, () => ['keepalived was reloaded']],
  ['crash', /^VRRP child process\(\d+\) died/, () => ['the VRRP process of keepalived died']],
]

const startsWithInstance = line(instanceName)
const tidy = (text: string): string => shorten(clean(text), 160)

/** Returns what a log line says about the role or the priority of an instance, if anything. */
export function readRoleEvent({ source, child, text }: LogLine): RoleEvent | undefined {
  if (source !== 'keepalived' || child === 'checkers' || child === 'bfd') return undefined
  for (const [kind, pattern, describe] of rows) {
    const found = pattern.exec(text)
    if (found === null) continue
    const groups = found.groups ?? {}
    const [words, detail] = describe(groups)
    const named = groups.name ?? groups.sender
    return {
      cause: { kind, text: tidy(words), name: named && tidy(named), detail: detail && tidy(detail) },
      instance: startsWithInstance.exec(text)?.[1],
      numbers: [groups.first, groups.second].flatMap(each => (each === undefined ? [] : Number(each))),
    }
  }
  return undefined
}
