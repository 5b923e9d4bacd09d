import { groupAlike } from '@lvs/host/data'
import type { FileFacts, NonRootWritablePath } from '@lvs/host/files'
import { fix, inspect, orElse } from '@lvs/host/findings'
import { type DescribeFile, searchProgram } from '@lvs/host/keepalived'
import { type HmacKey, type Model, nameOf, type Script, withProcessRoot } from '@lvs/host/keepalived-conf'
import { failure, noteGap, type Outcome, type Probes } from '@lvs/host/probes'
import type { Deadline } from '@lvs/plugin'
import { formatPhrase, quote, quoteWord, say } from '@lvs/plugin/text'
import { runInside } from '#advice/fit-hints.ts'
import type { HostDiagnostic } from '../rules.ts'
import { accountsOf, hasMembers, lintAccounts, runsAsRoot } from './accounts.ts'
import { lintPitfalls } from './pitfalls.ts'
import { lintScripts, restrictToRoot } from './scripts.ts'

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

/** The sizes in bytes of files that keepalived can read a key from: 32 characters, or `hex:` and 128 digits. */
const [smallest, largest] = [32, 138]

/**
 * Reports the key files of auth_hmac that keepalived cannot use. Only their attributes matter here.
 * If this user may not see a file, that is as it should be.
 * No message contains a path: somebody may have written the key there.
 */
async function lintKeyFiles({ instances }: Model, describeFile: DescribeFile): Promise<HostDiagnostic[]> {
  const found = instances.flatMap(({ name, hmac }) =>
    (hmac?.keys ?? []).map(key => lintKeyFile(key, nameOf(name), hmac?.activeKey === key.id, describeFile)),
  )
  return (await Promise.all(found)).flat()
}

async function lintKeyFile(
  { id, file, mark }: HmacKey,
  owner: string,
  isActive: boolean,
  describeFile: DescribeFile,
): Promise<HostDiagnostic[]> {
  // systemd creates the file of a credential when keepalived starts.
  if (file === undefined || !file.startsWith('/') || file.startsWith('/run/credentials/')) return []
  const about = await describeFile(file)
  const subject = `the file of key ${id}`
  const facts = { mark, values: { key: id } }
  const unusable = (problem: string): HostDiagnostic[] => {
    const effect = isActive ? 'auth_hmac and does not sign its adverts' : 'this key'
    const text = `${subject} ${problem}: keepalived ignores ${effect} (${owner})`
    const hint = [inspect('Check the path after file: on this line')]
    return [{ rule: 'hmac-key-missing', text, hint, ...facts }]
  }
  if (!about.ok) return about.kind === 'missing' ? unusable('does not exist') : []
  const { type, mode, size } = about.value
  if (type !== 'file') return unusable('is not a regular file')
  if (size < smallest || size > largest) return unusable(`has ${size} bytes, which cannot be a key`)
  if ((mode & 0o077) === 0) return []
  const text = `other users may access ${subject} (mode ${mode.toString(8).padStart(4, '0')}, ${owner})`
  const hint = [fix('Allow only root to read it', `chmod 600 ${quoteWord(file)}`)]
  return [{ rule: 'hmac-key-readable', text, hint, ...facts }]
}

/** What decides who can become root through a script. */
interface PrivilegeQueries {
  readonly runsAsRoot: (script: Script) => Promise<boolean>
  /** Whether a user other than root is in a group. */
  readonly hasMembers: (group: number) => Promise<boolean>
}

/**
 * Reports programs that keepalived runs as root, although another user can change them.
 * With enable_script_security, it refuses them itself.
 */
export async function lintSecurity(
  model: Model,
  describeFile: DescribeFile,
  powers: PrivilegeQueries,
): Promise<HostDiagnostic[]> {
  if (model.global.scriptSecurity) return []
  const uses: { path: string; script: Script; changeable: NonRootWritablePath }[] = []
  for (const script of model.scripts) {
    for (const path of await findPrograms(script, describeFile)) {
      const changeable = await findReallyChangeable(path, describeFile, powers)
      if (changeable !== undefined && (await powers.runsAsRoot(script)))
        uses.push({ path, script, changeable })
    }
  }
  return groupAlike(uses, ({ path }) => path).map(([first, ...others]) => {
    const { path, script, changeable } = first
    const what = changeable.path === path ? 'it' : quote(changeable.path)
    const isOfStart = ['startup_script', 'shutdown_script'].includes(script.keyword)
    return {
      rule: isOfStart ? 'start-script-security' : 'script-security',
      text: `keepalived runs ${quote(path)} as root, but another user can change ${what}`,
      mark: script.mark,
      hint: [restrictToRoot(path, changeable)],
      affected: [first, ...others].map(each => each.script.mark),
      values: { script: path },
      related: others.slice(0, 5).map(other => ({ mark: other.script.mark, text: 'the same program' })),
    }
  })
}

/** Returns the first part of a path that another user than root can change. A writable group only counts if it has members. */
async function findReallyChangeable(
  path: string,
  describeFile: DescribeFile,
  { hasMembers }: PrivilegeQueries,
): Promise<NonRootWritablePath | undefined> {
  const found = await describeFile(path)
  for (const path of found.ok ? found.value.changeable : []) {
    if (path.group === undefined || (await hasMembers(path.group))) return path
  }
  return undefined
}

/** Programs whose first argument is a script, which need not be executable. */
const interpreters = /^(?:env|sudo|(?:ba|da|k|z)?sh|(?:python|perl|php|ruby|lua|node)[\d.]*)$/

/**
 * Returns the files that a script line runs:
 * `killall -0 haproxy` is /usr/bin/killall, and `sh -c '/opt/check web'` runs /opt/check too.
 * An executable file in an argument counts as a program.
 */
async function findPrograms(
  { words: [program = '', ...rest] }: Script,
  describeFile: DescribeFile,
): Promise<string[]> {
  const first = program.includes('/') ? program : (await searchProgram(program, describeFile))?.path
  const isInterpreter = interpreters.test(program.slice(program.lastIndexOf('/') + 1))
  const paths = rest.flatMap(word => word.split(/[\s;&|()<>'"`$=]+/)).filter(each => each.startsWith('/'))
  const others: string[] = []
  for (const path of new Set(paths)) {
    const found = await describeFile(path)
    if (!found.ok || found.value.type !== 'file') continue
    const isScript = isInterpreter && !rest.includes('-c') && others.length === 0
    if (isScript || (found.value.mode & 0o111) !== 0) others.push(path)
  }
  return first?.startsWith('/') ? [first, ...others] : others
}
