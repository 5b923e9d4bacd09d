import { certificate } from '../../../lab/topologies/lvs/certificates.ts'
import { install } from '../../../lab/topologies/lvs/tls.ts'
import { type LvsScenario, lvs } from '../../../lab/topologies/lvs/topology.ts'
import { near } from '../../../lab/topologies/lvs/watches.ts'

export const scenario: LvsScenario = {
  title: 'the certificate of the service has another name',
  topology: lvs({ port: 443 }),
  cause: install(certificate(90, 'shop.example.net')),
  clients: 'fail',
  expect: {
    state: 'CRITICAL',
    rule: 'certificate-untrusted',
    alarms: [
      {
        by: 'TLS',
        rule: 'certificate-untrusted',
        state: 'CRITICAL',
        names: ['www.example.com', 'shop.example.net'],
        within: 6,
      },
    ],
    quiet: near.service,
  },
  reader: { byHand: 'repair' },
  repair: install(certificate(90)),
}
