import type { Rules } from '@lvs/host/findings'
import { minorRisk } from '#core/rule-defaults.ts'
import { wrongAnswer } from '../connection/rules.ts'

/** The rules about the certificate of a server. */
export const tlsRules = {
  'certificate-untrusted': {
    ...wrongAnswer,
    traits: ['certificate'],
    when: 'the certificate is not valid for this server: wrong name, unknown issuer or wrong date',
  },
  'certificate-issuer-unknown': {
    ...minorRisk,
    when: 'with --any-name: the certificate is self-signed, or this host does not know its issuer',
  },
  'certificate-expires': {
    state: 'range',
    basis: 'observed',
    traits: ['certificate'],
    when: 'the certificate or one of its issuers expires sooner than -C allows (with --tcp: -D)',
    breaks: [],
  },
} as const satisfies Rules
