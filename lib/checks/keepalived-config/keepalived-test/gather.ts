import { posix } from 'node:path'
import { parseAddress } from '@lvs/host/addresses'
import { outputLimits } from '@lvs/host/data'
import { fix, inspect } from '@lvs/host/findings'
import { messagePlace, type ReadConfig, type Statement } from '@lvs/host/keepalived-conf'
import { failure, installCommand, type Outcome, type Probes, success } from '@lvs/host/probes'
import { redactKeepalivedMessage } from '@lvs/host/secrets'
import type { Deadline } from '@lvs/plugin'
import { clean, formatSize, quoteWord, shorten } from '@lvs/plugin/text'
import { uniq } from 'es-toolkit/array'
import { listLimit } from '#core/finding.ts'
import type { TestFacts } from '../facts.ts'
import type { ConfigDiagnostic } from '../file/facts.ts'
import { indexNestings, listMarks } from '../file/gather/about.ts'
import { toRemarks } from '../file/gather/remarks.ts'
import type { CheckedConfig } from '../file/gather/unknown-files.ts'
import { otherUserOf } from '../host/gather/accounts.ts'

/** Runs `keepalived -t`, and keeps the messages that no diagnostic of the file (`config`) or of its host (`ofHost`) covers. */
export async function runTest(
  config: CheckedConfig,
  ofHost: readonly ConfigDiagnostic[],
  {
    path,
    copy,
    isContained,
  }: { readonly path: string; readonly copy: boolean; readonly isContained: boolean },
  probes: Probes,
  deadline: Deadline,
): Promise<Outcome<TestFacts>> {
  // The keepalived of the host has another version and other files, and root must not run a program of a container.
  if (isContained)
    return failure('missing', 'keepalived is in a container', [
      fix('Remove --keepalived-test, and run keepalived -t in the container'),
    ])
  const words = ['-t', '-f', path, '-i', config.files.configId]
  const outcome = await probes.command('keepalived', words, deadline)
  if (!outcome.ok) {
    if (outcome.kind !== 'missing') return outcome
    const install = fix('Install keepalived', await installCommand('keepalived', probes))
    return { ...outcome, hint: [install, fix('Otherwise remove --keepalived-test')] }
  }
  const { exitCode, signal, stdout, stderr, cut } = outcome.value
  if (cut)
    return failure('malformed', `its output is longer than the limit of ${formatSize(outputLimits.other)}`, [
      inspect('Run it by hand', 'keepalived -t'),
    ])
  const messages = readMessages(`${stdout}\n${stderr}`, path)
  const unreported = findUnreported(messages, [...config.diagnostics, ...ofHost], path, config, copy)
  return success({
    exitCode,
    signal,
    messages: messages.length,
    remarks: toRemarks(unreported, [config]).remarks,
    scriptUser: otherUserOf(config.read.model),
  })
}

/** Names that keepalived uses in messages without a line. */
function namesOf({ model: { scripts, instances, syncGroups }, parsed }: ReadConfig): string[] {
  const sessions = parsed.trees.bfd.statements.map(({ words }) => ({ name: words[1]?.text }))
  return [...instances, ...syncGroups, ...scripts, ...sessions].flatMap(({ name }) => name ?? [])
}

/** A message of `keepalived -t`, without its prefix. */
interface TestMessage {
  /** undefined if it names no line. */
  readonly line: number | undefined
  /** The file as keepalived names it; undefined for the main file, which its parent process does not name. */
  readonly file: string | undefined
  readonly text: string
}

const placed = new RegExp(`^${messagePlace}(.*)$`)

/**
 * Reads the messages of `keepalived -t`. Each of its processes reads the file and reports the same: the parent
 * `(Line 3) …`, its children `(keepalived.conf: Line 3) …`. Each message is returned once.
 */
export function readMessages(output: string, main: string): TestMessage[] {
  const known = new Map<string, TestMessage>()
  for (const each of output.split('\n')) {
    const whole = each.trim()
    if (whole === '') continue
    const [, file, line, text = whole] = placed.exec(whole) ?? []
    const message = {
      line: line === undefined ? undefined : Number(line),
      file: file === undefined || posix.basename(file) === posix.basename(main) ? undefined : file,
      text,
    }
    known.getOrInsert(`${message.file} ${message.line} ${text}`, message)
  }
  return [...known.values()]
}

/** Matches messages about the kernel or the resolver of this host, not about the configuration. */
const ofThisSystem = /IPVS: Can't initialize|ip_vs|Protocol not available|modprobe|^Invalid smtp server/i
/**
 * Matches messages about insecure scripts.
 * An unprivileged keepalived takes all scripts for insecure, and this check has its own rules for who can change them.
 */
const ofScripts = /^Disabling .*script .* due to insecure|SECURITY VIOLATION|script_security/
/** Matches messages about things that only this host has or lacks. They are no mistake in the file of another host. */
const ofThisHost =
  /interface .* doesn't exist|Unknown interface|Non-existent interface|not found\/accessible|Unable to access script|script_user|default user|uid\/gid|track script \S+ not found/i

/** Messages without a line, and the rules that report the same. */
const equivalents: readonly (readonly [message: RegExp, rule: RegExp])[] = [
  [/(missing|extra) '[{}]'|^Unexpected '\{'|^Extra '\}'|^Unknown keyword '\}'/, /brace|^unknown-block$/],
  [/not found\/accessible|Unable to access script/, /^script-/],
  [/default user|uid\/gid|track script \S+ not found|Invalid startup script/, /^script-user-missing$/],
  [/Non-existent interface/, /^interface-(missing|made-later)$/],
  [/not a regular non-executable file/, /^(main-executable|include-skipped)$/],
  [/Unable to (open|find) .*file|No such file/, /^include-/],
]

/** Matches the rules for a file with wrong bytes. All messages about its lines then follow from that. */
const wrongBytes = /^(utf-16|not-text|byte-order-mark(-alone)?|carriage-return|long-line)$/

/**
 * Messages that no rule of this check reports. A message counts as reported if a diagnostic is about its line, or about
 * a line or block with the same name or address.
 * @param isCopy the file belongs to another host
 */
export function findUnreported(
  messages: readonly TestMessage[],
  diagnostics: readonly ConfigDiagnostic[],
  path: string,
  config: Pick<CheckedConfig, 'read'>,
  isCopy: boolean,
): ConfigDiagnostic[] {
  if (diagnostics.some(({ rule }) => wrongBytes.test(rule))) return []
  const known = new Set(namesOf(config.read))
  const marks = diagnostics.flatMap(listMarks)
  const places = new Set(marks.map(({ file, line }) => `${posix.basename(file)}:${line}`))
  const rules = uniq(diagnostics.map(({ rule }) => rule))
  const nestings = new Set(marks.map(indexNestings([config], marks, listLimit)))
  const words = new Set(uniq([...nestings].flat(2)).flatMap(listWords))
  for (const { values } of diagnostics) if (values?.keyword !== undefined) words.add(String(values.keyword))
  const isReported = ({ line, file, text }: TestMessage) =>
    (line !== undefined && places.has(`${posix.basename(file ?? path)}:${line}`)) ||
    equivalents.some(([message, rule]) => message.test(text) && rules.some(each => rule.test(each))) ||
    namesIn(text, known).some(name => words.has(name))
  const isForeign = ({ text }: TestMessage) =>
    ofThisSystem.test(text) || ofScripts.test(text) || (isCopy && ofThisHost.test(text))
  return messages
    .filter(message => !isForeign(message) && !isReported(message))
    .map(message => toDiagnostic(message, path))
}

/** The values of a line, and its addresses and firewall marks as messages write them. */
function listWords({ words }: Statement): string[] {
  const texts = words.map(({ text }) => text)
  return [...texts.slice(1), ...namesIn(texts.join(' '), new Set())]
}

/** Extracts addresses, firewall marks, known names, and words in brackets or quotes from a text. */
function namesIn(text: string, known: ReadonlySet<string>): string[] {
  const marks = text.matchAll(/\b(?:FWM|fwmark) (\d{1,10})/g)
  const words = text.match(/[\w.:-]+/g) ?? []
  const quoted = text.matchAll(/[('"]([\w.-]{3,64})[)'"]/g)
  return [
    ...[...marks].map(([, number]) => `fwmark ${number}`),
    ...words.flatMap(word => (known.has(word) ? word : (parseAddress(word)?.text ?? []))),
    ...[...quoted].map(([, name = '']) => name),
  ]
}

function toDiagnostic({ line, file, text }: TestMessage, path: string): ConfigDiagnostic {
  const shown = shorten(clean(redactKeepalivedMessage(text.slice(0, 2000))), 200)
  return {
    rule: 'keepalived-says',
    text: `keepalived -t reports: ${shown}`,
    values: { message: shown },
    ...(shown !== text && {
      hint: [inspect('Read its whole message', `keepalived -t -f ${quoteWord(path)}`)],
    }),
    mark: line ? { file: file ?? path, line, column: 1, length: 1 } : undefined,
  }
}
