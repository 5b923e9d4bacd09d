import { failure, success } from '../../../lib/host/probes/outcome.ts'
import { backup, master, vip, vip6 } from './edits.ts'
import {
  defaults,
  filtered,
  filteredBackup,
  filteredCopies,
  filteringAdverts,
  tunnelled,
  unicast,
  unreadable,
} from './filters.ts'
import type { Problem } from './problems.ts'

const notSyn = '-p tcp -m tcp ! --tcp-flags FIN,SYN,RST,ACK SYN'

/** Problems with the packet filter. */
export const filterProblems = {
  'firewall-refuses': {
    'the proxy in front of the cluster is banned': {
      facts: filtered(
        { services: [{ ...tunnelled, clients: ['203.0.113.5'] }] },
        'filter -A INPUT -s 203.0.113.5/32 -j DROP',
      ),
      names: ['the only recent client, 203.0.113.5'],
    },
    'a mark takes the clients of another service': {
      facts: filtered(
        {
          services: [
            tunnelled,
            {
              family: 4,
              protocol: 'TCP',
              mark: 1,
              servers: [{ address: '192.0.2.23', port: 0, method: 'DR' }],
            },
          ],
        },
        'mangle -A PREROUTING -p tcp -j MARK --set-xmark 0x1/0xffffffff',
      ),
      names: [`${vip}:8082`, 'fwmark 1'],
    },
    'a rule drops many services': {
      facts: filtered(
        { services: [1, 2, 3, 4, 5, 6, 7].map(port => ({ ...tunnelled, port })) },
        'filter -A INPUT -p tcp -j DROP',
      ),
      names: ['and 4 more'],
    },
    'a rule drops the tunnel to one of two real servers': {
      facts: filtered(
        {
          services: [
            {
              ...tunnelled,
              servers: [...tunnelled.servers, { address: '192.0.2.22', port: 8082, method: 'TUN' }],
            },
          ],
        },
        'filter -A OUTPUT -d 192.0.2.22/32 -p ipencap -j DROP',
      ),
      names: ['what IPVS forwards'],
    },
    'no adverts leave': {
      facts: master(filteringAdverts({}, ['filter -A OUTPUT -p vrrp -j DROP'])),
      names: ['adverts of this director'],
    },
    'a rule drops the port': {
      facts: filtered({}, `raw -A PREROUTING -d ${vip}/32 -p tcp -m tcp --dport 80 -j DROP`),
      names: [`${vip}:80`, 'iptables -t raw PREROUTING'],
      hints: ['iptables -t raw -D PREROUTING'],
    },
    'a rule drops new packets that are not SYN': {
      facts: filtered({}, `filter -A INPUT ${notSyn} -m conntrack --ctstate NEW -j DROP`),
      names: ['all but the first packet', `${vip}:80`, `${vip}:8081`],
    },
    'with net.ipv4.vs.conntrack, the next packets of DR are invalid': {
      facts: filtered({ conntrack: true }, 'filter -A INPUT -m conntrack --ctstate INVALID -j DROP'),
      names: ['all but the first packet', `${vip}:80`],
    },
    'answers through NAT confirm no known connection': {
      facts: filtered({}, 'filter -A FORWARD -m conntrack --ctstate INVALID -j DROP'),
      names: ['answers of 198.51.100.31', `${vip}:8081`, 'iptables FORWARD'],
    },
    'a proxy takes the port': {
      facts: filtered({}, 'nat -A PREROUTING -p tcp -m tcp --dport 80 -j REDIRECT --to-ports 3128'),
      names: [`${vip}:80`, 'port 3128', 'not to IPVS'],
    },
    'the source of forwarded packets is replaced': {
      facts: filtered({ conntrack: true }, 'nat -A POSTROUTING -o eth0 -j MASQUERADE'),
      names: [`${vip}:80`, 'MASQUERADE'],
    },
    'neighbour discovery is dropped': {
      facts: filtered({ family: 6 }, 'filter -A INPUT -p ipv6-icmp -j DROP'),
      names: ['neighbour discovery', vip6],
      hints: ['ip6tables -D INPUT -p ipv6-icmp -j DROP'],
    },
    'a rule against forged addresses drops what IPVS forwards': {
      facts: filtered({ own: ['192.0.2.2'] }, 'filter -A OUTPUT -o eth0 ! -s 192.0.2.2/32 -j DROP'),
      names: ['what IPVS forwards', `${vip}:80`],
    },
    'clients of a tunnel never learn its MTU': {
      facts: filtered({ services: [tunnelled] }, 'filter -A OUTPUT -p icmp -m icmp --icmp-type 3 -j DROP'),
      state: 'WARNING',
      names: ['ICMP errors', `${vip}:8082`, 'large packets'],
      hints: ['iptables -D OUTPUT'],
    },
    'no copies of the connections arrive': {
      facts: filteredCopies('filter -A INPUT -p udp -m udp --dport 8848 -j DROP'),
      state: 'WARNING',
      names: ['incoming packets of the sync daemon', 'at a failover'],
      hints: ['iptables -D INPUT -p udp'],
    },
    'no adverts could leave the standby': {
      facts: backup(filteringAdverts({}, ['filter -A OUTPUT -d 224.0.0.0/4 -j DROP'])),
      state: 'WARNING',
      names: ['adverts of this director', 'after a failover'],
    },
    'a MASTER sees no adverts': {
      facts: master(filteringAdverts({}, ['filter -A INPUT -p vrrp -j DROP'])),
      state: 'WARNING',
      names: ['adverts', 'VI_1 stays MASTER'],
      hints: ['iptables -D INPUT -p vrrp -j DROP'],
    },
    'a unicast peer is banned': {
      facts: master(filteringAdverts(unicast, ['filter -A INPUT -s 192.0.2.3/32 -j DROP'])),
      state: 'WARNING',
      names: ['adverts of 192.0.2.3'],
    },
    'adverts are dropped by chance': {
      facts: backup(
        filteringAdverts({}, [
          'filter -A INPUT -p vrrp -m statistic --mode random --probability 0.7 -j DROP',
        ]),
      ),
      state: 'WARNING',
      names: ['some VRRP adverts', 'from time to time'],
    },
    'on the other director': {
      facts: filteredBackup(`filter -A INPUT -d ${vip}/32 -j DROP`),
      state: 'WARNING',
      names: ['after a failover', `${vip}:80`],
    },
  },
  'firewall-drops-fin': {
    'iptables drops invalid packets first': {
      facts: filtered({}, 'filter -A INPUT -m conntrack --ctstate INVALID -j DROP'),
      names: ['each FIN', `${vip}:80`, `${vip}:8081`],
      hints: [
        `iptables -I INPUT -d ${vip} -p tcp -m multiport --dports 80,8081 -m conntrack --ctstate INVALID -j ACCEPT`,
      ],
    },
    'on a standby, only new and known connections pass': {
      facts: filteredBackup(
        'filter -A INPUT -m state --state NEW,ESTABLISHED -j ACCEPT',
        'filter -A INPUT -p tcp -j REJECT',
      ),
      names: ['each FIN', 'after a failover'],
    },
  },
  'adverts-only-as-answers': {
    'firewalld with unicast': {
      argv: ['--strict'],
      facts: backup(filteringAdverts(unicast, defaults.firewalld)),
      state: 'WARNING',
      names: ['first VRRP adverts of 192.0.2.3'],
      hints: ['--add-protocol=vrrp'],
    },
    'ufw with unicast': {
      argv: ['--strict'],
      facts: master(filteringAdverts(unicast, defaults.ufw)),
      state: 'WARNING',
      names: ['for a moment'],
      hints: ['ufw allow in proto vrrp from 192.0.2.3'],
    },
  },
  firewall: {
    'the default zone of firewalld': {
      facts: master(filteringAdverts({}, defaults.firewalld)),
      state: 'WARNING',
      names: ['VRRP adverts', 'filter_IN_public'],
      hints: ['firewall-cmd --zone=public --add-protocol=vrrp'],
    },
    'the defaults of ufw, with IPv6': {
      facts: master(filteringAdverts({ group: 'ff02::12' }, defaults.ufw)),
      state: 'WARNING',
      names: ['VRRP adverts', 'ip6tables INPUT'],
      hints: ['ufw allow in to ff02::12'],
    },
    'VRRP is allowed, but the adverts use AH': {
      facts: master(
        filteringAdverts({ usesAh: true }, ['filter -A INPUT -p vrrp -j ACCEPT'], { drops: ['INPUT'] }),
      ),
      state: 'WARNING',
      names: ['protocol AH'],
      hints: ['iptables -I INPUT -p ah -j ACCEPT'],
    },
    'VRRP is allowed below the vmac, but arrives on it': {
      facts: master(
        filteringAdverts(
          { interface: 'eth0', ownInterface: 'vrrp.51', usesVmacForAdverts: true },
          ['filter -A INPUT -i eth0 -p vrrp -j ACCEPT'],
          { drops: ['INPUT'] },
        ),
      ),
      state: 'WARNING',
      names: ['VRRP adverts'],
      hints: ['iptables -I INPUT -p 112 -j ACCEPT'],
    },
    'only multicast adverts are allowed, but the peer uses unicast': {
      facts: master(
        filteringAdverts(unicast, ['filter -A INPUT -m pkttype --pkt-type multicast -j ACCEPT'], {
          drops: ['INPUT'],
        }),
      ),
      state: 'WARNING',
      names: ['adverts of 192.0.2.3'],
      hints: ['iptables -I INPUT -s 192.0.2.3 -p 112 -j ACCEPT'],
    },
    'the policy drops a port': {
      facts: filtered({ drops: ['INPUT'] }, 'filter -A INPUT -p tcp -m multiport --dports 80,8080 -j ACCEPT'),
      also: ['real-server-filtered'],
      names: [`${vip}:53/udp`, `${vip}:8081`, 'no rule of iptables INPUT'],
      hints: ['--dport 53 -j ACCEPT'],
    },
    'the policy drops answers through NAT': {
      facts: filtered({ drops: ['FORWARD'] }),
      names: ['answers of 198.51.100.31', 'iptables FORWARD'],
      hints: ['iptables -I FORWARD -s 198.51.100.31 -p tcp -j ACCEPT'],
    },
  },
  'firewall-allowlist': {
    'only the clients of an ipset': {
      facts: filtered({}, 'filter -A INPUT -p tcp -m tcp --dport 80 -m set ! --match-set good src -j DROP'),
      names: [`${vip}:80`, '--match-set good'],
    },
  },
  'firewall-limit': {
    'two connections of each client': {
      facts: filtered(
        {},
        'filter -A INPUT -p tcp -m tcp --dport 80 -m connlimit --connlimit-above 2 --connlimit-mask 32 -j DROP',
      ),
      names: [`${vip}:80`, '--connlimit-above 2'],
    },
    'a forgotten test drops every third packet': {
      facts: filtered({}, 'filter -A INPUT -p tcp -m statistic --mode random --probability 0.3 -j DROP'),
      names: [`${vip}:80`, 'by chance'],
      hints: ['iptables -D INPUT'],
    },
    'a defence against large packets': {
      facts: filtered({}, 'filter -A INPUT -p tcp -m length --length 1000:65535 -j DROP'),
      names: [`${vip}:80`, 'large packets'],
    },
    'one connection in a minute': {
      facts: filtered(
        { drops: ['INPUT'] },
        'filter -A INPUT -m conntrack --ctstate ESTABLISHED -j ACCEPT',
        `filter -A INPUT ${notSyn} -j ACCEPT`,
        'filter -A INPUT -m limit --limit 1/min -j ACCEPT',
      ),
      names: [`${vip}:80`],
      hints: ['--limit 1/min'],
    },
  },
  'firewall-unreadable': {
    'sudo refuses': {
      argv: ['--firewall'],
      facts: unreadable(failure('denied', 'cannot run nft: permission denied, even with sudo -n')),
      names: ['firewall', 'permission denied'],
    },
    'a part of the rules is missing': {
      argv: ['--firewall'],
      facts: unreadable(
        success({
          asked: [],
          ruleset: [],
          gap: failure('missing', 'nft is not installed'),
        }),
      ),
      names: ['firewall', 'nft'],
    },
  },
  'mark-missing': {
    'an upgrade has renamed the interface': {
      facts: filtered({ marks: [{ family: 4, mark: 1, isSet: true, foreign: 'interface ens192' }] }),
      names: ['mark 1', 'ens192'],
    },
    'the table was flushed': {
      facts: filtered({ marks: [{ family: 4, mark: 1, isSet: false, checked: 8088 }] }),
      names: ['sets mark 1', 'fwmark 1 gets'],
      hints: ['--dport 8088 -j MARK --set-mark 1'],
    },
    'for two virtual servers': {
      facts: filtered({
        marks: ([4, 6] as const).map(family => ({ family, mark: family, isSet: false })),
      }),
      names: ['marks 4 and 6', 'fwmark 4 and fwmark 6 (IPv6) get'],
    },
    'a later rule replaces it': {
      facts: filtered({
        marks: [
          {
            family: 4,
            mark: 1,
            isSet: true,
            replaced: {
              mark: 256,
              rule: 'iptables mangle PREROUTING: -j MARK --set-xmark 0x100/0xffffffff',
              removal: 'iptables -t mangle -D PREROUTING -j MARK --set-xmark 0x100/0xffffffff',
            },
          },
        ],
      }),
      names: ['replaces mark 1 with 256', 'fwmark 1 gets no packets'],
      hints: ['iptables -t mangle -D PREROUTING'],
    },
    'the rule is for another port': {
      facts: filtered({ marks: [{ family: 4, mark: 1, isSet: true, refused: 8089, checked: 8088 }] }),
      names: ['port 8089', 'port 8088'],
    },
  },
  'real-server-filtered': {
    'packets to it': {
      facts: filtered({}, 'filter -A OUTPUT -d 198.51.100.31/32 -j DROP'),
      names: ['198.51.100.31', 'iptables OUTPUT'],
    },
    'its answers': {
      facts: filtered({}, 'filter -A INPUT -s 198.51.100.31/32 -j DROP'),
      names: ['198.51.100.31', 'iptables INPUT'],
    },
  },
} as const satisfies Readonly<Record<string, Readonly<Record<string, Problem>>>>
