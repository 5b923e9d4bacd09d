import type { Rules } from '@lvs/host/findings'
import { minorRisk } from '#core/rule-defaults.ts'

/** The rules about the kernel of a director or of a real server. The rule table of each check adds the links to other rules. */
export const kernelRules = {
  'slow-link': {
    state: 'WARNING',
    basis: 'inferred',
    clients: 'slow',
    blames: ['link'],
    when: 'an interface of the service has half duplex, or somebody has limited it with tc',
  },
  'conntrack-full': {
    state: 'range',
    basis: 'inferred',
    when: 'the connection tracking table is nearly full',
  },
  'conntrack-drops': {
    state: 'WARNING',
    basis: 'observed',
    explains: ['log-errors:conntrack-full'],
    traits: ['of traffic'],
    when: 'the connection tracking table has dropped connections between two runs, within the last 15 minutes',
  },
  'bond-link-lost': {
    ...minorRisk,
    cases: { 'if the link has never been up': 'advice' },
    when: 'a link of a bond is down, or has gone down between two runs, within the last 15 minutes',
    silence: 'The bond stays up with its other link, so keepalived notices nothing.',
  },
} as const satisfies Rules
