import { expect, test } from 'vitest'
import { runCheck } from '../../../lib/cluster/registry.ts'
import { failure, type Outcome, success } from '../../../lib/host/probes/outcome.ts'
import { realProbes } from '../../../lib/host/probes/real-probes.ts'
import type { PingReply } from '../../../lib/host/requests/ping/ping.ts'
import { behaviours, startTcp } from '../../support/tcp-server.ts'
import { good, silent } from '../vip-ping/replies.ts'

test.each<[string, string[], Outcome<PingReply>, { exitCode: number; connections: number }]>([
  ['ping is answered', ['--ping-first'], success(good), { exitCode: 0, connections: 0 }],
  ['ping is dropped', ['--ping-first'], success(silent), { exitCode: 1, connections: 1 }],
  ['ping is missing', ['--ping-first'], failure('missing', 'no ping'), { exitCode: 3, connections: 1 }],
  ['the port is the question', [], success(good), { exitCode: 0, connections: 1 }],
])('the host check connects only if it must: %s', async (_, words, reply, expected) => {
  await using server = await startTcp(behaviours.smtp)
  const call = ['check_lvs_director', '-H', '127.0.0.1', '-p', `${server.port}`, ...words]
  const probes = { ...realProbes, ping: async () => reply }
  const { exitCode } = await runCheck(call, new AbortController().signal, { probes, colour: false })
  await expect.poll(() => ({ exitCode, connections: server.connections })).toEqual(expected)
})
