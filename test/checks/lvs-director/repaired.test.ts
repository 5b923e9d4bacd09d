import { expect, test } from 'vitest'
import type { LocalDirectorFacts } from '../../../lib/checks/lvs-director/facts.ts'
import { withoutRepaired } from '../../../lib/checks/lvs-director/log/repaired.ts'
import { formatService } from '../../../lib/host/addresses/service.ts'
import type { Table } from '../../../lib/host/ipvs/parse/table.ts'
import { findLogErrors } from '../../../lib/host/log/parse/errors.ts'
import { success, valueIfOk } from '../../../lib/host/probes/outcome.ts'
import { line } from '../../host/log/parse/support.ts'

const now: number = 1_800_000_000_000

function alarms(text: string, seconds: number, more: object, table?: Table, ignores?: boolean): boolean {
  const source = text.startsWith('IPVS cmd') ? 'keepalived' : 'kernel'
  const troubles = findLogErrors([line(text, { source, time: now - seconds * 1000 })], { now })
  const facts = { now, log: success({ troubles }), ...more } as unknown as LocalDirectorFacts
  return valueIfOk(withoutRepaired(facts, table, undefined, ignores).log)?.troubles.length === 1
}

test.each([
  ['rr', [1, 0], 60, false],
  ['rr', [1, 1], 2, true],
  ['rr', [0, 0], 60, true],
  ['rr', [], 60, true],
  ['sh', [1, 0], 60, true],
  ['sh', [1, 1], 60, false],
])(
  'no destination with %s and the weights %j, %i s ago: alarm %s',
  (scheduler, weights, seconds, expected) => {
    const key = formatService({
      kind: 'address',
      protocol: 'TCP',
      family: 4,
      address: '192.0.2.10',
      port: 80,
    })
    const services = new Map([[key, { scheduler, servers: weights.map(weight => ({ weight })) }]])
    const text = `IPVS: ${scheduler}: TCP 192.0.2.10:80 - no destination available`
    expect(alarms(text, seconds, {}, { services } as unknown as Table)).toBe(expected)
    // With --ignore-empty-pools.
    expect(alarms(text, seconds, {}, { services } as unknown as Table, true)).toBe(
      expected && weights.some(Boolean),
    )
  },
)

const full: string = 'nf_conntrack: table full, dropping packet'
const duplicate: string = 'IPv6: eth0: IPv6 duplicate address 2001:db8::10 detected!'
const noDaemon: string = 'IPVS cmd IP_VS_SO_SET_STARTDAEMON(1163) error: No such device(19)'
const holding = (dadFailed: boolean): object => ({
  network: success({ holdings: [{ address: '2001:db8::10', dadFailed }] }),
})

test.each([
  [full, {}, true],
  [full, { losses: { raisedAgo: 90 } }, true],
  [full, { losses: { raisedAgo: 30 } }, false],
  [duplicate, holding(true), true],
  [duplicate, holding(false), false],
  [noDaemon, { syncDaemons: success([]) }, true],
  [noDaemon, { syncDaemons: success(['master']) }, false],
])('"%s" a minute ago, and now %j: alarm %s', (text, more, expected) => {
  expect(alarms(text, 60, more)).toBe(expected)
})
