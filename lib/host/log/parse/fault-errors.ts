import { type Phrase, quoteWord, say } from '@lvs/plugin/text'
import { type Action, daemon, fix, inspect, runAfter, runCommand } from '#findings/action.ts'
import { thisHost } from '#findings/phrase.ts'
import type { ProblemSubjects } from '#findings/subjects.ts'
import type { LogErrorKind } from './error-kind.ts'
import type { LogError } from './event.ts'
import { instanceLinePattern } from './instance-line.ts'
import { newProcess, untilReload } from './reloads.ts'
import { aboutInterface, aboutTracker } from './subjects.ts'

/** Matches a line that ends a FAULT: the instance leaves that state, or keepalived starts again. */
const ending = new RegExp(
  `${instanceLinePattern('Entering (?:MASTER|BACKUP) STATE').source}|${newProcess.source}`,
)

/**
 * Log messages that say why an instance is in FAULT state, if the cause is neither a tracked script nor visible on this
 * host. keepalived logs the cause when the state begins, and only some causes in the line of the instance.
 * `text` and `hint` get the groups of the pattern. instanceLinePattern() adds the name of the instance as the first group.
 */
export const faultErrors: readonly LogErrorKind[] = [
  {
    id: 'fault-cause',
    state: 'critical',
    lasts: 'until ended',
    endedBy: ending,
    patterns: [
      instanceLinePattern(
        String.raw`(?:entering FAULT state \()?(tracked file) (\S{1,200}) (?:now FAULT state|has status)`,
      ),
      instanceLinePattern(
        String.raw`entering FAULT state \((tracked process) (\S{1,200}) quorum not achieved`,
      ),
      instanceLinePattern(String.raw`Tracked (BFD) instance (\S{1,200}) is DOWN`),
      instanceLinePattern(String.raw`entering FAULT state \(no (IPv[46]) address for interface`),
      instanceLinePattern(String.raw`entering FAULT state \((interface) (\S{1,40}) down\)`),
      instanceLinePattern(String.raw`entering FAULT state \((src) address not configured`),
      instanceLinePattern('Cannot use unicast without any (peers)'),
    ],
    text: (_, kind = '', name = '') => texts[kind]?.(name) ?? `its interface has no ${kind} address`,
    hint: (_, kind = '', name = '') =>
      hints[kind]?.(name) ?? [inspect('Check the addresses', 'ip -br address')],
  },
  {
    // These lines do not name the instances.
    id: 'tracking-lost',
    state: 'critical',
    lasts: 'until ended',
    endedBy: new RegExp(
      String.raw`^Quorum gained for tracked process (\S{1,200})$|^Received BFD event: instance \S{1,200} is in state Up|${newProcess.source}`,
    ),
    patterns: [
      /^Quorum lost for (tracked process) (\S{1,200})$/,
      /^Received (BFD) event: instance (\S{1,200}) is in state Down/,
    ],
    text: (kind = '', name = '') => texts[kind]?.(name) ?? '',
    hint: (kind = '', name = '') => hints[kind]?.(name) ?? [],
    subject: (_, name = '') => name,
  },
  {
    // keepalived may not open its sockets on the new interface. It then logs BACKUP, but has no part in any election.
    id: 'link-deleted',
    state: 'warning',
    ...untilReload,
    about: aboutInterface,
    patterns: [/^Interface (\S{1,40}) deleted$/],
    text: name => `interface ${name} was deleted`,
    hint: [runCommand(daemon.restart, 'Restart keepalived, so that it uses the new interface')],
  },
]

const texts: Readonly<Record<string, (name: string) => Phrase>> = {
  'tracked file': name => `the tracked file ${name} reports a fault`,
  'tracked process': name => `the tracked process ${name} does not run as expected`,
  BFD: name => `the tracked BFD session ${name} is down`,
  interface: name => `interface ${name} was down`,
  src: () => say`its source address is not on ${thisHost}`,
  peers: () => 'it has no unicast peers',
}
const hints: Readonly<Record<string, (name: string) => Action[]>> = {
  'tracked file': name => [
    inspect(
      'Find the file and who writes it',
      daemon.search(`grep -rn -A 3 ${quoteWord(`track_file ${name}`)}`),
    ),
  ],
  'tracked process': name => [inspect('Find out why it does not run', `ps -C ${quoteWord(name)}`)],
  BFD: () => [inspect('Check whether the neighbour answers', daemon.search('grep -rn -A 5 bfd_instance'))],
  interface: name => [
    inspect('Check whether it is up now', `ip -br link show ${quoteWord(name)}`),
    runAfter('If it is,', daemon.restart),
  ],
  src: () => [
    inspect('Compare unicast_src_ip or mcast_src_ip with the addresses of this host', 'ip -br address'),
  ],
  peers: () => [fix('Add the other directors to unicast_peer')],
}

/** Returns the tracker or interface that an error of `faultErrors` names as the cause. */
export function aboutFaultCause({ id, subject, logged: [kind = '', name] = [] }: LogError): ProblemSubjects {
  if (id === 'tracking-lost') return aboutTracker(subject ?? '')
  if (name === undefined) return {}
  return kind === 'interface' ? aboutInterface(name) : aboutTracker(name)
}
