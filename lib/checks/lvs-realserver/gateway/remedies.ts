import type { Remedies } from '../../../core/remedy.ts'
import type { gatewayRules } from './rules.ts'

export const gatewayRemedies = {
  gateway: {
    means:
      'The answers of this host do not return through the director. Only the director can translate their addresses, so clients drop them: for users the service does not answer.',
    confirm: [
      {
        run: 'ip route show default',
        text: 'The route must lead to the address that moves with the active director. For IPv6: ip -6 route show default.',
      },
      { run: 'ip neigh show', text: 'The MAC address of the gateway must be that of the MASTER.' },
    ],
    fix: [
      {
        run: 'ip route replace default via GATEWAY',
        text: 'GATEWAY is a VIP of the directors in this network. For IPv6: ip -6 route.',
      },
      { text: 'Make the route permanent in the network configuration of this host.' },
    ],
    never: 'Do not use the own address of a director: after a failover it is the wrong one.',
  },
} as const satisfies Remedies<typeof gatewayRules>
