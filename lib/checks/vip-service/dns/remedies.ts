import type { Remedies } from '../../../core/remedy.ts'
import { table } from '../remedy-steps.ts'
import type { dnsRules } from './rules.ts'

const compareNameServers = {
  run: 'check_vip_service --dns -H VIP -l NAME --connections 10 --realserver RIP -v',
  text: 'Run this on the monitoring host, with --realserver for each real server. It shows the answer of each.',
} as const

const readLog = {
  run: 'journalctl -u SERVICE -n 50',
  text: 'Run this on the real server. Look for a zone that was not loaded or transferred.',
} as const

export const dnsRemedies = {
  'dns-error': {
    means: 'The name server runs, but answers with an error. Clients cannot resolve this name.',
    confirm: [compareNameServers, readLog],
    fix: [
      {
        text: 'For SERVFAIL of an authoritative server, fix the zone file or the zone transfer. For a resolver, check its forwarders, and its clock for DNSSEC.',
      },
      {
        text: 'For REFUSED, add the zone to the server, or allow queries from the monitoring host. With DR, a view must also match the VIP as destination.',
      },
      { text: 'For NXDOMAIN, add the name to the zone, or change -l of the check.' },
    ],
  },
  'dns-answer': {
    means:
      'The name server answers without an error, but not with the expected record. A DNS_CHECK of keepalived accepts such an answer, so the real server still gets clients.',
    confirm: [
      compareNameServers,
      {
        run: 'check_vip_service --dns -H VIP -l NAME -T SOA --realserver RIP -v',
        text: 'Use the name of the zone. It shows its serial on each real server. They must be equal.',
      },
    ],
    fix: [
      {
        text: 'If one real server has an old serial, transfer or copy the zone to it, and reload the name server.',
      },
      readLog,
      { text: 'If the record was changed on purpose, change -a of the check.' },
    ],
  },
  'dns-truncated': {
    means:
      'The answer does not fit into a datagram, so clients ask again over TCP. That fails, and they get no answer.',
    confirm: [
      {
        run: 'check_vip_service --dns -H VIP -l NAME --transport tcp --realserver RIP',
        text: 'Run this on the monitoring host. It shows whether the director or a real server is at fault.',
      },
      table,
    ],
    fix: [
      { text: 'Add a virtual_server with protocol TCP for the same address and port.' },
      { text: 'Allow this TCP port in the packet filters of the directors and the real servers.' },
      { text: 'If the name server truncates answers to limit their rate, exempt the monitoring host.' },
    ],
  },
} as const satisfies Remedies<typeof dnsRules>
