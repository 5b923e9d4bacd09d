import type { Handshake } from '../../../../lib/checks/shared/requests/facts.ts'
import { failure } from '../../../../lib/host/probes/outcome.ts'
import type { TlsFacts } from '../../../../lib/host/requests/connection-facts.ts'
import type { Scenario, Scenarios } from '../../../support/scenario.ts'
import { page, secured, vip } from '../attempts.ts'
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
const withTls = (more: Partial<TlsFacts>) => ({
  ...secured(90),
  tls: { ...secured(90).tls, ...more } as TlsFacts,
})
const unknownIssuer = page({ connection: withTls({ hasUnknownIssuer: true }) })
const wrongName = "the certificate is for 'www.example.com', not for shop.example.com"

/** The request through the VIP succeeds, and the check has made these further handshakes. */
const withHandshakes = (...handshakes: Handshake[]) => ({
  argv: ['-H', vip, '-C', '30,14', '--certificate-server', two, '--certificate-name', 'shop.example.com'],
  facts: { vip: [signed(90)], realServers: [], handshakes, serverName: 'www.example.com' },
})

export const tlsScenarios: Scenarios = {
  'a server of --certificate-server has a certificate that expires soon': {
    ...withHandshakes({
      endpoint: two,
      isVip: false,
      connection: { ...secured(4.5), address: '192.0.2.12' },
    }),
    state: 'CRITICAL',
    ...expires,
    names: [two, 'www.example.com', '4 days'],
  },
  'a server lacks the certificate for a name of --certificate-name': {
    ...withHandshakes({
      endpoint: two,
      isVip: false,
      name: 'shop.example.com',
      connection: { ...secured(90), address: '192.0.2.12' },
      trouble: failure('untrusted', wrongName),
    }),
    state: 'CRITICAL',
    rules: ['certificate-untrusted'],
    names: [two, 'shop.example.com'],
  },
  '--any-name has accepted an unknown issuer on each connection': connect(
    [unknownIssuer, unknownIssuer],
    'WARNING',
    {
      argv: ['-S', '--any-name'],
      rules: ['certificate-issuer-unknown'],
      names: ['Example CA'],
      hints: ['services: { 192.0.2.10:443: { options: { ca-cert: /path/to/ca.pem } } }'],
    },
  ),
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
