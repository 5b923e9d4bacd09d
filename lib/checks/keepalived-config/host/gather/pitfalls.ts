import { groupAlike } from '@lvs/host/data'
import type { FileFacts } from '@lvs/host/files'
import { fix, orElse } from '@lvs/host/findings'
import {
  accountOf,
  type DescribeFile,
  findStartedPath,
  installedPrograms,
  lacksInterpreter,
  readInterpreter,
  searchProgram,
  textLimit,
} from '@lvs/host/keepalived'
import type { Model, Script } from '@lvs/host/keepalived-conf'
import type { Probes } from '@lvs/host/probes'
import { baseName } from '@lvs/host/system'
import { quote } from '@lvs/plugin/text'
import type { HostDiagnostic } from '../rules.ts'
import { atScripts } from './scripts.ts'

type FileProbes = Pick<Probes, 'describeFile' | 'readFile' | 'readFileStart'>

/** Returns the text of a script; empty if it is unknown. */
type ReadText = (path: string, facts: FileFacts) => Promise<string>

/**
 * The maximum number of distinct script lines to examine.
 * A large cluster has the same MISC_CHECK for each real server, with other arguments.
 */
const maxScripts = 50
const shells = /^(?:ba|da|a|k)?sh$/
const useFile = fix('Move the commands into a file that begins with #!/bin/bash, and write its path')

/** Reports check scripts that work by hand, but not under keepalived. No script is run. */
export async function lintPitfalls(
  model: Model,
  probes: FileProbes,
  runsAsRoot: (script: Script) => Promise<boolean>,
): Promise<HostDiagnostic[]> {
  const tracked = new Set(
    [...model.instances, ...model.syncGroups].flatMap(each => each.trackScripts.map(({ value }) => value)),
  )
  const checking = model.scripts.filter(
    ({ keyword, name = '' }) => keyword === 'misc_path' || tracked.has(name),
  )
  // A script may contain a password, so the check only reads one that each user may read.
  const readPublic: ReadText = async (path, { mode }) => {
    const file = (mode & 0o004) === 0 ? undefined : await probes.readFile(path, textLimit)
    return file?.ok ? file.value.toString('latin1') : ''
  }
  const found: { trap: HostDiagnostic; script: Script }[] = []
  const alike = groupAlike(checking, ({ keyword, words, account }) =>
    [keyword, account?.user, ...words].join('\0'),
  )
  for (const scripts of alike.slice(0, maxScripts)) {
    const [first] = scripts
    const findUser = async (): Promise<string> =>
      (await runsAsRoot(first)) ? 'root' : accountOf(first, model).user
    for (const pitfall of await findPitfalls(first, model.global.version, probes, readPublic, findUser))
      for (const script of scripts) found.push({ trap: pitfall, script })
  }
  return groupAlike(found, ({ trap }) => JSON.stringify([trap.text, trap.values])).map(same =>
    atScripts(
      same[0].trap,
      same.map(({ script }) => script),
    ),
  )
}

/** Returns the pitfalls of one script, without their position in the configuration. */
export async function findPitfalls(
  script: Script,
  version: string,
  probes: FileProbes,
  readText: ReadText,
  findUser: () => Promise<string>,
): Promise<HostDiagnostic[]> {
  const [written = ''] = script.words
  if (/^<\/dev\/(?:tcp|udp)\//.test(written)) return lintSocket(probes.describeFile)
  const path = written.includes('/') ? written : (await searchProgram(written, probes.describeFile))?.path
  const found = path?.startsWith('/') ? await probes.describeFile(path) : undefined
  if (path === undefined || !found?.ok) return []
  const needsText: boolean = script.keyword === 'script' || script.words.some(word => /^[|&]/.test(word))
  const source: ShellSource = needsText
    ? await readSource(script.words, path, found.value, probes.describeFile, readText)
    : { text: '', name: '' }
  return [
    ...lintLink(path, await findStartedPath(path, version, probes.describeFile)),
    ...(await lintFirstLine(path, found.value, probes)),
    ...lintOperators(script.words, found.value, source.text),
    ...(await lintSignal(source.text || script.words.join(' '), findUser)),
    ...(script.keyword === 'script' ? await lintSource(script.words, source, findUser) : []),
  ]
}

/** Reports a link to a program that acts by its name, such as pidof, if keepalived starts it under the name of the target. */
function lintLink(path: string, started: string): HostDiagnostic[] {
  const [name, target] = [baseName(path), baseName(started)]
  const actsByName = /^(?:killall5|busybox|toybox|coreutils|pg_wrapper|kmod|snap|xtables-\w+-multi)$/
  // `busybox sh` does the same as `env sh`.
  if (!actsByName.test(target) || name.startsWith(target) || name === 'env') return []
  const useEnv = fix(`Write /usr/bin/env before ${path}`)
  return [
    {
      rule: 'script-wrong-name',
      text: `${quote(path)} is a link, so keepalived runs ${target} instead of ${name}`,
      hint: name === 'pidof' ? [fix('Use /usr/bin/pgrep -x instead of pidof'), orElse(useEnv)] : [useEnv],
    },
  ]
}

/** Reports a line with /dev/tcp or /dev/udp if /bin/sh cannot open these. keepalived gives such a line to /bin/sh. */
async function lintSocket(describe: DescribeFile): Promise<HostDiagnostic[]> {
  const shell = await describe('/bin/sh')
  if (!shell.ok || !/\/(?:dash|busybox)$/.test(shell.value.target ?? '')) return []
  const text =
    'the script always fails: keepalived gives it to /bin/sh, but only bash can open /dev/tcp and /dev/udp'
  return [{ rule: 'script-needs-shell', text, hint: [useFile] }]
}

/**
 * Reports a script without #!.
 * Only a keepalived with libmagic gives such a file to a shell, and that of Debian lacks the library.
 */
async function lintFirstLine(path: string, facts: FileFacts, probes: FileProbes): Promise<HostDiagnostic[]> {
  if (!lacksInterpreter(facts)) return []
  // The beginning of the binary of keepalived names its libraries. `libc.` shows that this part has been read.
  const programs = await Promise.all(installedPrograms.map(program => probes.readFileStart(program, 262_144)))
  const starts: Buffer[] = programs.flatMap(program => (program.ok ? [program.value] : []))
  const lacksMagic = (start: Buffer): boolean => start.includes('libc.') && !start.includes('libmagic.')
  if (starts.length === 0 || !starts.every(lacksMagic)) return []
  const text = `script ${quote(path)} cannot run: it does not begin with #!`
  return [{ rule: 'script-interpreter', text, hint: [fix('Write #!/bin/sh into its first line')] }]
}

/**
 * Reports a script that only sends the signal 0, but runs as keepalived_script or nobody. These users own no service.
 * Only a script that ends with the signal fails for certain.
 */
async function lintSignal(commands: string, findUser: () => Promise<string>): Promise<HostDiagnostic[]> {
  const [only = '', more] = commands.split('\n').filter(line => !/^\s*(?:#|$)/.test(line))
  if (more !== undefined || !/^\s*(?:\S*\/)?(?:kill|killall|pkill) -0 [^|;&]*(?:&1)?$/.test(only)) return []
  const user: string = await findUser()
  if (user !== 'keepalived_script' && user !== 'nobody') return []
  const text = `the script always fails: its user ${user} may not send a signal to the processes of other users`
  return [
    { rule: 'script-may-not-signal', text, hint: [fix('Use /usr/bin/pgrep -x instead of the signal 0')] },
  ]
}

/** The programs that have shell operators themselves, or give their arguments to a shell. */
const readsOperators = /^(?:ssh|su|runuser|sudo|watch|find|expr|parallel)$/
/** The programs that fail if they get a shell operator as an argument. */
const rejectsOperators = /^(?:pgrep|pkill|killall|ps|test|curl|wget)$/

/**
 * Reports shell operators in a script line, which keepalived passes as arguments.
 * A tolerant program still works with `>/dev/null` or `|| exit 1`.
 */
function lintOperators(words: readonly string[], { firstLine }: FileFacts, source: string): HostDiagnostic[] {
  const name: string = baseName(words[0] ?? '')
  const isOperator = (word: string): boolean =>
    /^(?:\|\|?|&&)$/.test(word) || (name !== 'test' && /^[&12]?>>?(?:&[12]|\/dev\/null)?$/.test(word))
  const at: number = words.findIndex(isOperator)
  if (at < 1 || words.slice(0, at).some(word => readsOperators.test(baseName(word)))) return []
  const isBinary: boolean = firstLine?.startsWith('\x7fELF') === true
  // A script may run its arguments itself.
  if (!isBinary && (source === '' || /\beval\b|\$\{?[*@]/.test(source))) return []
  const describe = (operator = ''): string =>
    ({ '|': 'the pipe', '||': 'the double bar', '&&': '&&' })[operator] ?? 'the redirection'
  const passes = (operator = ''): string =>
    `keepalived uses no shell, so ${name} gets ${describe(operator)} as an argument`
  // The last URL gives curl its exit code.
  if (isBinary && rejectsOperators.test(name) && !words.at(-1)?.includes('://'))
    return [{ rule: 'script-needs-shell', text: `${passes(words[at])} and always fails`, hint: [useFile] }]
  const lost: string | undefined = words.find(
    (word, index) =>
      /^(?:\|\|?|&&)$/.test(word) && !/^(?:exit|echo|true|false|)$/.test(words[index + 1] ?? ''),
  )
  if (lost === undefined) return []
  return [
    { rule: 'script-command-lost', text: `${passes(lost)}: the second command never runs`, hint: [useFile] },
  ]
}

/** The shell commands that a script line runs. */
interface ShellSource {
  readonly text: string
  /** The script file. undefined for `sh -c`. */
  readonly file?: string
  /** The name of its process. */
  readonly name: string
}

async function readSource(
  [, first = '', second = '']: readonly string[],
  path: string,
  facts: FileFacts,
  describe: DescribeFile,
  readText: ReadText,
): Promise<ShellSource> {
  const name: string = baseName(path)
  if (shells.test(name) && first === '-c') return { text: second, name }
  const given = shells.test(name) && first.startsWith('/') ? await describe(first) : undefined
  if (given?.ok) return { text: await readText(first, given.value), file: first, name }
  const { firstLine = '' } = facts
  const interpreter: string = baseName(readInterpreter(firstLine) ?? '')
  if (!shells.test(interpreter)) return { text: '', name }
  // The kernel keeps 15 characters of the name. With env, the shell has its own name.
  const own: string =
    firstLine.includes('/env') || facts.target !== undefined ? interpreter : name.slice(0, 15)
  return { text: await readText(path, facts), file: path, name: own }
}

async function lintSource(
  words: readonly string[],
  { text, file, name }: ShellSource,
  findUser: () => Promise<string>,
): Promise<HostDiagnostic[]> {
  if (!/keepalived|grep/.test(text)) return []
  const { parseTrackedScript } = await import('@lvs/host/keepalived')
  const own = { name, commandLine: words.join(' '), isInline: file === undefined }
  const { stopsKeepalived, usesSudo, mayKeepVips, findsItself } = parseTrackedScript(text, own)
  const subject = (line: number): string =>
    file === undefined ? 'the script' : `line ${line} of ${quote(file)}`
  const found: HostDiagnostic[] = []
  if (findsItself !== undefined)
    found.push({
      rule: 'script-finds-itself',
      text: `${subject(findsItself)} finds itself among the processes, so it does not notice that the service has ended`,
      hint: [fix('Search for the exact name of the process, with pgrep -x')],
    })
  if (stopsKeepalived === undefined) return found
  const isRoot: boolean = (await findUser()) === 'root'
  found.push({
    rule: 'script-stops-keepalived',
    text: `${subject(stopsKeepalived)} stops keepalived: after one failure, this director stays out until somebody starts it`,
    hint: [fix('Use exit 1 instead, and track the script without weight')],
    // Only root can stop keepalived, or a script that uses sudo.
    values: { movesVips: isRoot && !mayKeepVips ? 'yes' : isRoot || usesSudo ? 'maybe' : 'no' },
  })
  return found
}
