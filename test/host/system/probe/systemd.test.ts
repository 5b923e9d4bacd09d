import { expect, test } from 'vitest'
import { failure, type Outcome, success } from '../../../../lib/host/probes/outcome.ts'
import type { CommandResult } from '../../../../lib/host/probes/programs/command.ts'
import { readLastReload } from '../../../../lib/host/system/probe/systemd.ts'

const deadline = { signal: new AbortController().signal, seconds: 1, elapsed: () => 0, today: () => 0 }
const command = (start: string) =>
  `ExecReload={ path=/bin/kill ; argv[]=/bin/kill -HUP $MAINPID ; ignore_errors=no ; start_time=[${start}] ; stop_time=[${start}] ; pid=0 ; code=(null) ; status=0/0 }\n`

function ask(answer: Partial<CommandResult> | Outcome<never>) {
  const usual = { exitCode: 0, signal: undefined, stdout: '', stderr: '', cut: false }
  const outcome = 'ok' in answer ? answer : success({ ...usual, ...answer })
  return readLastReload('keepalived.service', { command: () => Promise.resolve(outcome) }, deadline)
}

test.each([
  ['never', `ActiveState=active\n${command('n/a')}`, null],
  ['no reload command', 'ActiveState=active\n', null],
  ['a date', `ActiveState=active\n${command('Tue 2023-11-14 22:13:20 UTC')}`, 1_700_000_000_000],
  [
    'the last of several commands',
    `ActiveState=reloading\n${command('Tue 2023-11-14 22:13:20 UTC')}${command('Tue 2023-11-14 22:13:21 UTC')}`,
    1_700_000_001_000,
  ],
])('%s', async (_, stdout, expected) => {
  expect(await ask({ stdout })).toEqual(success(expected))
})

test.each([
  [
    'a time in another time zone',
    { stdout: `ActiveState=active\n${command('Tue 2023-11-14 23:13:20 CET')}` },
    'malformed',
  ],
  ['a keepalived that was not started by systemd', { stdout: 'ActiveState=inactive\n' }, 'missing'],
  ['no systemd on this host', { exitCode: 1, stderr: 'System has not been booted with systemd' }, 'missing'],
  ['no systemctl', failure('missing', 'systemctl is not installed'), 'missing'],
] as const)('unknown: %s', async (_, answer, kind) => {
  expect(await ask(answer)).toMatchObject({ ok: false, kind })
})

test('the call has only options that systemd 239 knows', async () => {
  const asked: string[] = []
  const command = async (_: string, argv: readonly string[]) => {
    asked.push(...argv.flatMap(word => /^-[\w-]+/.exec(word) ?? []))
    return failure('missing', 'systemctl is not installed')
  }
  await readLastReload('keepalived.service', { command }, deadline)
  expect(asked).toEqual(['--property'])
})
