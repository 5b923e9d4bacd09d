// After "MySQL High Availability and Load Balancing with Keepalived" (2014), in the repository icicimov/blog.
import type { Scenarios } from '../../../lab/runner/scenario.ts'
import { type Member, monitor, type Shape } from '../../../lab/topologies/shape/shape.ts'
import { inGuest, type Monitored } from '../../../lab/topologies/shape/topology.ts'
import { failsOver, staysHealthy } from '../../../lab/topologies/shape/usual.ts'

/** The second network is for the replication. */
function database(number: number): Member {
  return {
    roles: ['director', 'real server'],
    links: [
      { addresses: [`192.0.2.${number}/24`] },
      { segment: 'copy', addresses: [`198.51.100.${number}/24`] },
    ],
    sysctls: [
      'net.ipv4.ip_nonlocal_bind=1',
      'net.ipv4.ip_forward=1',
      'net.ipv4.conf.default.arp_ignore=1',
      'net.ipv4.conf.default.arp_announce=2',
      'net.ipv4.conf.default.rp_filter=0',
      'net.ipv4.conf.all.arp_ignore=1',
      'net.ipv4.conf.all.arp_announce=2',
      'net.ipv4.conf.all.rp_filter=0',
      'net.ipv4.conf.all.log_martians=1',
    ],
    ports: [3306],
    setup: `cp /usr/local/sbin/redirect.sh /usr/local/sbin/ask-database.sh /etc/keepalived
echo 192.0.2.100 mail.example.com >>/etc/hosts`,
  }
}

// The guest has the user keepalived_script, but the hosts of the recipe do not: their scripts run as root.
// All hosts share /etc/passwd, so one host removes it.
const removeScriptUser: string = 'sed -i /^keepalived_script:/d /etc/passwd'

export const shape: Shape = {
  folder: import.meta.dirname,
  title: 'Two databases as their own directors: a notify script gives the standby a REDIRECT rule',
  hosts: {
    lvs1: database(2),
    lvs2: database(3),
    monitor: monitor('192.0.2.100', {
      setup: `${removeScriptUser}
busybox nc -ll -p 25 -e /usr/local/sbin/take_mail >/dev/null 2>&1 &`,
    }),
  },
  urls: ['http://192.0.2.10:3306/'],
  isSetUpAtFailover: true,
  assumedRule: 'redirect',
  fromOutside: [
    'check_vip_ping 192.0.2.10',
    'check_vip_service --tcp -H 192.0.2.10 -p 3306',
    'check_vip_conflict 192.0.2.10 --director lvs1=192.0.2.2,lvs2=192.0.2.3',
    'check_lvs_director -H 192.0.2.2',
    'check_lvs_realserver -H 192.0.2.3 -p 3306',
  ],
}

export const scenarios: Scenarios<Monitored> = {
  healthy: staysHealthy(shape),
  // Only a failover shows what the notify script does. The dead director gets clients until its MISC_CHECK has timed out.
  failover: failsOver(shape, {
    reported: ['real-server-missing', 'clients-unanswered'],
    verdict: 'cannot tell',
  }),
  'rule-flushed': {
    title: 'A reload of the firewall removes the REDIRECT rule from the standby',
    topology: inGuest(shape),
    cause: { lvs2: 'iptables -t nat -F' },
    clients: 'fail',
    expect: {
      state: 'CRITICAL',
      rule: 'vip-not-bound',
      on: 'lvs2',
      alarms: [
        {
          by: 'lvs2: check_lvs_realserver',
          state: 'CRITICAL',
          rule: 'vip-not-bound',
          needsRoot: 'only root can read the rules of the firewall',
        },
      ],
    },
  },
}
