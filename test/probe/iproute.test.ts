import { expect, test } from 'vitest'
import { failure, success } from '../../lib/probe/outcome.ts'
import { readInterfaces } from '../../lib/probe/questions/iproute.ts'
import { within } from '../support/deadline.ts'

const answering = (about: { exitCode?: number; stdout?: string; stderr?: string }) => ({
  command: () =>
    Promise.resolve(
      success({ exitCode: 0, signal: undefined, stdout: '', stderr: '', cut: false, ...about }),
    ),
})

test.each([
  [
    'an ip without -j',
    answering({ exitCode: 255, stderr: 'Option "-j" is unknown, try "ip -help".' }),
    '"-j" is unknown',
  ],
  ['an ip that prints plain text', answering({ stdout: '1: lo: mtu 65536' }), '1: lo: mtu 65536'],
])('%s is malformed', async (_, probes, text) => {
  const outcome = await within(5, deadline => readInterfaces(probes, deadline))
  expect(outcome).toMatchObject({ ok: false, kind: 'malformed', text: expect.stringContaining(text) })
})

test('on a host without iproute2, the hint installs it', async () => {
  const command = () => Promise.resolve(failure('missing', 'ip is not installed'))
  const outcome = await within(5, deadline => readInterfaces({ command }, deadline))
  expect(outcome).toMatchObject({
    kind: 'missing',
    hint: expect.stringContaining('apt-get install iproute2'),
  })
})
