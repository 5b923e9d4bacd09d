import { certificate } from '../../../lab/topologies/lvs/certificates.ts'
import { addressOf } from '../../../lab/topologies/lvs/network.ts'
import { install } from '../../../lab/topologies/lvs/tls.ts'
import { type LvsScenario, lvs } from '../../../lab/topologies/lvs/topology.ts'
import { near, watches } from '../../../lab/topologies/lvs/watches.ts'

export const scenario: LvsScenario = {
  title: 'one of two real servers still has the expired certificate',
  topology: lvs({
    watch: { 'TLS of each': { ...watches.TLS, argv: [...watches.TLS.argv, '--config', '/run/lvs/d1.conf'] } },
    port: 443,
  }),
  cause: install(certificate(-3), ['r2']),
  expect: {
    state: 'CRITICAL',
    rule: 'certificate-expires',
    alarms: [
      {
        by: 'TLS of each',
        rule: 'certificate-expires',
        state: 'CRITICAL',
        names: [`${addressOf('r2')}:443 still has`, '3 days', `${addressOf('r1')}:443`],
        within: 6,
        advice: `to ${addressOf('r2')},`,
      },
    ],
    quiet: near.service,
    // It depends on the real server that the only connection reaches.
    mayAlarm: { TLS: ['certificate-expires'] },
  },
  reader: { byHand: 'repair' },
  repair: install(certificate(90)),
}
