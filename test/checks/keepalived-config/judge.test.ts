import fc from 'fast-check'
import { describe, expect, test } from 'vitest'
import { check } from '../../../lib/checks/keepalived-config/check.ts'
import { success } from '../../../lib/host/probes/outcome.ts'
import { exitCodes } from '../../../lib/plugin/result/state.ts'
import { run } from '../../../lib/plugin/run/run.ts'
import {
  configFiles,
  edit,
  goodConfig,
  inVirtualServer,
  mainPath,
  peerConfig,
  probesOf,
  signed,
} from '../../support/keepalived-config.ts'
import { parseOutput } from '../../support/output.ts'
import { testScenarios } from '../../support/scenario.ts'
import { bySweep } from '../../support/sweep.ts'
import { backup, backupMistakes } from './mistakes/backup.ts'
import { fileMistakes } from './mistakes/file.ts'
import { globalMistakes } from './mistakes/global.ts'
import { hostMistakes } from './mistakes/host.ts'
import { testMistakes } from './mistakes/keepalived-test.ts'
import { pair, peerMistakes, peerPath } from './mistakes/pair.ts'
import { pitfallMistakes } from './mistakes/pitfalls.ts'
import { readingMistakes } from './mistakes/reading.ts'
import { syntaxMistakes } from './mistakes/syntax.ts'
import { virtualServerMistakes } from './mistakes/virtual-server.ts'
import { vrrpMistakes } from './mistakes/vrrp.ts'

testScenarios(check, import.meta.dirname, {
  ...readingMistakes,
  ...fileMistakes,
  ...syntaxMistakes,
  ...globalMistakes,
  ...vrrpMistakes,
  ...virtualServerMistakes,
  ...hostMistakes,
  ...pitfallMistakes,
  ...peerMistakes,
  ...backupMistakes,
  ...testMistakes,
})

async function call(
  { argv = [], probes }: { argv?: readonly string[]; probes: ReturnType<typeof probesOf> },
  ...more: readonly string[]
) {
  const { exitCode, stdout } = await run(check, [...argv, ...more], new AbortController().signal, {
    probes,
    colour: false,
  })
  return { exitCode, stdout, ...parseOutput(stdout) }
}
const on = (text: string) => ({ probes: probesOf({ configs: { [mainPath]: success(configFiles(text)) } }) })

describe('the output', () => {
  test('performance data', async () => {
    const { perfdata } = await call(on(goodConfig))
    expect(Object.fromEntries(perfdata.map(({ label, value }) => [label, value]))).toEqual({
      errors: 0,
      warnings: 0,
      advice: 0,
      files: 1,
      lines: 42,
      vrrp_instances: 1,
      virtual_servers: 1,
      real_servers: 2,
    })
  })

  test('an included file is counted', async () => {
    const files = configFiles(`${goodConfig}include web.conf\n`, { includes: { 'web.conf': '# web\n' } })
    const { perfdata } = await call({ probes: probesOf({ configs: { [mainPath]: success(files) } }) })
    expect(perfdata).toContainEqual(expect.objectContaining({ label: 'files', value: 2 }))
  })

  test('the age of a backup', async () => {
    const { perfdata } = await call(backup(goodConfig))
    const age = perfdata.find(({ label }) => label === 'backup_age')
    expect(age?.value).toBeGreaterThanOrEqual(3 * 86_400)
    expect(age?.value).toBeLessThan(3 * 86_400 + 100)
  })

  test('-v shows the line, with a caret below the word', async () => {
    const { more } = await call(on(edit('advert_int 1', '\tadvert_intt 1')), '-v')
    expect(more.slice(1)).toEqual([
      expect.stringMatching(
        /^ {2}\\_ \[WARNING\] .*'advert_intt'.* See \/etc\/keepalived\/keepalived\.conf:10:6$/,
      ),
      expect.stringMatching(/^ {4}hint: .*advert_int/),
      expect.stringMatching(/^ {4}hint: The directors must agree on this/),
      '    more: lvs-checks explain unknown-keyword',
      '      advert_intt 1',
      '      ^^^^^^^^^^^',
    ])
  })

  test('-v shows a difference with its lines in both files', async () => {
    const peer = edit('virtual_router_id 51', 'virtual_router_id 52', peerConfig)
    const { more } = await call(pair(goodConfig, peer), '-v')
    expect(more.join('\n')).toMatch(
      /virtual_router_id 51\n.*\n.*\/var\/backups\/lvs2\.conf:8:23\n.*virtual_router_id 52/,
    )
  })

  test('the state of a rule can be changed', async () => {
    const mistyped = on(edit('advert_int 1', 'advert_intt 1'))
    expect(await call(mistyped, '--state', 'unknown-keyword=critical')).toMatchObject({ state: 'CRITICAL' })
    expect(await call(mistyped, '--state', 'unknown-keyword=ok')).toMatchObject({ state: 'OK' })
  })

  test('advice is OK, and WARNING with --strict or --state', async () => {
    const old = on(inVirtualServer('nat_mask 255.255.255.0'))
    const usual = await call(old)
    expect(usual).toMatchObject({ state: 'OK', sentence: expect.stringMatching(/ \(1 piece of advice\)$/) })
    expect(usual.perfdata).toContainEqual(expect.objectContaining({ label: 'advice', value: 1 }))
    expect(usual.more.join('\n')).toMatch(
      /\[ADVICE\] .*'nat_mask'.*\n +hint: .*\n +more: lvs-checks explain no-effect/,
    )
    expect(await call(old, '--strict')).toMatchObject({ state: 'WARNING' })
    expect(await call(old, '--state', 'no-effect=critical')).toMatchObject({ state: 'CRITICAL' })
    expect(await call(old, '--strict', '--state', 'no-effect=ok')).toMatchObject({ state: 'OK' })
  })

  test('hundreds of mistakes stay within what NRPE passes', async () => {
    const { state, stdout, perfdata } = await call(on(goodConfig + 'nonsense here\n'.repeat(450)), '-v')
    expect(state).toBe('WARNING')
    expect(Buffer.byteLength(stdout)).toBeLessThan(61_440)
    expect(perfdata).toContainEqual(expect.objectContaining({ label: 'warnings', value: 450 }))
  })
})

test.each([
  ['7', 'OK'],
  ['2', 'WARNING'],
  ['26h', 'WARNING'],
  ['100h', 'OK'],
  ['4:10d', 'WARNING'],
])('--backup-age %s for a backup of 3 days: %s', async (range, state) => {
  expect(await call(backup(goodConfig, '--backup-age', range))).toMatchObject({ state })
})

describe('secrets', () => {
  const texts = [
    edit('auth_pass hunter2', 'auth_pas hunter2'),
    edit('auth_pass hunter2', 'auth_pass hunter2hunter2'),
    edit('auth_pass hunter2', 'auth_pass hunter2 extra'),
    edit('auth_pass hunter2', 'auth_pass hunter2#x'),
    edit('auth_pass hunter2', 'auth_pass "hunter2'),
    `$ITS=hunter2\n${edit('auth_pass hunter2', 'auth_pass ${ITS}')}`,
    `$ITS=hunter2\u00a0\n${edit('auth_pass hunter2', 'auth_pass $ITS')}`,
    edit('    virtual_router_id 51\n', ''),
    edit('vrrp_instance VI_1 {', 'vrrp_instance VI_1'),
    edit('vrrp_instance VI_1', 'vrrp_instanze VI_1'),
    edit('    authentication {', '    authentication'),
    `${goodConfig}}\n`,
    signed(goodConfig, 'key 1 hunter2hunter2'),
    signed(goodConfig, 'key hunter2 1\nkye 2 hunter2\nhunter2xx\nmode hunter2\nkey 3 file:/hunter2'),
    `$IT=hunter2hunter2\n${signed(goodConfig, 'key 1 $IT\n$IT x')}`,
    `$IT=hunter2hunter2hunter2hunter2hunter2\n$IT x\n${signed(goodConfig, 'key 1 $IT')}`,
  ]

  test.each(texts)('are never shown: %#', async text => {
    const world = {
      configs: {
        [mainPath]: success(configFiles(text)),
        [peerPath]: success(configFiles(edit('hunter2', 'letmein1', peerConfig), { path: peerPath })),
      },
      commands: {
        keepalived: success({
          exitCode: 5,
          stderr: "(Line 13) Unknown keyword 'auth_pas' auth_pass hunter2\n",
        }),
      },
    }
    for (const words of [['-v'], ['-vvv'], ['-vvv', '--output', 'json']]) {
      const argv = [...words, '--peer', peerPath, '--keepalived-test']
      const options = { probes: probesOf(world), colour: false }
      const { stdout } = await run(check, argv, new AbortController().signal, options)
      expect(stdout).not.toMatch(/hunter2|letmein/)
    }
  })
})

/** Configurations as a slip of the hand leaves them. */
const mutilated = fc
  .array(
    fc.record({
      at: fc.nat(goodConfig.length),
      drop: fc.nat(12),
      put: fc.constantFrom(
        ...['', '', '{', '}', '\n', '"', '#', '\t', ' ', '\0', '\r', '$', '@', '~SEQ(', 'x', '\u00a0'],
      ),
    }),
    { minLength: 1, maxLength: 6 },
  )
  .map(slips =>
    slips.reduce((text, { at, drop, put }) => text.slice(0, at) + put + text.slice(at + drop), goodConfig),
  )

test('whatever is in the files, there is a verdict', async () => {
  await fc.assert(
    fc.asyncProperty(mutilated, mutilated, async (own, peer) => {
      const { exitCode, state, sentence } = await call(pair(own, peer), '-vvv')
      expect(exitCode).toBe(exitCodes[state])
      expect(sentence).not.toContain('internal error')
    }),
    { numRuns: bySweep(10, 200) },
  )
})

test.each([
  [['--peer-id', 'lvs2'], '--peer'],
  [['--backup-age', '7'], '--backup'],
  [['--backup', '/x', '--backup-age', 'soon'], 'soon'],
  [['--keepalived-version', 'new'], 'new'],
  [['a.conf', 'b.conf'], '--config'],
])('options that cannot be: %j', async (argv, name) => {
  const { state, sentence } = await call(on(goodConfig), ...argv)
  expect(state).toBe('UNKNOWN')
  expect(sentence).toContain(name)
})
