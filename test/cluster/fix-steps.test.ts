/** Each of these fixes would not end its fault without the expected step. */
import { expect, test } from 'vitest'
import { readSnapshot } from '../lab/runner/recorded.ts'
import { openSnapshot } from '../lab/runner/snapshot-files.ts'
import { explainAll } from './diagnose.ts'

function showSteps(name: string): string {
  const steps = explainAll(openSnapshot(readSnapshot(`random-changes/${name}`)))[0]?.steps ?? []
  return steps.map(({ label, text }) => `${label}: ${text}`).join('\n')
}

test.each([
  ['dr/arp-ignore-4', 'fix it on lvs1 and lvs2: sysctl -w'],
  ['dr/arp-5', 'fix it on lvs1 and lvs2: ip link set eth0 arp on'],
  ['nginx/neighbour-192-0-2-2', 'fix it on lb1 and lb2: '],
  ['nginx/neighbour-192-0-2-6', 'fix it on lb1: '],
])('in %s, the fix is for each director with the change', (name, step) => {
  expect(showSteps(name)).toContain(step)
})

test('a real server behind NAT must remove a VIP, because hiding it does not help', () => {
  const steps: string = showSteps('nat/new-address-on-eth0-4')
  expect(steps).toContain('On web1 and web2, remove 198.51.100.1')
  expect(steps).not.toContain('arp_ignore')
})
