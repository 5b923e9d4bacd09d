import type { TlsFacts } from '../../../../lib/checks/probe/net/connection-facts.ts'
import type { Scenario, Scenarios } from '../../../support/scenario.ts'
import { page, secured } from '../attempts.ts'

import { compare, connect, one, two } from '../connections.ts'

/** An answer over TLS, with a certificate that expires in so many days. */
const signed = (daysLeft: number) => {
  const connected = secured(daysLeft)
  return page({
    connection: {
      ...connected,
      tls: { ...connected.tls, validTo: `2026-12-${17 + daysLeft}T00:00:00Z` } as TlsFacts,
    },
  })
}
const expiringIssuer = {
  kind: 'intermediate',
  subject: 'Example CA',
  validTo: '2026-12-22T00:00:00Z',
  daysLeft: 5,
}
const oldChain = page({
  connection: { ...secured(90), tls: { ...secured(90).tls, expiringIssuer } as TlsFacts },
})
const watched = (scenario: Scenario): Scenario => ({
  ...scenario,
  argv: [...(scenario.argv ?? []), '-C', '30,14'],
})
const expires = { rules: ['certificate-expires'] }

export const tlsScenarios: Scenarios = {
  'one of two real servers still has the expired certificate, and the VIP led to the other one': watched(
    compare([signed(90)], [signed(90), signed(-3)], 'CRITICAL', {
      ...expires,
      names: [two, 'expired 3 days ago', one],
      hints: ['to 192.0.2.12,'],
    }),
  ),
  'one of two real servers still has the expired certificate, and the VIP led to both': watched(
    compare([signed(-3), signed(90)], [signed(90), signed(-3)], 'CRITICAL', {
      ...expires,
      names: [two, one],
    }),
  ),
  'one of five real servers has a certificate that expires soon': watched(
    compare([signed(90)], [signed(20), ...[1, 2, 3, 4].map(() => signed(90))], 'WARNING', {
      ...expires,
      names: [one, '20 days'],
    }),
  ),
  'one of two real servers sends an intermediate certificate that expires soon': watched(
    compare([oldChain], [signed(90), oldChain], 'CRITICAL', {
      ...expires,
      names: [two, 'Example CA', '5 days'],
    }),
  ),
  'both real servers have the expired certificate': watched(
    compare([signed(-3)], [signed(-3), signed(-3)], 'CRITICAL', { ...expires, names: [one, two, '3 days'] }),
  ),
  'half of the connections get the expired certificate': watched(
    connect([signed(-3), signed(90)], 'CRITICAL', {
      rules: ['connections-failed'],
      names: ['1 of 2 certificates', '3 days'],
      hints: ['--realserver'],
    }),
  ),
}
