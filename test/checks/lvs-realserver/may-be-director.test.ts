import { expect, test } from 'vitest'
import { mayBeDirector } from '../../../lib/checks/lvs-realserver/arp/gather.ts'
import type { LocalServerFacts } from '../../../lib/checks/lvs-realserver/facts.ts'
import { listVips } from '../../../lib/checks/lvs-realserver/vips/vip-state.ts'
import { failure, success } from '../../../lib/checks/probe/outcome.ts'
import type { Probes } from '../../../lib/checks/probe/probes.ts'
import { realProbes } from '../../../lib/checks/runtime/real-probes.ts'
import { addAddress, scene, vip } from './edit-facts.ts'

const noProcesses: Probes = {
  ...realProbes,
  readFile: async (path, limit) =>
    path.endsWith('.pid') ? failure('missing', 'no such file') : realProbes.readFile(path, limit),
  listDirectory: async () => success([]),
}
const unreadable: Probes = {
  ...noProcesses,
  listDirectory: async () => failure('denied', 'permission denied'),
}

test.each([
  ['eth0', 'unknown', unreadable, true],
  ['eth0', 'not running', noProcesses, false],
  ['lo', 'unknown', unreadable, false],
])('with the VIP on %s, and keepalived %s', async (link, _, probes, expected) => {
  const facts = scene('dr-well', addAddress(link, vip)).local as LocalServerFacts
  const targets = facts.expected.ok ? facts.expected.value.targets : []
  expect(await mayBeDirector(listVips(targets, facts), facts, probes)).toBe(expected)
})
