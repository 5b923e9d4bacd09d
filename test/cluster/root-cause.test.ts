/** A cause is proven, suspected or unknown, and its sentence and its steps follow from that. */
import { expect, test } from 'vitest'
import { findRecordings, readSnapshot } from '../lab/runner/recorded.ts'
import { openSnapshot } from '../lab/runner/snapshot-files.ts'
import { takeSample } from '../support/sweep.ts'
import { explainAll } from './diagnose.ts'
import { show } from './support.ts'

const open = (name: string) => openSnapshot(readSnapshot(`random-changes/${name}`))

test.each([
  ['dr/input-drop', 'proven', /^fix it on lvs1: Remove the rule: iptables -D/m],
  [
    'dr/input-policy',
    'suspected',
    /Probably the cause: lvs1 answers ARP.*no check proves that it is the cause/s,
  ],
  ['dr/proxy-pass', 'unknown', /^ {2}changed at .* on web1: proxy_pass .*\n.*\nworkaround: /m],
])('%s: the cause is %s', (name, certainty, output) => {
  expect(explainAll(open(name))[0]?.rootCause.certainty).toBe(certainty)
  expect(show(open(name))).toMatch(output)
})

test('a mistake in keepalived.conf that nothing links to an outage is neither its cause nor fixed for it', () => {
  const [first] = explainAll(open('haproxy/mode'))
  expect(first?.sentence).not.toContain('advert_int')
  expect(first?.steps.filter(({ kind }) => kind === 'fix')).toEqual([])
})

test('the fix of a minor fault waits while clients fail', () => {
  const output = show(open('dr/input-drop'))
  expect(output).toMatch(/^fault 2 is WARNING: lvs2 has a permanent neighbour entry/m)
  expect(output).not.toContain('ip neigh del')
})

test('no command for the monitoring host stands in a step for another host', () => {
  const names = takeSample(findRecordings('random-changes/haproxy'), 8)
  const steps = names.flatMap(name =>
    explainAll(openSnapshot(readSnapshot(name))).flatMap(({ steps }) => steps),
  )
  const withSite = steps.filter(({ command }) => command?.includes('--site'))
  expect(withSite).not.toEqual([])
  expect(withSite.filter(({ label }) => / on /.test(label))).toEqual([])
})
