import { expect, test } from 'vitest'
import { findOwners } from '../../../lib/checks/ipvs-drift/health/gather/address-owners.ts'
import type { RepeatedCheckResult } from '../../../lib/checks/ipvs-drift/health/gather/contradiction.ts'
import { success } from '../../../lib/host/probes/outcome.ts'
import type { Deadline } from '../../../lib/plugin/run/deadline.ts'
import { deafProbes } from '../../support/probes.ts'

const deadline: Deadline = {
  signal: new AbortController().signal,
  seconds: 10,
  elapsed: () => 0,
  today: () => 0,
}
const silent = {
  candidate: { checker: { address: '192.0.2.22' } },
  verdict: { result: 'failed', kind: 'timeout', cause: 'silent', text: 'no answer' },
} as RepeatedCheckResult

const absent = { dst: '192.0.2.22', dev: 'eth0', state: ['FAILED'] }
const present = { dst: '192.0.2.22', dev: 'eth0', lladdr: '00:00:5e:00:53:12', state: ['REACHABLE'] }
const other = { dst: '192.0.2.21', dev: 'eth0', lladdr: '00:00:5e:00:53:11', state: ['REACHABLE'] }

const clone = '00:00:5e:00:53:99'

test.each<[string, readonly object[], readonly unknown[], string?]>([
  ['nobody has the address, but another host answers', [absent, other], [['192.0.2.22', []]]],
  ['nobody answers at all: this director may be at fault', [absent, { ...other, state: ['STALE'] }], []],
  ['the host is there, but its service is silent', [present, other], [['192.0.2.22', ['00:00:5e:00:53:12']]]],
  ['the kernel does not know it', [other], []],
  ['it is silent where the route leads', [present, { ...absent, dev: 'br-1' }, other], []],
  ['a cloned machine has it too', [present, other], [['192.0.2.22', ['00:00:5e:00:53:12', clone]]], clone],
])('%s', async (_, neighbours, expected, second?: string) => {
  const reply = (mac: string) => `Unicast reply from 192.0.2.22 [${mac.toUpperCase()}]  0.7ms\n`
  const replies = ['00:00:5e:00:53:12', ...(second === undefined ? [] : [second])].map(reply)
  const command = (program: string, argv: readonly string[]) => {
    const isHelp = argv.length === 1
    const heard = `${replies.join('')}Sent 1 probes (1 broadcast(s))\nReceived ${replies.length} response(s)\n`
    const stdout =
      program === 'ip'
        ? JSON.stringify(neighbours)
        : isHelp
          ? '  -D            duplicate address detection mode\narping from iputils 20221126'
          : heard
    return Promise.resolve(success({ exitCode: 0, signal: undefined, stdout, stderr: '', cut: false }))
  }
  const probes = { ...deafProbes, command }
  expect(
    [...(await findOwners([silent], probes, deadline))].map(([address, { macs }]) => [address, macs]),
  ).toEqual(expected)
})
