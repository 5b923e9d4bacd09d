import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { parts } from '../../lib/checks/registry.ts'
import { runStatus } from '../../lib/cluster/commands/status/command.ts'
import { runWhatIf } from '../../lib/cluster/commands/what-if/command.ts'
import { realProbes } from '../../lib/host/probes/real-probes.ts'
import { ask } from '../cluster/pager/support.ts'
import { judgeAgain } from '../lab/runner/answers.ts'
import { readSnapshot } from '../lab/runner/recorded.ts'
import { readRecording } from '../lab/runner/recordings.ts'
import { openSnapshot, readTexts } from '../lab/runner/snapshot-files.ts'
import { makeDirectory } from '../support/temporary.ts'

// Each block without a language is the answer to a look at a real cluster. `vitest run test/docs/examples -u` renews them.

const root: string = join(import.meta.dirname, '../..')
const looks: Map<string, string> = readTexts(new URL('../fixtures/docs/looks.txt.zst', import.meta.url))
looks.set('database-full', readSnapshot('pairs/postgresql-is-full'))

const readHandbook = (scenario: string) => readRecording(`shapes/dr-handbook/${scenario}`)
looks.set('handbook', readHandbook('healthy').looks.ssh ?? '')
looks.set('handbook-service-stopped', readHandbook('service-stopped').looks.ssh ?? '')

/** Gets the first line of a block, and returns the whole block. */
type Example = (firstLine: string) => string | Promise<string>

async function answer(look: string, command: string): Promise<string> {
  using folder = makeDirectory()
  folder.write('look.json', looks.get(look) ?? '')
  const [, , verb, ...words] = command.replace(/ lvs1 lvs2 --ssh| sudo/g, '').split(' ')
  const program = { checks: parts, probes: realProbes, siteDirectory: '/none', colour: false }
  const run = verb === 'status' ? runStatus : runWhatIf
  const argv: string[] = ['--from', join(folder.path, 'look.json'), ...words]
  return (await run(argv, new AbortController().signal, program)).stdout
}

/** The command in the first line, and the part of its output that matches. */
const typed =
  (look: string, part: RegExp = /.*/s): Example =>
  async command =>
    `${command}\n${part.exec(await answer(look, command))?.[0]}`

const mail =
  (look: string, about: string): Example =>
  () =>
    `${ask(openSnapshot(looks.get(look) ?? ''), '--about', about).line}\n`

/** The first line of the result of a check. */
const checked =
  (scene: string, command: string): Example =>
  async () => {
    const call = readHandbook(scene).answers?.find(({ by }) => by.endsWith(`: ${command}`))
    return `${call && (await judgeAgain(call)).text.split('\n')[0]}\n`
  }

const readme: readonly Example[] = [
  checked('service-stopped', 'check_ipvs_drift'),
  typed('handbook-service-stopped'),
  typed('handbook'),
]

const guide: readonly Example[] = [
  typed('healthy'),
  mail('standby-stopped', 'redundancy'),
  typed('real-server-down'),
  typed('vip-stays'),
  typed('healthy'),
  typed('healthy'),
  typed('master-stopped', /.+\n/),
  typed('healthy'),
]

test.each<[string, readonly Example[]]>([
  ['README.md', readme],
  ['README.zh-CN.md', readme],
  ['docs/guide.md', guide],
  ['docs/guide.zh-CN.md', guide],
])('the examples in %s are real answers', async (name, examples) => {
  const pieces: string[] = readFileSync(join(root, name), 'utf8').split(/(?<=\n\n```\n)([^`]*)(?=```\n)/)
  expect(pieces).toHaveLength(2 * examples.length + 1)
  for (const [index, example] of examples.entries())
    pieces[2 * index + 1] = await example(pieces[2 * index + 1]?.split('\n')[0] ?? '')
  await expect(pieces.join('')).toMatchFileSnapshot(join(root, name))
})
