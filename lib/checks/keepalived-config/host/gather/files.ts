import { fix, orElse } from '../../../../core/action.ts'
import { say } from '../../../../core/phrase.ts'
import type { Model, Script } from '../../../../parsers/keepalived/model.ts'
import type { Deadline } from '../../../../probe/deadline.ts'
import type { FileFacts } from '../../../../probe/files/file-facts.ts'
import { noteGap } from '../../../../probe/gaps.ts'
import { seenFrom } from '../../../../probe/host/container.ts'
import { failure, type Outcome } from '../../../../probe/outcome.ts'
import type { Probes } from '../../../../probe/probes.ts'
import { runInside } from '../../../fit-hints.ts'
import type { HostDiagnostic } from '../rules.ts'
import { accountsOf, hasMembers, lintAccounts, runsAsRoot } from './accounts.ts'
import { lintKeyFiles } from './key-files.ts'
import { type DescribeFile, lintScripts } from './scripts.ts'
import { lintSecurity } from './security.ts'
import { lintTraps } from './traps.ts'

/** Where keepalived finds its scripts and users: on the host, in a container that does not run, or in `/proc/PID/root`. */
export type FilePlace = 'host' | 'stopped container' | (string & {})

const subject = 'scripts and users in the container'

/** The scripts, users and key files of a configuration, as its keepalived sees them. */
export async function lintFiles(
  model: Model,
  place: FilePlace,
  probes: Probes,
  deadline: Deadline,
): Promise<HostDiagnostic[]> {
  if (place === 'host') return lintWith(model, probes, deadline)
  if (place === 'stopped container') {
    const hint = [fix('Start the container of keepalived')]
    if (model.scripts.length > 0) noteGap(subject, failure('missing', 'it is not running', hint), probes)
    return []
  }
  // getent would answer for the host.
  const command = async () => failure('missing', 'the check runs no program in a container')
  const found = await lintWith(model, { ...seenFrom(place, probes), command }, deadline)
  const seen = found.filter(({ rule }) => rule !== 'script-unseen' && rule !== 'script-user-unseen')
  if (seen.length < found.length) {
    const hint = [
      fix('Run the check as root'),
      orElse(fix('Mount the scripts and /etc/passwd from the host')),
    ]
    noteGap(subject, failure('denied', 'this user may not look into it', hint), probes)
  }
  const pid = place.split('/')[2] ?? ''
  return seen.map(each => ({
    ...each,
    text: say`${each.text} (in the container)`,
    hint: each.hint?.map(action => ({
      ...action,
      command: action.command && runInside(pid, action.command),
    })),
  }))
}

/** A file that no keepalived uses may be for the host or for the container. Only the problems of both are certain. */
export function keepCertain(
  inContainer: readonly HostDiagnostic[],
  onHost: readonly HostDiagnostic[],
  probes: Probes,
): HostDiagnostic[] {
  const keyOf = ({ rule, mark }: HostDiagnostic) => `${rule} ${mark?.file} ${mark?.line}`
  const known = new Set(onHost.map(keyOf))
  const certain = inContainer.filter(each => known.has(keyOf(each)))
  if (certain.length < inContainer.length) {
    const text = 'they differ from those of the host, and this file may be for either'
    const hint = [fix('If it is for the container, check it again after keepalived has loaded it')]
    noteGap(subject, failure('malformed', text, hint), probes)
  }
  return certain
}

async function lintWith(model: Model, probes: Probes, deadline: Deadline): Promise<HostDiagnostic[]> {
  const describeFile = describeOnce(probes)
  const has = accountsOf(probes, deadline)
  const powers = {
    runsAsRoot: async (script: Script) => {
      const answer = await runsAsRoot(script, model, has)
      if (!answer.ok) noteGap('the user of the scripts', answer, probes)
      return !answer.ok || answer.value
    },
    hasMembers: (group: number) => hasMembers(group, probes),
  }
  return [
    ...(await lintKeyFiles(model, describeFile)),
    ...(await lintScripts(model, describeFile, powers.runsAsRoot)),
    ...(await lintTraps(model, { ...probes, describeFile }, powers.runsAsRoot)),
    ...(await lintSecurity(model, describeFile, powers)),
    ...(await lintAccounts(model, has)),
  ]
}

/** Asks for each file once. */
function describeOnce(probes: Probes): DescribeFile {
  const known = new Map<string, Promise<Outcome<FileFacts>>>()
  return path => {
    const asked = known.get(path) ?? probes.describeFile(path)
    known.set(path, asked)
    return asked
  }
}
