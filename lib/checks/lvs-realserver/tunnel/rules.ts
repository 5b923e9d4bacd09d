import type { Rules } from '@lvs/host/findings'
import { makeReporter } from '#core/finding.ts'
import { ifClientsConnect, inferredOutage } from '#core/rule-defaults.ts'

// Fields of a rule. `breaks`: the components that fail because of it. `explains`: the rules that it causes. `blames`: the kinds
// of host settings behind it. `refutedBy`: the client connections that contradict it.

export const tunnelRules = {
  'tunnel-down': {
    ...inferredOutage,
    cases: { [ifClientsConnect]: 'WARNING' },
    clients: 'some fail',
    breaks: ['tunnel'],
    // Its fix adds the VIP too.
    explains: ['vip-not-bound'],
    blames: ['link'],
    refutedBy: {
      of: 'vips',
      although: values =>
        `${values.interface} cannot unpack their packets (${values.status}): the directors may not use this tunnel`,
    },
    when: 'TUN: the interface for this type of tunnel is missing or down, or its mode or its GRE checksum does not fit',
  },
  'gue-port-missing': {
    ...inferredOutage,
    cases: { [ifClientsConnect]: 'WARNING' },
    clients: 'some fail',
    breaks: ['tunnel'],
    // Its fix adds the VIP too.
    explains: ['vip-not-bound'],
    refutedBy: {
      of: 'vips',
      although: ({ port }) => `UDP port ${port} does not unpack GUE: the directors may not use this tunnel`,
    },
    when: 'TUN with GUE: the kernel does not unpack GUE on the UDP port that the directors send to',
  },
  mtu: {
    state: 'WARNING',
    basis: 'risk',
    blames: ['link'],
    when: 'TUN: the MTU of the tunnel interface leaves no room for the tunnel header',
  },
} as const satisfies Rules

export const report = makeReporter(tunnelRules)
