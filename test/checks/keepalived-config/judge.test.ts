import fc from 'fast-check'
import { describe, expect, test } from 'vitest'
import { runCommand } from '../../../lib/core/action.ts'
import { exitCodes } from '../../../lib/core/state.ts'
import { failure, success } from '../../../lib/probe/outcome.ts'
import { run } from '../../../lib/runtime/run.ts'
import { check } from '../../../plugins/check_keepalived_config.ts'
import {
  configFiles,
  edit,
  goodConfig,
  inInstance,
  inVirtualServer,
  mainPath,
  peerConfig,
  probesOf,
  signed,
  type World,
} from '../../support/keepalived-config.ts'
import { parseOutput } from '../../support/output.ts'
import { type Scenarios, testScenarios } from '../../support/scenario.ts'
import { fileMistakes } from './mistakes/file.ts'
import { globalMistakes } from './mistakes/global.ts'
import { hostMistakes } from './mistakes/host.ts'
import { pair, peerMistakes, peerPath } from './mistakes/peer.ts'
import { syntaxMistakes } from './mistakes/syntax.ts'
import { virtualServerMistakes } from './mistakes/virtual-server.ts'
import { vrrpMistakes } from './mistakes/vrrp.ts'

const day = 86_400_000
const configs = { [mainPath]: success(configFiles(goodConfig)) }
const hint = `setfacl -m u:nagios:r ${mainPath}`
const unreadable = (...answer: Parameters<typeof failure>) => ({
  probes: probesOf({ configs: { [mainPath]: failure(...answer) } }),
})

const reading: Scenarios = {
  'a good configuration': {
    probes: probesOf({ configs }),
    state: 'OK',
    names: [mainPath, '1 VRRP instance', '1 virtual server', '2 real servers'],
  },
  'keepalived.conf does not exist': {
    ...unreadable('missing', `cannot read '${mainPath}': no such file`),
    state: 'UNKNOWN',
    rules: ['config-missing'],
    names: [mainPath],
  },
  'keepalived.conf cannot be read by this user': {
    ...unreadable('denied', `cannot read '${mainPath}': permission denied`, [runCommand(hint)]),
    state: 'UNKNOWN',
    rules: ['config-unreadable'],
    names: [mainPath],
    hints: [hint],
  },
  'keepalived.conf is too long': {
    ...unreadable('malformed', `'${mainPath}' has 2147483648 bytes`),
    state: 'UNKNOWN',
    rules: ['config-unreadable'],
  },
  'keepalived.conf is not read in time': {
    ...unreadable('timeout', `cannot read '${mainPath}': no answer within 10 s`),
    state: 'UNKNOWN',
    rules: ['config-unreadable'],
  },
  ...conditions(),
}

/** Lines with @, which are for one director each. */
function conditions(): Scenarios {
  const on = (text: string) => ({ probes: probesOf({ configs: { [mainPath]: success(configFiles(text)) } }) })
  const both = edit('    priority 200', '    @lvs1 priority 200\n    @lvs2 priority 100')
  return {
    'lines with @ for both directors': { ...on(both), state: 'OK' },
    'lines with @ for the other director only': {
      ...on(edit('    priority 200', '    priority 200\n    @lvs2 priority 100')),
      state: 'OK',
    },
    'a copy on the monitoring host, with lines for two directors': {
      argv: ['--copy'],
      ...on(both.replaceAll('@lvs1', '@d1')),
      state: 'UNKNOWN',
      rules: ['config-id'],
      names: ['d1', 'lvs2'],
      hints: ['--config-id d1'],
    },
    '--config-id that no line has': {
      argv: ['--config-id', 'lvs3'],
      ...on(both),
      state: 'UNKNOWN',
      rules: ['config-id', 'priority-missing'],
      names: ['lvs3', '@lvs1', '@lvs2'],
    },
    'all lines are for other directors': {
      ...on('@a global_defs {\n@b }\n'),
      state: 'UNKNOWN',
      rules: ['config-id'],
      names: ['lvs1', '@a', '@b'],
      hints: ['ps -C keepalived -o args='],
    },
  }
}

const backupPath = '/var/backups/keepalived.conf'
const backup = (content: string, ...argv: readonly string[]) => ({
  argv: ['--backup', backupPath, ...argv],
  probes: probesOf({
    configs,
    files: { [backupPath]: { modified: Date.now() - 3 * day } },
    contents: { [backupPath]: success(content) },
  }),
})

const backups: Scenarios = {
  'a backup with the same content': { ...backup(goodConfig), state: 'OK' },
  'a backup with another content': {
    ...backup(peerConfig),
    state: 'WARNING',
    rules: ['backup-differs'],
    names: [backupPath, 'line 2'],
    hints: [`diff ${backupPath} ${mainPath}`],
  },
  'a backup with CR LF': {
    ...backup(goodConfig.replaceAll('\n', '\r\n')),
    state: 'WARNING',
    rules: ['backup-line-ends'],
    names: [backupPath],
  },
  'a backup of 3 days, with --backup-age 7': { ...backup(goodConfig, '--backup-age', '7'), state: 'OK' },
  'a backup of 3 days, with --backup-age 26h': {
    ...backup(goodConfig, '--backup-age', '26h'),
    state: 'WARNING',
    rules: ['backup-age'],
    names: ['3 days', '26 hours'],
  },
  'no backup': {
    argv: ['--backup', backupPath],
    probes: probesOf({ configs }),
    state: 'WARNING',
    rules: ['backup-missing'],
    names: [backupPath],
  },
  'a backup that cannot be read': {
    argv: ['--backup', backupPath],
    probes: probesOf({
      configs,
      files: { [backupPath]: {} },
      contents: { [backupPath]: failure('denied', `cannot read '${backupPath}': permission denied`) },
    }),
    state: 'UNKNOWN',
    rules: ['backup-unreadable'],
    names: [backupPath],
  },
  'a folder of backups without that of an include': {
    argv: ['--backup', '/backup'],
    probes: probesOf({
      configs: {
        [mainPath]: success(
          configFiles(`${goodConfig}include web.conf\n`, { includes: { 'web.conf': '# web\n' } }),
        ),
      },
      files: { '/backup': { type: 'directory' }, '/backup/keepalived.conf': {} },
      contents: { '/backup/keepalived.conf': success(`${goodConfig}include web.conf\n`) },
    }),
    state: 'WARNING',
    rules: ['backup-missing'],
    names: ['/backup/web.conf'],
  },
}

const test7 = `(${mainPath}: Line 7) WARNING - interface eth0 for vrrp_instance VI_1 doesn't exist\n`
const keepalived = (printed: NonNullable<World['commands']>[string], config = goodConfig) => ({
  argv: ['--keepalived-test'],
  probes: probesOf({
    configs: { [mainPath]: success(configFiles(config)) },
    files: { '/bin/true': { mode: 0o755 } },
    contents: { '/etc/passwd': success('nobody:x:65534:65534::/:/usr/sbin/nologin\n') },
    commands: { keepalived: printed },
  }),
})

const keepalivedTest: Scenarios = {
  'keepalived -t reports nothing': { ...keepalived(success({})), state: 'OK' },
  'keepalived -t reports something that no rule reports': {
    ...keepalived(success({ exitCode: 5, stderr: test7.repeat(3) })),
    state: 'WARNING',
    rules: ['keepalived-says'],
    names: ['interface eth0 for vrrp_instance VI_1'],
  },
  'keepalived -t reports an interface, with --copy': {
    ...keepalived(success({ exitCode: 5, stderr: test7 })),
    argv: ['--keepalived-test', '--copy'],
    state: 'OK',
  },
  'keepalived -t reports the same as a rule': {
    ...keepalived(
      success({
        exitCode: 5,
        stderr: `${test7.replace('eth0', 'eht0')}Non-existent interface specified in configuration\n`,
      }),
      edit('interface eth0', 'interface eht0'),
    ),
    state: 'CRITICAL',
    rules: ['interface-missing'],
  },
  'keepalived -t fails without a message': {
    ...keepalived(success({ exitCode: 4 })),
    state: 'WARNING',
    rules: ['keepalived-says'],
    names: ['4'],
  },
  'keepalived is not installed': {
    ...keepalived(failure('missing', 'keepalived is not installed')),
    state: 'UNKNOWN',
    rules: ['keepalived-test-failed'],
    hints: ['apt-get install keepalived'],
  },
  'keepalived -t crashes': {
    ...keepalived(success({ exitCode: undefined, signal: 'SIGSEGV' })),
    state: 'UNKNOWN',
    rules: ['keepalived-test-failed'],
    names: ['SIGSEGV'],
  },
  'keepalived -t is ended by a signal': {
    ...keepalived(success({ exitCode: undefined, signal: 'SIGTERM' })),
    state: 'UNKNOWN',
    rules: ['keepalived-test-failed'],
    names: ['SIGTERM'],
  },
  'keepalived -t ends itself at a script of another user, as 2.2.7 does': {
    ...keepalived(
      success({ exitCode: undefined, signal: 'SIGTERM' }),
      inInstance('notify "/bin/true" nobody'),
    ),
    state: 'OK',
  },
}

testScenarios(check, import.meta.dirname, {
  ...reading,
  ...fileMistakes,
  ...syntaxMistakes,
  ...globalMistakes,
  ...vrrpMistakes,
  ...virtualServerMistakes,
  ...hostMistakes,
  ...peerMistakes,
  ...backups,
  ...keepalivedTest,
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
      expect.stringMatching(/^ {2}\\_ \[WARNING\] \/etc\/keepalived\/keepalived\.conf:10:6: .*'advert_intt'/),
      expect.stringMatching(/^ {4}hint: .*advert_int/),
      '    more: lvs-checks explain unknown-keyword',
      '      advert_intt 1',
      '      ^^^^^^^^^^^',
    ])
  })

  test('-v shows a difference with its lines in both files', async () => {
    const peer = edit('virtual_router_id 51', 'virtual_router_id 52', peerConfig)
    const { more } = await call(pair(goodConfig, peer), '-v')
    expect(more.join('\n')).toMatch(
      /virtual_router_id 51\n.*\n.*\/var\/backups\/lvs2\.conf:8:23: .*\n.*virtual_router_id 52/,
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
    { numRuns: 200 },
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
