import { expect, onTestFinished, test } from 'vitest'
import { SshSession } from '../../../../lib/cluster/commands/serve/runner/ssh-session.ts'
import { startDeadline } from '../../../../lib/plugin/run/clock.ts'
import { until } from '../../../support/until.ts'

/** A shell plays ssh and the host. `$0` is the first command. */
function open(script: string) {
  const session = new SshSession('/bin/bash', ['-c', script, 'env first'])
  onTestFinished(() => session.end())
  const ask = async (command: string, seconds = 60) => {
    using deadline = startDeadline(seconds, new AbortController().signal)
    return await session.ask(command, deadline)
  }
  return { session, ask }
}

test('one command answers several calls, and its last answer is an ordinary one', async () => {
  const { session, ask } = open(`printf '%s\\0' "$0"; sleep 0.1; printf 2
    read -rd '' next; printf '%s\\0%s' "$next" 0
    read -rd '' next; echo last; echo remark >&2; exit 3`)
  expect(await ask('env first')).toMatchObject({
    value: { exitCode: 2, stdout: 'env LVS_CHECKS_STAY=1 first' },
  })
  expect(await ask('env ä\nb')).toMatchObject({
    value: { exitCode: 0, stdout: 'env LVS_CHECKS_STAY=1 ä\nb' },
  })
  expect(session.hasEnded).toBe(false)
  expect(await ask('env c')).toMatchObject({ value: { exitCode: 3, stdout: 'last\n', stderr: 'remark\n' } })
  expect(session.hasEnded).toBe(true)
})

test('a late answer cannot pass for that of the next call', async () => {
  const { session, ask } = open('sleep 600')
  expect(await ask('env first', 0.2)).toMatchObject({ kind: 'timeout' })
  expect(session.hasEnded).toBe(true)
})

test.for(['', '>&2'])('an output between two calls ends the session: %j', async stream => {
  const { session, ask } = open(`printf 'one\\0%s' 0; sleep 0.5; printf 'two\\0%s' 0 ${stream}; sleep 600`)
  expect(await ask('env first')).toMatchObject({ value: { stdout: 'one' } })
  await until('its end', () => session.hasEnded || undefined)
})

test('a huge answer is cut, and ends the session', async () => {
  const { session, ask } = open(`head -c 20000000 /dev/zero; printf 0; read -r`)
  expect(await ask('env first')).toMatchObject({ value: { cut: true } })
  expect(session.hasEnded).toBe(true)
})
