import { expect, test } from 'vitest'
import { fix } from '../../../../lib/host/findings/action.ts'
import { readInterfaces } from '../../../../lib/host/network/probe/iproute.ts'
import { failure, success } from '../../../../lib/host/probes/outcome.ts'
import { within } from '../../../support/deadline.ts'
import { onDebian } from '../../../support/probes.ts'

const answering = (about: { exitCode?: number; stdout?: string; stderr?: string }) => ({
  thisHost: onDebian,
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
  ['an ip that prints plain text', answering({ stdout: '1: lo: mtu 65536' }), 'has an unknown format'],
])('%s is malformed', async (_, probes, text) => {
  const outcome = await within(5, deadline => readInterfaces(probes, deadline))
  expect(outcome).toMatchObject({ ok: false, kind: 'malformed', text: expect.stringContaining(text) })
})

test.each([
  ['debian', 'apt-get install iproute2'],
  ['redhat', 'dnf install iproute'],
  [undefined, 'apt-get install iproute2 (Debian) or dnf install iproute (Red Hat)'],
] as const)('without ip, the hint installs it on %s', async (family, expected) => {
  const command = () => Promise.resolve(failure('missing', 'ip is not installed'))
  const thisHost = async () => ({ family, user: 'nagios' })
  const outcome = await within(5, deadline => readInterfaces({ command, thisHost }, deadline))
  expect(outcome).toMatchObject({ kind: 'missing', hint: [fix('Install it', `${expected}`)] })
})
