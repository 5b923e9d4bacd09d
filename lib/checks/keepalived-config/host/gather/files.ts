import type { FileFacts } from '@lvs/host/files'
import { fix, orElse } from '@lvs/host/findings'
import type { DescribeFile } from '@lvs/host/keepalived'
import { type Model, type Script, withProcessRoot } from '@lvs/host/keepalived-conf'
import { failure, noteGap, type Outcome, type Probes } from '@lvs/host/probes'
import type { Deadline } from '@lvs/plugin'
import { formatPhrase, say } from '@lvs/plugin/text'
import { runInside } from '#advice/fit-hints.ts'
import type { HostDiagnostic } from '../rules.ts'
import { accountsOf, hasMembers, lintAccounts, runsAsRoot } from './accounts.ts'
import { lintKeyFiles } from './key-files.ts'
import { lintPitfalls } from './pitfalls.ts'
import { lintSecurity } from './script-security.ts'
import { lintScripts } from './scripts.ts'

/** Where keepalived finds its scripts and users: on the host, in a container that does not run, or in `/proc/PID/root`. */
export type FilePlace = 'host' | 'stopped container' | (string & {})

const containerGap = 'scripts and users in the container'

/** Checks the scripts, users and key files of a configuration, as its keepalived sees them. */
export async function lintFiles(
  model: Model,
  place: FilePlace,
  probes: Probes,
  deadline: Deadline,
): Promise<HostDiagnostic[]> {
  if (place === 'host') {
    const found = await lintWith(model, probes, deadline)
    const unseen: HostDiagnostic | undefined = found.find(isUnseen)
    if (unseen) noteGap('scripts or their users', failure('denied', formatPhrase(unseen.text)), probes)
    return found
  }
  if (place === 'stopped container') {
    const hint = [fix('Start the container of keepalived')]
    if (model.scripts.length > 0) noteGap(containerGap, failure('missing', 'it is not running', hint), probes)
    return []
  }
  // getent would answer for the host.
  const command = async () => failure('missing', 'the check runs no program in a container')
  const found = await lintWith(model, { ...withProcessRoot(place, probes), command }, deadline)
  const seen = found.filter(diagnostic => !isUnseen(diagnostic))
  if (seen.length < found.length) {
    const hint = [
      fix('Run the check as root'),
      orElse(fix('Mount the scripts and /etc/passwd from the host')),
    ]
    noteGap(containerGap, failure('denied', 'this user may not look into it', hint), probes)
  }
  // Here, `place` is /proc/PID/root.
  const pid = place.split('/')[2] ?? ''
  return seen.map(diagnostic => ({
    ...diagnostic,
    text: say`${diagnostic.text} (in the container)`,
    hint: diagnostic.hint?.map(action => ({
      ...action,
      command: action.command && runInside(pid, action.command),
    })),
  }))
}

function isUnseen({ rule }: HostDiagnostic): boolean {
  return rule === 'script-unseen' || rule === 'script-user-unseen'
}

/** Keeps the problems that exist both in the container and on the host. A file that no keepalived uses may be for either. */
export function keepCertain(
  inContainer: readonly HostDiagnostic[],
  onHost: readonly HostDiagnostic[],
  probes: Probes,
): HostDiagnostic[] {
  const keyOf = ({ rule, mark }: HostDiagnostic) => `${rule} ${mark?.file} ${mark?.line}`
  const known = new Set(onHost.map(keyOf))
  const certain = inContainer.filter(diagnostic => known.has(keyOf(diagnostic)))
  if (certain.length < inContainer.length) {
    const text = 'they differ from those of the host, and this file may be for either'
    const hint = [fix('If it is for the container, check it again after keepalived has loaded it')]
    noteGap(containerGap, failure('malformed', text, hint), probes)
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
    ...(await lintPitfalls(model, { ...probes, describeFile }, powers.runsAsRoot)),
    ...(await lintSecurity(model, describeFile, powers)),
    ...(await lintAccounts(model, has)),
  ]
}

function describeOnce(probes: Probes): DescribeFile {
  const known = new Map<string, Promise<Outcome<FileFacts>>>()
  return path => known.getOrInsertComputed(path, () => probes.describeFile(path))
}
