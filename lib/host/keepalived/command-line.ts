/** Parses the command line of a keepalived process, and recognizes such a process. */

import { baseName, type Process } from '#system/parse/processes.ts'

/** The command line of a running keepalived. Plain JSON. */
export interface KeepalivedArguments {
  readonly config?: string
  readonly configId?: string
  readonly parentPidFile?: string
  readonly vrrpPidFile?: string
  readonly checkersPidFile?: string
  readonly bfdPidFile?: string
  readonly namespace?: string
  /** -P or -C: only this subsystem runs, whatever the configuration contains. */
  readonly only?: 'vrrp' | 'checkers'
  /** --log-file or --no-syslog: keepalived writes a log file itself, or sends nothing to syslog. */
  readonly ownLog?: true
  /** -l: keepalived also writes its messages to stderr. */
  readonly logsToConsole?: true
  /** This process only tests a configuration or prints something, then ends. */
  readonly isErrand: boolean
}

/**
 * The configuration files of a keepalived without -f: that of a package, and that of a keepalived built with the default
 * prefix.
 */
export const defaultConfigs = [
  '/etc/keepalived/keepalived.conf',
  '/usr/local/etc/keepalived/keepalived.conf',
] as const

/** Options of keepalived 1.2 to 2.3 that take a value, by letter and by name (its core/main.c). */
const optionsWithValue: Readonly<Record<string, keyof KeepalivedArguments | undefined>> = {
  f: 'config',
  'use-file': 'config',
  i: 'configId',
  'config-id': 'configId',
  p: 'parentPidFile',
  pid: 'parentPidFile',
  r: 'vrrpPidFile',
  vrrp_pid: 'vrrpPidFile',
  c: 'checkersPidFile',
  checkers_pid: 'checkersPidFile',
  b: 'bfdPidFile',
  bfd_pid: 'bfdPidFile',
  s: 'namespace',
  namespace: 'namespace',
}
/** Options with a value that no check needs. They are listed so that their value is skipped. */
const otherValued: readonly string[] = ['S', 'log-facility', 'A', 'snmp-agent-socket', 'u', 'umask']
/** Options that have a value only if it is attached to the letter. */
const maybeValued: readonly string[] = ['g', 'M', 't']
const oneShotOptions = new Set(['t', 'config-test', 'v', 'version', 'h', 'help', 'signum', 'T', 'genhash'])

/** Reads the arguments of keepalived as getopt_long(3) does, and ignores all others. */
export function readKeepalivedArguments(words: readonly string[]): KeepalivedArguments {
  const found: Record<string, string> = {}
  const flags = new Set<string>()
  for (let at = 1; at < words.length; at++) {
    const word = words[at] ?? ''
    if (word === '--') break
    const options = word.startsWith('--') ? readLong(word) : readLetters(word)
    for (const { name, value } of options) {
      flags.add(name)
      const key = Object.hasOwn(optionsWithValue, name) ? optionsWithValue[name] : undefined
      const takesValue = key !== undefined || otherValued.includes(name)
      const given = value ?? (takesValue ? words[++at] : undefined)
      if (key !== undefined && given !== undefined && given !== '') found[key] = given
    }
  }
  const isVrrp = flags.has('P') || flags.has('vrrp')
  const isCheckers = flags.has('C') || flags.has('check')
  return {
    ...found,
    only: isVrrp === isCheckers ? undefined : isVrrp ? 'vrrp' : 'checkers',
    ownLog: ['g', 'log-file', 'G', 'no-syslog'].some(flag => flags.has(flag)) ? true : undefined,
    logsToConsole: flags.has('l') || flags.has('log-console') ? true : undefined,
    isErrand: [...flags].some(flag => oneShotOptions.has(flag)),
  }
}

interface Option {
  readonly name: string
  readonly value?: string
}

function readLong(word: string): Option[] {
  const at = word.indexOf('=')
  const name = completeName(word.slice(2, at < 0 ? undefined : at))
  return at < 0 ? [{ name }] : [{ name, value: word.slice(at + 1) }]
}

const longNames = [
  ...Object.keys(optionsWithValue),
  ...otherValued,
  ...oneShotOptions,
  'vrrp',
  'check',
  'log-file',
  'no-syslog',
  'log-console',
]

/** Expands an abbreviated long option: `--use` means `--use-file`. keepalived does not start with an ambiguous abbreviation. */
function completeName(start: string): string {
  return longNames.includes(start) ? start : (longNames.find(name => name.startsWith(start)) ?? start)
}

/** Splits a word of short options. In `-nlf/etc/keepalived.conf`, the rest of the word is the value of -f. */
function readLetters(word: string): Option[] {
  if (!word.startsWith('-')) return []
  const options: Option[] = []
  for (let at = 1; at < word.length; at++) {
    const name = word[at] ?? ''
    const rest = word.slice(at + 1)
    const mayHave = Object.hasOwn(optionsWithValue, name) || [...otherValued, ...maybeValued].includes(name)
    options.push(mayHave && rest !== '' ? { name, value: rest } : { name })
    if (mayHave) break
  }
  return options
}

/**
 * True for a process that runs the program keepalived. A script or an exporter may have the same name: the first word of
 * its command line is the interpreter, the second one the script.
 */
export function isKeepalived({ name }: Pick<Process, 'name'>, words: readonly string[]): boolean {
  const [program = '', ...others] = words
  if (/^keepalived$/i.test(baseName(program))) return true
  return /^keepalived$/i.test(name) && program !== '' && !others.some(word => baseName(word) === 'keepalived')
}
