import { certificate } from '../certificates.ts'
import type { Fault } from '../fault.ts'
import { install } from '../tls.ts'

export const fault: Fault = {
  title: 'the certificate of the service expired three days ago',
  kind: 'service',
  port: 443,
  cause: install(certificate(-3)),
  seen: [
    {
      by: 'TLS',
      rule: 'certificate-expires',
      state: 'CRITICAL',
      names: ['www.example.com', '3 days'],
      within: 6,
    },
  ],
  reader: { byHand: 'fix' },
  fix: install(certificate(90)),
}
