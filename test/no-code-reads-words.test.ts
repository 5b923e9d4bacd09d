import { globSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { expect, test } from 'vitest'

const root = fileURLToPath(new URL('..', import.meta.url))

/** These names contain our own words, in the directories that judge and report. */
const words = String.raw`(?:\b(?:command|hint|because|sentence|advice|reason|text)|\bformat\w*\([^()]*\))`
const readers = [
  String.raw`${words}\)?\??\.(?:includes|startsWith|endsWith|match|matchAll|replace|replaceAll|split|indexOf)\(`,
  String.raw`\.(?:test|exec)\((?:\w+\??\.)*${words}\)`,
  String.raw`${words} [!=]== (?:'[^']* [^']* [^']* [^']*'|\x60)`,
  String.raw`\bcommand [!=]== (?!undefined|'')`,
].map(source => new RegExp(source))

/** Parsers, probes and gatherers read the words of other programs, and options those of the user. */
const folders = [
  'lib/checks/**/judge.ts',
  'lib/checks/**/judge/*.ts',
  'lib/checks/shared/*.ts',
  'lib/balancers/{registry,pools/*,*/{balancer,tree,connect}}.ts',
  'lib/cluster/{model,predict,diagnose,report}/**/*.ts',
  'lib/cluster/commands/{status,what-if,permissions}/**/*.ts',
  'lib/checks/*/check.ts',
  'lib/cluster/{checks/*,program}.ts',
]

/** Each entry is a part of a line. */
const allowed = [
  // These escape for a shell, a terminal and a mail.
  "command.includes('&&')",
  "command?.includes('|')",
  'clean(text).replace(',
  "text.replaceAll(';', ',')",
  ".split(' | ').map(clean)",
  'command?.split(/; | && /)',
]

const readsWords = (line: string): boolean => readers.some(reader => reader.test(line))

test.each([
  "command?.startsWith('systemctl status keepalived')",
  '/does not know the command/.test(heard.text)',
  'format(phrase).includes(host)',
  'each.because?.endsWith(because)',
  "reason === 'it names no program'",
  'command !== compareFiles',
])('the search finds %s', line => {
  expect(readsWords(line)).toBe(true)
})

test('no judge reads or rewrites a sentence or a command', () => {
  const files = globSync(folders, { cwd: root })
  const found = files.flatMap(file =>
    readFileSync(join(root, file), 'utf8')
      .split('\n')
      .filter(line => readsWords(line) && !allowed.some(each => line.includes(each)))
      .map(line => `${file}: ${line.trim()}`),
  )
  expect(files.length).toBeGreaterThan(100)
  expect(found).toEqual([])
})
