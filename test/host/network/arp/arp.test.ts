import { resolve } from 'node:path'
import { expect, test } from 'vitest'
import { probeArp } from '../../../../lib/host/network/arp/send-requests.ts'
import type { Probes } from '../../../../lib/host/probes/probes.ts'
import { within } from '../../../support/deadline.ts'
import { onDebian } from '../../../support/probes.ts'

const saying = (stderr: string): Pick<Probes, 'command' | 'findProgram' | 'thisHost'> => ({
  findProgram: name => Promise.resolve({ ok: true, value: resolve('/usr/bin', name) }),
  thisHost: onDebian,
  command: () =>
    Promise.resolve({
      ok: true,
      value: { exitCode: 2, signal: undefined, stdout: '', stderr, cut: false },
    }),
})
const request = { address: '192.0.2.10', interface: 'eth0', count: 3, quiet: false }
const iputils = { program: '/usr/bin/arping', kind: 'iputils' } as const

test('without permission, the hint shows both commands that grant it', async () => {
  const probes = saying('arping: socket: Operation not permitted')
  const answer = await within(5, deadline => probeArp(iputils, request, probes, deadline))
  expect(answer).toMatchObject({
    ok: false,
    kind: 'denied',
    hint: [
      { command: 'setcap cap_net_raw+ep /usr/bin/arping' },
      {
        isAlternative: true,
        command: expect.stringMatching(
          / NOPASSWD: \S+timeout -k 0.1 60 \/usr\/bin\/arping -b -c 3 -I eth0 192\.0\.2\.10$/,
        ),
      },
    ],
  })
})

test.each([
  ['arping: Device eth0 not available.', 'unreachable'],
  ['arping: Interface "eth0" is down', 'unreachable'],
  ['arping: what is this', 'malformed'],
])('%s is %s', async (stderr, kind) => {
  const answer = await within(5, deadline => probeArp(iputils, request, saying(stderr), deadline))
  expect(answer).toMatchObject({ ok: false, kind })
})
