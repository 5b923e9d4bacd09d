import { type ChildProcess, spawn } from 'node:child_process'
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { publish } from '../../../../../lib/cluster/commands/objects/publish/publish.ts'
import { formatHint } from '../../../../../lib/plugin/result/action.ts'
import { runProgram } from '../../../../support/binary.ts'
import { within } from '../../../../support/deadline.ts'
import { need } from '../../../../support/need.ts'
import { isAlive } from '../../../../support/process.ts'
import { makeDirectory } from '../../../../support/temporary.ts'
import { wordsFor } from './publish-words.ts'
import {
  contentOf,
  host,
  type LiveNagios,
  makeNagios,
  nagiosFilesOf,
  ownTemporary,
  publicationOf,
  run,
  service,
} from './support.ts'

const old = host('director1') + service('a', 'director1')
const fresh = old + host('director2') + service('a', 'director2')

/** A Nagios that takes a minute: the real one has finished before a test can stop it. */
function slowNagios(live: LiveNagios): string {
  return live.write(
    'slow',
    '#!/bin/sh\necho $$ > "$(dirname "$0")/pid"\nsleep 60\nexec nagios4 "$@"\n',
    0o755,
  )
}

async function pidOfSlow(live: LiveNagios): Promise<number> {
  const read = () => {
    try {
      return Number(readFileSync(join(live.path, 'pid'), 'utf8'))
    } catch {
      return 0
    }
  }
  await expect.poll(read, { timeout: 10_000 }).toBeGreaterThan(0)
  return read()
}

async function ended(child: ChildProcess): Promise<string> {
  const parts: Buffer[] = []
  child.stdout?.on('data', (part: Buffer) => parts.push(part))
  await new Promise(resolve => child.once('close', resolve))
  return Buffer.concat(parts).toString('utf8')
}

need('nagios4', 'root')('a run that is stopped while Nagios verifies', () => {
  test.each(['SIGTERM', 'SIGINT'] as const)('by %s changes nothing and leaves nothing', async signal => {
    using live = makeNagios()
    using temporary = ownTemporary()
    await run(nagiosFilesOf(live, { 'web.cfg': old }))
    const before = contentOf(live.folder)
    const [node = '', ...argv] = wordsFor(nagiosFilesOf(live, { 'web.cfg': fresh }), {
      program: slowNagios(live),
    })
    const child = spawn(node, argv, { stdio: ['ignore', 'pipe', 'inherit'] })
    const output = ended(child)
    const pid = await pidOfSlow(live)
    expect(Object.keys(contentOf(live.folder))).toContain('.web.cfg.lvs-checks-new')
    child.kill(signal)
    expect(JSON.parse(await output).refused).toHaveLength(1)
    expect(contentOf(live.folder)).toEqual(before)
    expect(temporary.list().filter(name => name.startsWith('lvs-checks-'))).toEqual([])
    await expect.poll(() => isAlive(pid)).toBe(false)
  })

  test('by its deadline changes nothing and leaves nothing', async () => {
    using live = makeNagios()
    const report = await within(0.3, deadline =>
      publish(nagiosFilesOf(live, { 'web.cfg': old }), deadline, { program: slowNagios(live) }),
    )
    expect(formatHint(report.refused[0]?.hint)).toContain('--timeout')
    expect(contentOf(live.folder)).toEqual({})
  })

  test('by SIGKILL leaves no incomplete file, and the next run cleans up', async () => {
    using live = makeNagios()
    using temporary = ownTemporary()
    await run(nagiosFilesOf(live, { 'web.cfg': old }))
    const before = contentOf(live.folder)
    const [node = '', ...argv] = wordsFor(nagiosFilesOf(live, { 'web.cfg': fresh }), {
      program: slowNagios(live),
    })
    const child = spawn(node, argv, { stdio: 'ignore' })
    const pid = await pidOfSlow(live)
    const gone = ended(child)
    child.kill('SIGKILL')
    await gone
    process.kill(-pid, 'SIGKILL')
    const left = contentOf(live.folder)
    expect(Object.keys(left)).toEqual(['.web.cfg.lvs-checks-new', 'web.cfg'])
    expect(left['web.cfg']).toBe(before['web.cfg'])
    expect(live.verify()).toMatchObject({ exitCode: 0, stdout: expect.stringMatching(/Checked 2 services/) })
    expect(await run(nagiosFilesOf(live, { 'web.cfg': old }))).toMatchObject({
      unchanged: ['web.cfg'],
      refused: [],
    })
    expect(contentOf(live.folder)).toEqual(before)
    expect(temporary.list().filter(name => name.startsWith('lvs-checks-'))).toEqual([])
  })
})

need('root', 'netns')('a file system that is full', () => {
  test('keeps the old files and nothing else', async () => {
    using folder = makeDirectory()
    const publication = publicationOf(folder.path, { 'a.cfg': '# one\n' })
    const large = publicationOf(folder.path, { 'b.cfg': '# two\n', 'a.cfg': `# ${'x'.repeat(100_000)}\n` })
    const script = `mount -t tmpfs -o size=64k none "$1" && shift && "$1" "$2" "$3" && "$1" "$2" "$4" && find "$5"`
    const [node = '', file = '', first = ''] = wordsFor(publication)
    const [, , second = ''] = wordsFor(large)
    const words = [
      'unshare',
      '-m',
      'sh',
      '-c',
      script,
      'sh',
      folder.path,
      node,
      file,
      first,
      second,
      folder.path,
    ]
    const { stdout } = await runProgram(words)
    expect(stdout).toContain(`cannot write '${folder.path}/a.cfg': the file system is full`)
    expect(stdout.slice(stdout.lastIndexOf('}') + 1).split('\n')).toEqual([
      folder.path,
      `${folder.path}/a.cfg`,
      '',
    ])
  })
})
