import { execFileSync } from 'node:child_process'
import { readFileSync, statSync } from 'node:fs'
import { describe, expect, test } from 'vitest'
import { checkRules, configRules } from '../../../lib/checks/keepalived-config/rules.ts'
import type { Remedy } from '../../../lib/cluster/commands/explain/remedy.ts'
import type { Rules } from '../../../lib/host/findings/rule.ts'
import { readFiles } from '../../../lib/host/keepalived-conf/read-config.ts'
import type { fileRules } from '../../../lib/host/keepalived-conf/rules/file.ts'
import { parserRules } from '../../../lib/host/keepalived-conf/rules.ts'
import type { SourceFile } from '../../../lib/host/keepalived-conf/sources.ts'
import { remediesOf } from '../../cluster/commands/explain/steps.ts'
import { configFiles, goodConfig } from '../../support/keepalived-config.ts'
import { makeDirectory } from '../../support/temporary.ts'

const configRemedies: Map<string, Remedy> = remediesOf('check_keepalived_config')
const remedies = [...configRemedies]

test('no two rules have the same remedy', () => {
  const texts = remedies.map(([, { means, fix }]) => JSON.stringify([means, fix]))
  const same = remedies.filter((_, at) => texts.indexOf(texts[at] ?? '') !== at).map(([rule]) => rule)
  expect(same).toEqual([])
})

test('a fix only needs commands that every director has', () => {
  const known =
    /^(?:check_\w+|lvs-checks door|systemctl (?:reload|restart) keepalived|iconv|cp|sed -i|chmod|chown|lvs-checks permissions|useradd --system|(?:apt-get|dnf) install|openssl rand)(?: |$)/
  const commands = remedies.flatMap(([, { fix }]) => fix.flatMap(({ run }) => run ?? []))
  expect(commands.filter(command => !known.test(command))).toEqual([])
})

test('keepalived -t confirms what it reports, and nothing else', () => {
  const table: Rules = configRules
  const wrong = remedies.filter(([rule, { confirm }]) => {
    const isAsked = confirm.some(({ run }) => run?.startsWith('keepalived -t') === true)
    return !Object.hasOwn(checkRules, rule) && isAsked !== (table[rule]?.silence === undefined)
  })
  expect(wrong.map(([rule]) => rule)).toEqual([])
})

test('the remedy of a mistake in the file shows the line, and tests the file again', () => {
  const incomplete = Object.keys(parserRules).filter(rule => {
    const { confirm = [], fix = [] } = configRemedies.get(rule) ?? {}
    return confirm[0]?.shared !== 'show-line' || !fix.some(({ shared }) => shared === 'check-again')
  })
  expect(incomplete).toEqual([])
})

/** Files with one mistake each in their bytes, which the commands of the remedy fix. */
const broken: Readonly<Partial<Record<keyof typeof fileRules, Buffer>>> = {
  'utf-16': Buffer.from(`\ufeff${goodConfig}`, 'utf16le'),
  'nul-byte': Buffer.from(goodConfig.replace('priority', 'priority\0')),
  'byte-order-mark': Buffer.from(`\ufeff${goodConfig}`),
  'byte-order-mark-alone': Buffer.from(`\ufeff# ours\n${goodConfig}`),
  'carriage-return': Buffer.from(goodConfig.replaceAll('\n', '\r')),
  crlf: Buffer.from(goodConfig.replaceAll('\n', '\r\n')),
  'foreign-space': Buffer.from(goodConfig.replace('priority ', 'priority\u00a0')),
  'invisible-character': Buffer.from(goodConfig.replace('priority', 'prio\u200brity')),
  'main-executable': Buffer.from(goodConfig),
}

describe('what is wrong with the bytes of a file', () => {
  test.each(Object.entries(broken))('%s: the commands show it and fix it', (rule, content) => {
    using folder = makeDirectory()
    const file = folder.write('keepalived.conf', content, rule === 'main-executable' ? 0o755 : 0o644)
    const run = (command: string) =>
      execFileSync('/bin/sh', ['-c', command.replaceAll('FILE', file)], { encoding: 'utf8' })
    expect(rulesOf(file)).toContain(rule)
    const { confirm = [], fix = [] } = configRemedies.get(rule) ?? {}
    const seen = confirm.flatMap(step => (step.run?.includes('FILE') === true ? run(step.run) : []))
    expect(seen.join('')).not.toBe('')
    for (const step of fix) if (step.run?.includes('FILE') === true) run(step.run)
    expect(rulesOf(file)).toEqual([])
    expect(readFileSync(file, 'utf8').trim().split(/\s+/)).toEqual(
      (rule === 'byte-order-mark-alone' ? `# ours\n${goodConfig}` : goodConfig).trim().split(/\s+/),
    )
  })
})

/** The rules that report a file, each once. */
function rulesOf(path: string): string[] {
  const status: SourceFile['status'] = (statSync(path).mode & 0o111) === 0 ? 'read' : 'executable'
  const text = status === 'read' ? readFileSync(path, 'latin1') : ''
  const files = configFiles('')
  const main = files.sources.main.map(file => ({ ...file, text, status }))
  const { diagnostics } = readFiles({ ...files, sources: { ...files.sources, main } })
  return [...new Set(diagnostics.map(({ rule }) => rule))]
}
