import { expect, test } from 'vitest'
import { failure, type Outcome, success } from '../../../lib/host/probes/outcome.ts'
import { runPrivileged, sudoersHint } from '../../../lib/host/probes/privileged.ts'
import type { CommandResult } from '../../../lib/host/probes/programs/command.ts'
import { within } from '../../support/deadline.ts'
import { hintWith } from '../../support/hint.ts'
import { onDebian } from '../../support/probes.ts'

const result = (about: Partial<CommandResult>): Outcome<CommandResult> =>
  success({ exitCode: 0, signal: undefined, stdout: '', stderr: '', cut: false, ...about })
const refusal = result({ exitCode: 1, stderr: 'nosuch: Operation not permitted\n' })

const program = 'nosuch-program'

async function run(direct: Outcome<CommandResult>, bySudo: Outcome<CommandResult>, isUsual = false) {
  const asked: string[][] = []
  const command = (name: string, argv: readonly string[]) => {
    asked.push([name, ...argv])
    return Promise.resolve(name === 'sudo' ? bySudo : direct)
  }
  const findProgram = (name: string) => Promise.resolve(success(`/usr/sbin/${name}`))
  const probes = { command, findProgram, hasUsedSudo: async () => isUsual, thisHost: onDebian }
  const outcome = await within(5, deadline => runPrivileged(program, ['-n', 'x'], probes, deadline))
  return { outcome, asked }
}

test('a program that the user may run is run once, without sudo', async () => {
  const direct = result({ stdout: 'fine' })
  const { outcome, asked } = await run(direct, refusal)
  expect(outcome).toBe(direct)
  expect(asked).toEqual([[program, '-n', 'x']])
})

test('after a failure for another reason, sudo is not used', async () => {
  const direct = result({ exitCode: 2, stderr: 'bad argument\n' })
  expect((await run(direct, result({}))).outcome).toBe(direct)
  const missing = failure('missing', 'nosuch-program is not installed')
  expect((await run(missing, result({}))).asked).toHaveLength(1)
})

test.each([
  ['by the program', refusal],
  ['by the system', failure('denied', 'cannot run nosuch-program: permission denied')],
])('a program refused %s is run by sudo, with its path and the same arguments', async (_, direct) => {
  const bySudo = result({ stdout: 'as root' })
  const { outcome, asked } = await run(direct, bySudo)
  expect(outcome).toBe(bySudo)
  expect(asked[1]).toEqual([
    'sudo',
    '-n',
    '/usr/bin/timeout',
    '-k',
    '0.1',
    '60',
    `/usr/sbin/${program}`,
    '-n',
    'x',
  ])
})

test('after an earlier run with sudo, sudo comes first, and a refusal still leaves the direct way', async () => {
  const fine = result({ stdout: 'fine' })
  const confined = result({
    exitCode: 1,
    stderr: 'sudo: The "no new privileges" flag is set, which prevents sudo from running as root.\n',
  })
  const programsOf = ({ asked }: { asked: string[][] }) => asked.map(([name]) => name)
  expect(programsOf(await run(refusal, fine, true))).toEqual(['sudo'])
  expect((await run(fine, confined, true)).outcome).toBe(fine)
  expect(programsOf(await run(refusal, confined, true))).toEqual(['sudo', program])
})

test('a program that fails as root was not refused', async () => {
  const bySudo = result({ exitCode: 2, stderr: 'no such device\n' })
  expect((await run(refusal, bySudo)).outcome).toBe(bySudo)
})

test('a program that still runs with sudo at the deadline was not refused', async () => {
  const bySudo = failure('timeout', 'nosuch-program did not finish within 5 s and was killed')
  expect((await run(refusal, bySudo)).outcome).toEqual(bySudo)
})

test.each([
  ['about the name of the host', 'sudo: unable to resolve host lvs1: Name or service not known\n'],
  ['in a container', 'sudo: setrlimit(RLIMIT_CORE): Operation not permitted\n'],
])('a warning of sudo %s is not a refusal', async (_, warned) => {
  // timeout(1) ends with 124 at its limit.
  for (const exitCode of [0, 1, 124]) {
    const bySudo = result({ exitCode, stderr: `${warned}listening on eth0\n` })
    expect((await run(refusal, bySudo)).outcome).toBe(bySudo)
  }
})

test.each([
  ['sudo is not installed', failure('missing', 'sudo is not installed')],
  ['sudo asks for a password', result({ exitCode: 1, stderr: 'sudo: a password is required\n' })],
  [
    'sudo asks for a password and warns',
    result({
      exitCode: 1,
      stderr: 'sudo: unable to resolve host lvs1: No address\nsudo: a password is required\n',
    }),
  ],
  ['the program is refused with sudo too', refusal],
])('%s: denied, and the hint allows exactly this command', async (_, bySudo) => {
  const { outcome } = await run(refusal, bySudo)
  expect(outcome).toEqual({
    ok: false,
    kind: 'denied',
    text: expect.stringContaining(program),
    hint: hintWith(
      new RegExp(`: nagios ALL=\\(root\\) NOPASSWD: /usr/bin/timeout -k 0.1 60 /usr/sbin/${program} -n x$`),
    ),
  })
})

test('special characters of sudoers are escaped', () => {
  expect(
    sudoersHint('nagios', '/usr/sbin/x', ['a,b', 'c:d', 'e=f', '2001:db8::1', 'two words', '*']),
  ).toEqual(
    hintWith(
      ': nagios ALL=(root) NOPASSWD: /usr/bin/timeout -k 0.1 60 /usr/sbin/x a\\,b c\\:d e\\=f 2001\\:db8\\:\\:1 two\\ words \\*',
    ),
  )
})

test('if the unit forbids sudo, the hint is not a line for sudoers', async () => {
  const stderr = 'sudo: The "no new privileges" flag is set, which prevents sudo from running as root.\n'
  const { outcome } = await run(refusal, result({ exitCode: 1, stderr }))
  expect(outcome).toMatchObject({ kind: 'denied', hint: hintWith('NoNewPrivileges=no') })
})

test.each([
  ["sudo-rs: I'm sorry nagios. I'm afraid I can't do that", /NOPASSWD/],
  ["sudo: I'm sorry nagios. I'm afraid I can't do that", /NOPASSWD/],
  ['sudo-rs: interactive authentication is required', /NOPASSWD/],
  [
    "/etc/sudoers:1:10: unknown setting: 'requiretty'\nsudo-rs: Sorry, user nagios may not run sudo on lvs1.",
    /NOPASSWD/,
  ],
  ['sudo-rs: sudo must be owned by uid 0 and have the setuid bit set', /systemctl edit/],
])('sudo-rs refuses with %j', async (message, hint) => {
  const { outcome } = await run(refusal, result({ exitCode: 1, stderr: `${message}\n` }))
  expect(outcome).toMatchObject({ kind: 'denied', hint: hintWith(hint) })
})
