import { expect, test } from 'vitest'
import type { LocalServerFacts } from '../../../lib/checks/lvs-realserver/facts.ts'
import { listAbsentVips } from '../../../lib/checks/lvs-realserver/gather.ts'
import { gatherRedirects } from '../../../lib/checks/lvs-realserver/redirect/gather/gather.ts'
import { failure } from '../../../lib/host/probes/outcome.ts'
import type { Probes } from '../../../lib/host/probes/probes.ts'
import { startDeadline } from '../../../lib/plugin/run/clock.ts'
import { readRecording } from '../../lab/runner/recordings.ts'

function readFacts(check: string): unknown {
  const found = readRecording('shapes/dr-redirect-on-standby/healthy').answers?.find(
    ({ by, user }) => by === `lvs2: ${check}` && user === 'root',
  )
  return (found?.facts as { local: unknown } | undefined)?.local
}

test('a REDIRECT rule serves a VIP that no interface has, even if the local routes are unknown', async () => {
  const local = readFacts('check_lvs_realserver') as LocalServerFacts
  // The facts of the real server keep no rule that it has already followed.
  const { firewall } = (readFacts('check_lvs_director') as { packetFilter: LocalServerFacts }).packetFilter
  const targets = local.expected.ok ? local.expected.value.targets : []
  const unknown = failure('timeout', 'no answer')
  const found = await gatherRedirects(
    {
      ...local,
      firewall,
      targets: targets.map(({ redirect: _, ...target }) => target),
      absent: listAbsentVips(targets, { ...local, firewall, routes: { 4: unknown } }),
      routed: [],
      sockets: undefined,
      assumed: [],
      seen: new Set(),
    },
    new Proxy({} as Probes, { get: () => async () => unknown }),
    startDeadline(5, new AbortController().signal),
  )
  expect(found.targets.map(({ redirect }) => redirect?.chain)).toEqual(['iptables -t nat PREROUTING'])
})
