import { globSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect } from 'vitest'
import { registry } from '../../../lib/cluster/registry.ts'
import { root as project } from '../../../scripts/build/bundle.ts'
import type { BareHost } from '../../support/bare-host.ts'
import { type Run, runProgram } from '../../support/binary.ts'
import { makeHost } from '../../support/hosts/namespaces.ts'

const checks: string[] = Object.keys(registry)
const subcommands: string[] = [
  'status',
  'init',
  'explain',
  'objects',
  'permissions',
  'diff',
  'door',
  'try-script',
  'setup',
  'ssh-setup',
  'serve',
  'docs',
]
/** The PATH of root on Debian. */
const usualPath = '/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin'

/** The values that a reader enters for the words in capitals. */
const placeholders: Readonly<Record<string, string>> = {
  ADDRESS: '192.0.2.21',
  CHECK: 'check_lvs_realserver',
  DIR: '.',
  FILE: 'shop.yaml',
  FORMAT: 'nagios',
  GATEWAY: '192.0.2.1',
  MAC: '00:00:5e:00:53:01',
  NAME: 'lvs1',
  NETWORK: '198.51.100.0/24',
  OBJECT: 'director',
  PAGE: 'guide',
  PORT: '80',
  RIP: '192.0.2.21',
  RULE: 'vip-not-bound',
  VERSION: '2.2.7',
  VIP: '192.0.2.10',
}

/**
 * Types lines into a shell of root, on a new host with the same files. A check there cannot reach the addresses of the examples,
 * and cannot take the keepalived of another test for a container.
 */
export async function type(root: BareHost, lines: string, path = usualPath, seconds = 300): Promise<Run> {
  await using host = await makeHost('localhost', { root: root.folder })
  return await host.run(['bash', '-e'], { env: { HOME: '/root' }, seconds, stdin: `PATH=${path}\n${lines}` })
}

/** Like `type`, but every command must succeed. Returns the output. */
export async function mustType(...words: Parameters<typeof type>): Promise<string> {
  const { exitCode, stdout, stderr } = await type(...words)
  expect(exitCode, `${words[1]}\n${stdout}${stderr}`).toBe(0)
  return stdout
}

/** The commands in a section of docs/install.md, or of another page. */
export function readInstallSteps(title: string, name: string = 'install'): string[] {
  const page = readFileSync(join(project, `docs/${name}.md`), 'utf8')
  const section = page.split(/^#+ /m).find(each => each.startsWith(`${title}\n`)) ?? ''
  const blocks = [...section.matchAll(/^```sh\n([\s\S]*?)^```$/gm)].map(([, block = '']) => block)
  expect(blocks, title).not.toEqual([])
  // A bare host has no sudo.
  return blocks.map(block => block.replace(/^sudo /gm, ''))
}

/** `lvs-checks status` gives its answer for a host that is not part of a cluster. */
export async function expectStatus(root: BareHost, path = usualPath): Promise<void> {
  expect(await type(root, 'lvs-checks status', path)).toMatchObject({
    exitCode: 3,
    stdout: expect.stringMatching(/^\S+ is UNKNOWN: this host is neither a director nor a real server/),
    stderr: '',
  })
}

/** Tries our own commands, units and files that `--help`, man pages, remedies and hints name. */
export async function expectPrintedCommandsWork(root: BareHost): Promise<void> {
  const text = await gatherTexts(root)
  expect(text.match(/\bdocs\/\S+|\b[\w-]+\.md\b/g), 'pages of a checkout').toBeNull()

  const commands = findCommands(text)
  expect(commands).toEqual(expect.arrayContaining(['check_keepalived_config', 'lvs-checks docs guide']))
  // Some commands run until somebody ends them.
  const script = commands.map(each => `echo '@@@'; timeout 2 ${each} </dev/null 2>&1 || echo "exit $?"`)
  const lines = ['mount --no-mtab -t tmpfs tmpfs /run', 'cd /run', ...script]
  const [, ...outputs] = (await mustType(root, lines.join('\n'))).split('@@@\n')
  const failed = commands.flatMap((command, at) => {
    const output = outputs[at] ?? ''
    return isRefused(output) ? [`${command}: ${output.split('\n')[0]}`] : []
  })
  expect(failed).toEqual([])

  const units = new Set(text.match(/lvs-checks@[a-z]\w+/g))
  expect(units).toContain('lvs-checks@nagios')
  for (const verb of ['enable', 'disable']) {
    const { exitCode, stderr } = await runProgram(['systemctl', `--root=${root.folder}`, verb, ...units])
    expect(exitCode, stderr).toBe(0)
  }
}

/** The shell or the program has not understood the command, or it is incomplete. A file of an example may be missing. */
function isRefused(output: string): boolean {
  const misuse =
    /^[A-Z ]+ UNKNOWN - (?:unknown |-[\w-]+:? (?!cannot read .*: no such file)|the manual is not|.*(?:, see --help|(?:missing|given): use))/
  return misuse.test(output) || /^exit (?!(?:[123]|124)$)\d+$/m.test(output)
}

async function gatherTexts(root: BareHost): Promise<string> {
  const helps = ['', ...subcommands, ...checks].map(name => `lvs-checks ${name} --help || true`)
  const manuals = ['lvs-checks', ...checks].map(
    name => `zcat -f "$(ls /usr/{,local/}share/man/man1/${name}.1* 2>/dev/null)"`,
  )
  const installed = await mustType(root, [...helps, ...manuals].join('\n'))
  // The pages contain the remedies without the line breaks of `lvs-checks explain`.
  const others = globSync(['docs/rules/*.md', 'test/**/wording.txt'], { cwd: project }).map(file =>
    readFileSync(join(project, file), 'utf8').replace(/\[[^\]]*\]\([^)]*\)/g, ''),
  )
  const plain: string = installed.replace(/\\f[BIRP]|\\&|\\%/g, '').replaceAll('\\-', '-')
  // The source of a man page may break a line between an option and its value.
  return [plain.replace(/(?<= --[a-z-]+)\n(?=[A-Z]+\b)/g, ' '), ...others].join('\n')
}

/** A command ends at the first word of the sentence around it. */
function findCommands(text: string): string[] {
  const start = [
    String.raw`lvs-checks (?:docs|explain|objects) (?!again\b)[\w./-]*\w`,
    `lvs-checks (?:${subcommands.join('|')}|install|CHECK)`,
    ...checks,
  ].join('|')
  // A plain word is the value of an option only if the command visibly ends or continues after it.
  const option = String.raw`--?[a-zA-Z46][\w-]*(?: [a-z]+(?=\x60|$| -))?`
  const operand = String.raw`(?=[A-Z/]|[a-z]*(?:[\d=_@]|\.\w|:/))[\w./:=,%@-]*[\w/:%]`
  const command = new RegExp(String.raw`(?<![\w/-])(?:${start})\b(?: (?:${option}|${operand}))*`, 'gm')
  const found = [...text.matchAll(command)]
    .map(({ 0: words, index }) => {
      const isCall = words.includes(' ') || /(?:[Rr]un |[:;] |\x60)$/.test(text.slice(index - 4, index))
      const isName = /^ (?:\[|\.\.\.|has)/.test(text.slice(index + words.length, index + words.length + 4))
      // A name in a sentence or in a synopsis must only be on the PATH.
      return isCall && !isName ? words : `${words} --help`
    })
    // The first line of --help has a name and a version.
    .filter(each => !/ \d+\.\d+\.\d+$/.test(each))
    // Other commands read FILE as a site file, so this one must not write it.
    .map(each => each.replace('--save FILE', '--save snapshot.json'))
    .map(each => each.replace(/\b[A-Z]+\b/g, word => placeholders[word] ?? word))
  return [...new Set(found)]
}
