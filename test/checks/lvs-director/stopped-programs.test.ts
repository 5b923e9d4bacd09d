import { expect, test } from 'vitest'
import { findStoppedPrograms } from '../../../lib/checks/lvs-director/roles/gather/log-errors.ts'
import type { Script } from '../../../lib/host/keepalived-conf/model.ts'
import type { LogError } from '../../../lib/host/log/parse/event.ts'
import { failure, success } from '../../../lib/host/probes/outcome.ts'
import { startDeadline } from '../../../lib/plugin/run/clock.ts'
import { probesThatAnswer } from '../../support/probes.ts'

const missing = failure('missing', 'no such file')

/** A host with these processes. systemd knows nginx, which has failed, and postfix, which runs. */
async function find(
  command: string,
  processes: Readonly<Record<number, string>> = { 1: '(init) S' },
  failed = 'chk',
) {
  const states: Record<string, string> = { 'nginx.service': 'failed', 'postfix.service': 'active' }
  const probes = {
    ...probesThatAnswer(missing),
    listDirectory: async () => success(Object.keys(processes)),
    readFile: async (path: string) => {
      const pid = Number(path.split('/')[2])
      return pid in processes ? success(Buffer.from(`${pid} ${processes[pid]} ${'1 '.repeat(48)}`)) : missing
    },
    describeFile: async (path: string) =>
      path === '/lib/systemd/system/haproxy.service' ? success({} as never) : missing,
    command: async (_: string, argv: readonly string[]) => {
      const state = states[argv.at(-1) ?? '']
      const stdout =
        state === undefined
          ? 'LoadState=not-found\nActiveState=inactive\n'
          : `LoadState=loaded\nActiveState=${state}\n`
      return success({ exitCode: 0, stdout, stderr: '' } as never)
    },
  }
  const scripts = [{ name: 'chk', words: command.split(' ') } as unknown as Script]
  const deadline = startDeadline(10, new AbortController().signal)
  const found = await findStoppedPrograms(
    scripts,
    [{ id: 'script-failed', subject: failed } as LogError],
    probes,
    deadline,
  )
  deadline.stop()
  return found?.map(({ program, hasUnit }) => `${program} ${hasUnit}`).join()
}

test.each([
  ['/usr/bin/killall -0 haproxy', 'haproxy true'],
  ['/usr/bin/pgrep -x haproxy', 'haproxy true'],
  ['pidof -q envoy', 'envoy false'],
  ['/bin/systemctl is-active --quiet nginx.service', 'nginx true'],
  ['/bin/systemctl is-active postfix', undefined],
  ['/bin/systemctl is-active ngnix', undefined],
  ['/usr/bin/pgrep -f haproxy', undefined],
  ['/etc/keepalived/check haproxy', undefined],
])('%s fails: %s', async (command, expected) => {
  expect(await find(command)).toBe(expected)
})

test('a program is only stopped if its script fails, and the check sees that it does not run', async () => {
  const command = 'killall -0 haproxy'
  expect(await find(command, { 1: '(init) S', 7: '(haproxy) S' })).toBeUndefined()
  expect(await find(command, { 1: '(init) S', 7: '(haproxy) Z' })).toBe('haproxy true')
  // With hidepid, process 1 is invisible.
  expect(await find(command, { 9: '(nrpe) S' })).toBeUndefined()
  expect(await find(command, undefined, 'other')).toBeUndefined()
})
