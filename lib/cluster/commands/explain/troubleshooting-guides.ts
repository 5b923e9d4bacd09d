import type { RemedyStep } from './remedy.ts'

/** A troubleshooting guide for one part of the cluster. Frequent faults and quick tests come first. */
export interface TroubleshootingGuide {
  /** The part of the cluster, such as `A director`. */
  readonly title: string
  /** A sentence that names the check which covers most of the guide. */
  readonly about: string
  readonly stages: readonly Stage[]
}
/** One place to look, with its commands. */
interface Stage {
  readonly name: string
  readonly steps: readonly RemedyStep[]
}

const keepalivedLog: RemedyStep = {
  run: 'journalctl -u keepalived -n 50',
  text: 'The messages of keepalived. Look at the first error: later ones are often its consequences.',
}
const keepalivedStatus: RemedyStep = {
  run: 'systemctl status keepalived',
  text: 'If keepalived has stopped, this shows "failed" or "inactive". The last lines show why.',
}
const kernelLog: RemedyStep = {
  run: 'journalctl -p warning -n 50',
  text: 'Warnings of the kernel and of all services: disks, memory, network links, services that have stopped.',
}
const addresses: RemedyStep = {
  run: 'ip -br address',
  text: 'The interfaces must be UP and have the right addresses.',
}
const networkPathStep: RemedyStep = {
  run: 'ping -c 3 HOST',
  text: 'Try the other director, the router and the monitoring host. If one does not answer: traceroute -n HOST.',
}
const bound: RemedyStep = {
  run: 'ip address show to VIP',
  text: 'Shows the interface with the VIP. No output: this host does not have it.',
}
const table: RemedyStep = {
  run: 'ipvsadm -Ln',
  text: 'Shows the virtual servers, their real servers and the weights. If it is empty on the MASTER, the service is down.',
}
const filter: RemedyStep = { run: 'nft list ruleset', text: 'If you use iptables: iptables -S.' }

const director: TroubleshootingGuide = {
  title: 'A director',
  about: 'check_lvs_director checks all of this at once, check_ipvs_drift the IPVS table.',
  stages: [
    { name: 'The system log', steps: [keepalivedLog, kernelLog] },
    { name: 'The network of the director', steps: [addresses, networkPathStep] },
    {
      name: 'keepalived and IPVS',
      steps: [
        keepalivedStatus,
        {
          run: 'ps -o pid,ppid,stat,etime,cmd -C keepalived',
          text: 'There must be a parent, a child for VRRP and a child for the health checks.',
        },
        { run: 'cat /proc/net/ip_vs', text: 'This file exists if the kernel module ip_vs is loaded.' },
        bound,
        table,
      ],
    },
    {
      name: 'The firewall',
      steps: [
        {
          ...filter,
          text: `The rules must let pass VRRP (protocol 112) between the directors, and traffic to the VIPs. ${filter.text}`,
        },
      ],
    },
    {
      name: 'keepalived.conf',
      steps: [
        {
          run: 'check_keepalived_config',
          text: 'keepalived also starts with a broken file, but ignores parts of it. One missing brace is enough.',
        },
        {
          run: 'check_keepalived_config --peer FILE',
          text: 'Compare it with a copy from the other director. virtual_router_id, VIPs and authentication must be the same; priority and router_id must differ.',
        },
      ],
    },
  ],
}

const realServer: TroubleshootingGuide = {
  title: 'A real server',
  about: 'check_lvs_realserver --vip VIP -p PORT checks most of this at once.',
  stages: [
    { name: 'The system log', steps: [kernelLog] },
    { name: 'The network of the real server', steps: [addresses, networkPathStep] },
    {
      name: 'The service',
      steps: [
        { run: 'systemctl status SERVICE', text: 'Shows whether it runs, and since when.' },
        {
          run: 'curl -sv -o /dev/null -m 10 http://RIP:PORT/',
          text: 'Request a page as a user does: a connection alone proves little.',
        },
      ],
    },
    {
      name: 'The load',
      steps: [
        {
          run: 'ps -eo pcpu,pmem,stat,comm --sort=-pcpu',
          text: 'Shows which process uses the processor. STAT D means that it waits for a disk.',
        },
        { run: 'df -h', text: 'No disk may be full.' },
      ],
    },
    {
      name: 'The VIP',
      steps: [
        {
          ...bound,
          text: 'With DR and TUN the VIP must be on lo, with /32 (IPv6: /128). If it is missing, clients get no answer although health checks succeed.',
        },
      ],
    },
    {
      name: 'The firewall',
      steps: [
        {
          ...filter,
          text: `If there are rules, they must accept the service, also on the VIP. ${filter.text}`,
        },
      ],
    },
    {
      name: 'The service, tested from a client',
      steps: [
        {
          run: 'check_lvs_realserver -H RIP -p PORT',
          text: 'Tests this real server without the directors.',
        },
      ],
    },
  ],
}

const vip: TroubleshootingGuide = {
  title: 'A VIP',
  about: 'check_vip_conflict and check_vip_ping check it from outside.',
  stages: [
    {
      name: 'The host that has it',
      steps: [{ ...bound, text: 'Run this on both directors. Exactly one of them must have the VIP.' }],
    },
    {
      name: 'The IPVS table of the director',
      steps: [table, { run: 'check_ipvs_drift', text: 'The IPVS table must match keepalived.conf.' }],
    },
    {
      name: 'Ping, from a client',
      steps: [
        {
          run: 'ping -c 3 VIP',
          text: 'A VIP answers, unless vrrp_strict or a firewall prevents it.',
        },
      ],
    },
    {
      name: 'Another host with the same address',
      steps: [
        {
          run: 'check_vip_conflict -H VIP',
          text: 'Run this on a third host of the same network. It shows whether two directors, a real server or an unknown host answer.',
        },
      ],
    },
  ],
}

const service: TroubleshootingGuide = {
  title: 'A service',
  about:
    'check_vip_service with --realserver for each real server shows whether the director or a real server is at fault.',
  stages: [
    {
      name: 'The process',
      steps: [
        { run: 'systemctl status SERVICE', text: 'It must run on each real server.' },
        {
          run: 'ss -lntp sport = :PORT',
          text: 'It must listen on the VIP or on all addresses. If Recv-Q stays above 0, the service does not accept connections.',
        },
      ],
    },
    {
      name: 'A request as a user makes it',
      steps: [
        {
          run: 'curl -sv -o /dev/null -m 10 http://RIP:PORT/',
          text: 'Run this on a client, for each real server.',
        },
        {
          run: 'curl -sv -o /dev/null -m 10 http://VIP:PORT/',
          text: 'Then ask the VIP several times, but not from a director.',
        },
      ],
    },
    {
      name: 'Director or real server',
      steps: [
        {
          run: 'check_vip_service -H VIP --connections 10 --realserver RIP',
          text: 'If all real servers answer but the VIP does not, examine the director. If one real server does not answer, examine that one.',
        },
      ],
    },
  ],
}

/** The guides by their word for `lvs-checks explain`, which is also the name of the page in docs/rules/. */
export const troubleshootingGuides: Readonly<Record<string, TroubleshootingGuide>> = {
  director,
  'real-server': realServer,
  vip,
  service,
}
