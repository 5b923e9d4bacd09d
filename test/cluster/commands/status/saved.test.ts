import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { afterAll, describe, expect, test } from 'vitest'
import { parts } from '../../../../lib/checks/registry.ts'
import { runStatus } from '../../../../lib/cluster/commands/status/command.ts'
import { runWhatIf } from '../../../../lib/cluster/commands/what-if/command.ts'
import type { Probes } from '../../../../lib/host/probes/probes.ts'
import { realProbes } from '../../../../lib/host/probes/real-probes.ts'
import { makeDirectory } from '../../../support/temporary.ts'
import { pair, probesOf, siteFile, tracking } from '../../lvs-failover/cluster.ts'

const folder = makeDirectory()
afterAll(() => folder[Symbol.dispose]())
const [file, page] = ['look.json', 'page.html'].map(name => join(folder.path, name)) as [string, string]

const withPassword = (priority: number) =>
  tracking(-20, 'authentication {\nauth_type PASS\nauth_pass s3cr3t\n}')(priority)
const hosts = probesOf(pair(withPassword))

/** It can read files, and fails the test at any other question. */
const onlyFiles = new Proxy(realProbes, {
  get: (_, name) =>
    name === 'readFile' ? realProbes.readFile : expect.fail(`--from has used ${String(name)}`),
})

function run(command: typeof runStatus, probes: Probes, words: readonly string[], colour = false) {
  return command(words, new AbortController().signal, {
    checks: parts,
    probes,
    colour,
    siteDirectory: '/none',
  })
}

const live = (command: typeof runStatus, ...words: string[]) =>
  run(command, hosts, ['--site', siteFile, ...words])
const saved = (command: typeof runStatus, ...words: string[]) =>
  run(command, onlyFiles, ['--from', file, ...words])

describe('a saved snapshot', () => {
  test.each([[[]], [['-v']], [['--output', 'prometheus']]])(
    'gives the answer of its run: %j',
    async words => {
      const first = await live(runStatus, '--save', file, '--html', page, ...words)
      const firstPage = readFileSync(page, 'utf8')
      expect(first.stdout).toMatch(/not safe: if chk_haproxy fails|lvs_cluster_weakness_info/)
      expect(await saved(runStatus, '--html', page, ...words)).toEqual(first)
      expect(readFileSync(page, 'utf8')).toBe(firstPage)
      expect(readFileSync(file, 'utf8')).not.toContain('s3cr3t')
    },
  )

  test('gives the same JSON, byte for byte', async () => {
    const { stdout } = await live(runStatus, '--save', file, '--output', 'json', '--since', '1h')
    expect((await saved(runStatus, '--output', 'json')).stdout).toBe(stdout)
  })

  test.each([
    [[]],
    [['--stop', 'lvs1', '--planned', 'lvs2']],
    [['--preference', 'chk_haproxy']],
    [['--reload', 'lvs2']],
  ])('gives the predictions of its moment: %j', async words => {
    await live(runStatus, '--save', file)
    expect(await saved(runWhatIf, ...words)).toEqual(await live(runWhatIf, ...words))
  })

  test('cannot tell what a reboot restores', async () => {
    await live(runStatus, '--save', file)
    expect(await saved(runWhatIf, '--reboot', 'lvs2')).toMatchObject({
      exitCode: 3,
      stdout: expect.stringMatching(/without --from.*next +Make sure that.*later +On lvs2, stop keepalived/s),
    })
  })

  test('names its moment on a terminal', async () => {
    await live(runStatus, '--save', file)
    expect((await run(runStatus, onlyFiles, ['--from', file], true)).stderr).toMatch(
      /^This is the status at \d{4}-/,
    )
  })

  test.each([
    [['--ssh'], '--from asks no host: remove --ssh'],
    [['lvs1'], '--from asks no host: remove the directors'],
    [['--cluster', 'shpo'], "unknown cluster 'shpo'"],
    [['--stop', 'lvs1', '--planned', 'lvs9'], "unknown host 'lvs9'"],
  ])('refuses %j', async (words, text) => {
    await live(runStatus, '--save', file)
    expect(await saved(runWhatIf, ...words)).toMatchObject({
      exitCode: 3,
      stdout: expect.stringContaining(text),
    })
  })

  test('that is cut off is UNKNOWN, with the way out', async () => {
    await live(runStatus, '--save', file)
    folder.write('look.json', readFileSync(file, 'utf8').slice(0, 500))
    expect(await saved(runStatus)).toMatchObject({
      exitCode: 3,
      stdout: expect.stringMatching(/look.json': it is cut off or damaged: .* position 500.*. Save it again/),
    })
  })

  test('that cannot be written does not hide the answer', async () => {
    expect(await live(runStatus, '--save', '/none/look.json')).toMatchObject({
      exitCode: 3,
      stdout: expect.stringMatching(/^shop is OK.*cannot write '\/none\/look.json'/s),
    })
  })
})
