import { expect, test } from 'vitest'
import { readConfig } from '../../../lib/host/keepalived-conf/read.ts'
import { bfdRules } from '../../../lib/host/keepalived-conf/rules/bfd.ts'
import { sourcesOf } from '../../support/config-sources.ts'

/** The diagnostics about BFD. */
function report(text: string) {
  const { diagnostics } = readConfig(sourcesOf(text), { configId: 'lvs1', version: '2.2.7' })
  return diagnostics.filter(({ rule }) => Object.hasOwn(bfdRules, rule))
}

/** A session with its neighbour on line 2. `lines` start on line 3. */
const session = (...lines: readonly string[]) =>
  ['bfd_instance PEER {', 'neighbor_ip 192.0.2.2', ...lines, '}', ''].join('\n')

test('a correct session has no diagnostics', () => {
  const lines = ['source_ip 192.0.2.1', 'min_rx 1', 'min_tx 20.5', 'idle_tx 1000', 'multiplier 255']
  expect(report(session(...lines, 'ttl 64', 'max_hops 64', 'weight -253 reverse'))).toEqual([])
})

test.each([
  ['no neighbour', 'bfd_instance A {\nmin_rx 20\n}', 1, 'A'],
  ['an invalid neighbour', 'bfd_instance A {\nneighbour_ip 192.0.2.300\nmin_rx ten\n}', 2, '192.0.2.300'],
  [
    'addresses of two families',
    'bfd_instance A {\nneighbor_ip 2001:db8::2\nsource_ip 192.0.2.1\n}',
    1,
    '2001:db8::2',
  ],
  ['a name that is already used', `${session()}${session().replace('.2', '.3')}`, 4, 'PEER'],
  ['the addresses of another session', `${session()}${session().replace('PEER', 'OTHER')}`, 4, 'PEER'],
  ['a name that is too long', session().replace('PEER', 'P'.repeat(32)), 1, '32 characters'],
])('keepalived ignores a session with %s', (_, text, line, named) => {
  expect(report(text)).toMatchObject([
    { rule: 'bfd-instance-lost', mark: { line }, text: expect.stringContaining(named) },
  ])
})

test.each([
  ['min_rx 0.999', "'0.999'"],
  ['idle_tx 999', '1000'],
  ['multiplier 0', '255'],
  ['hoplimit many', "'many'"],
  ['weight 254', '253'],
  ['weight 5 back', "'back'"],
])('%s', (line, named) => {
  expect(report(session(line))).toMatchObject([
    { rule: 'bfd-value', mark: { line: 3 }, text: expect.stringContaining(named) },
  ])
})

test('more hops than the ttl allows', () => {
  expect(report(session('ttl 10', 'max_hops 20'))).toMatchObject([
    { rule: 'bfd-value', mark: { line: 1 }, text: expect.stringMatching(/20.*\b10\b/) },
  ])
})
