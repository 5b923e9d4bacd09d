import { certificate } from '../../../lab/topologies/lvs/certificates.ts'
import { install } from '../../../lab/topologies/lvs/tls.ts'
import { type LvsScenario, lvs } from '../../../lab/topologies/lvs/topology.ts'
import { near } from '../../../lab/topologies/lvs/watches.ts'

/** Clients do not notice it yet. */
export const scenario: LvsScenario = {
  title: 'the certificate of the service expires in ten days',
  topology: lvs({ port: 443 }),
  cause: install(certificate(10)),
  clients: 'are served',
  expect: {
    state: 'CRITICAL',
    rule: 'certificate-expires',
    alarms: [
      {
        by: 'TLS',
        rule: 'certificate-expires',
        state: 'CRITICAL',
        names: ['www.example.com', /\d+ days/],
        within: 6,
      },
    ],
    quiet: near.service,
  },
  reader: { byHand: 'repair' },
  repair: install(certificate(90)),
}
