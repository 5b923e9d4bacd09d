import { makeReporter } from '../../../core/finding.ts'
import type { Rules } from '../../../core/rule.ts'

export const tunnelRules = {
  'tunnel-down': {
    state: 'CRITICAL',
    clients: 'some fail',
    breaks: ['tunnel'],
    when: 'TUN: the tunnel interface is missing or down, or has the wrong mode',
    reads: ['ip address'],
  },
  mtu: {
    state: 'WARNING',
    when: 'TUN: the MTU of the tunnel interface leaves no room for the tunnel header',
    reads: ['ip address'],
  },
} as const satisfies Rules

export const report = makeReporter(tunnelRules)
