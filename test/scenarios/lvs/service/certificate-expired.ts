import { certificate } from '../../../lab/topologies/lvs/certificates.ts'
import { install } from '../../../lab/topologies/lvs/tls.ts'
import { type LvsScenario, lvs } from '../../../lab/topologies/lvs/topology.ts'
import { near } from '../../../lab/topologies/lvs/watches.ts'

export const scenario: LvsScenario = {
  title: 'the certificate of the service expired three days ago',
  topology: lvs({ port: 443 }),
  cause: install(certificate(-3)),
  clients: 'fail',
  expect: {
    state: 'CRITICAL',
    rule: 'certificate-expires',
    alarms: [
      {
        by: 'TLS',
        rule: 'certificate-expires',
        state: 'CRITICAL',
        names: ['www.example.com', '3 days'],
        within: 6,
      },
    ],
    quiet: near.service,
  },
  reader: { byHand: 'repair' },
  repair: install(certificate(90)),
}
