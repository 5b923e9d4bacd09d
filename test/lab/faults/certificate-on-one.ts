import { certificate } from '../certificates.ts'
import type { Fault } from '../fault.ts'
import { addressOf } from '../network.ts'
import { install } from '../tls.ts'
import { watches } from '../watches.ts'

const onSecond = (days: number) => install(certificate(days)).filter(({ on }) => on === 'r2')

export const fault: Fault = {
  title: 'one of two real servers still has the expired certificate',
  kind: 'service',
  port: 443,
  cause: onSecond(-3),
  watch: { 'TLS of each': { ...watches.TLS, argv: [...watches.TLS.argv, '--config', '/run/lvs/d1.conf'] } },
  seen: [
    {
      by: 'TLS of each',
      rule: 'certificate-expires',
      state: 'CRITICAL',
      names: [`${addressOf('r2')}:443 still has`, '3 days', `${addressOf('r1')}:443`],
      within: 6,
      advice: `to ${addressOf('r2')},`,
    },
  ],
  // It depends on the real server that the only connection reaches.
  maySpeak: { TLS: ['certificate-expires'] },
  reader: { byHand: 'fix' },
  fix: install(certificate(90)),
}
