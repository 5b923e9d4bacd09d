import { spawnSync } from 'node:child_process'
import { afterAll, beforeAll, expect, test } from 'vitest'
import { follow } from '../../../lib/host/firewall/follow.ts'
import type { Packet } from '../../../lib/host/firewall/packet.ts'
import { readFirewall } from '../../../lib/host/firewall/probe/firewall.ts'
import { realProbes } from '../../../lib/host/probes/real-probes.ts'
import { within } from '../../support/deadline.ts'
import { type Host, runSync } from '../../support/hosts/host.ts'
import { namespaces } from '../../support/hosts/namespaces.ts'
import { Network } from '../../support/hosts/network.ts'
import { need } from '../../support/need.ts'

const input = 'chain input { type filter hook input priority 0; policy drop;'

/** Rulesets as hosts have them: for nft, or with `*` at the beginning for iptables. */
const rulesets: Readonly<Record<string, string>> = {
  'sets, ranges and a map of states': `table inet filter {
    set web { type inet_service; flags interval; elements = { 80, 8000-8010 } }
    ${input}
      ct state vmap { established : accept, related : accept, invalid : drop }
      iifname "lo" accept
      tcp dport @web accept
    }
  }`,
  'combined values': `table inet filter {
    set closed { type ipv4_addr . inet_service; elements = { 192.0.2.10 . 443 } }
    chain input { type filter hook input priority 0;
      ip daddr . tcp dport @closed drop
      ip daddr . tcp dport vmap { 192.0.2.10 . 8000 : drop, 192.0.2.11 . 80 : drop }
    }
  }`,
  'chains that jump and return': `table ip filter {
    chain web { tcp dport != { 80, 443 } return
      accept
    }
    ${input} meta l4proto tcp jump web
      tcp dport 8001 accept
    }
  }`,
  'as firewalld writes it': `table inet firewalld {
    chain filter_INPUT { type filter hook input priority 10; policy accept;
      ct state { established, related } accept
      ct status dnat accept
      iifname "lo" accept
      ct state invalid drop
      jump filter_INPUT_ZONES
      reject with icmpx admin-prohibited
    }
    chain filter_INPUT_ZONES { iifname "eth0" goto filter_IN_public
      goto filter_IN_public
    }
    chain filter_IN_public { jump filter_IN_public_allow
      meta l4proto { icmp, ipv6-icmp } accept
      reject with icmpx admin-prohibited
    }
    chain filter_IN_public_allow { tcp dport 22 accept
      tcp dport 443 accept
    }
  }`,
  'a mark decides': `table inet filter {
    chain marks { type filter hook prerouting priority -150;
      tcp dport 80 meta mark set 0x10
      tcp dport 443 meta mark set mark or 0x1
    }
    chain input { type filter hook input priority 0;
      meta mark & 0x1 == 1 drop
      meta mark 0x10 drop
    }
  }`,
  'flags and untracked packets': `table inet filter {
    chain raw { type filter hook prerouting priority -300;
      tcp dport 443 notrack
    }
    chain input { type filter hook input priority 0;
      ct state untracked drop
      tcp flags & (fin | syn | rst | ack) == syn tcp dport 8000 drop
      tcp flags & (fin | syn | rst | ack) != syn ct state new drop
    }
  }`,
  'as ufw writes it': `*filter
:INPUT DROP [0:0]
:ufw-before-input - [0:0]
:ufw-not-local - [0:0]
:ufw-user-input - [0:0]
-A INPUT -j ufw-before-input
-A INPUT -j ufw-user-input
-A ufw-before-input -i lo -j ACCEPT
-A ufw-before-input -m conntrack --ctstate RELATED,ESTABLISHED -j ACCEPT
-A ufw-before-input -m conntrack --ctstate INVALID -j DROP
-A ufw-before-input -j ufw-not-local
-A ufw-not-local -m addrtype --dst-type LOCAL -j RETURN
-A ufw-not-local -m limit --limit 3/min --limit-burst 10 -j LOG --log-prefix "[UFW BLOCK] "
-A ufw-not-local -j DROP
-A ufw-user-input -p tcp -m multiport --dports 80,443 -m comment --comment "dapp_Nginx%20Full" -j ACCEPT
COMMIT
`,
}

need(
  'root',
  'netns',
  'nft',
)('the kernel lets a packet pass if the check says so', () => {
  const network = new Network(namespaces, { server: '192.0.2.10', client: '192.0.2.100' })
  let server: Host
  let client: Host
  const inServer = (argv: readonly string[], stdin = '') => runSync(server, argv, stdin)
  beforeAll(async () => {
    ;({ server, client } = await network.bootAll({ isolate: 'network' }))
  })
  afterAll(() => network[Symbol.asyncDispose]())

  /** Nothing listens: whoever passes is refused at once, with a reset. */
  const passes = (port: number, seconds: number) => {
    const connect = `exec 3<>/dev/tcp/192.0.2.10/${port}`
    const { stderr } = spawnSync(
      'nsenter',
      [...client.enter.slice(1), 'timeout', `${seconds}`, 'bash', '--norc', '-c', connect],
      { encoding: 'utf8' },
    )
    return stderr.includes('refused')
  }
  const probes = {
    ...realProbes,
    command: (program: string, argv: readonly string[], deadline: Parameters<typeof realProbes.command>[2]) =>
      realProbes.command('nsenter', [...server.enter.slice(1), program, ...argv], deadline),
  }

  test.each(Object.entries(rulesets))('%s', async (_, text) => {
    inServer(['nft', 'flush', 'ruleset'])
    inServer(text.startsWith('*') ? ['iptables-nft-restore'] : ['nft', '-f', '-'], text)
    const read = await within(10, deadline => readFirewall(probes, deadline))
    const ports = [80, 443, 8000]
    const followed = ports.map(port => {
      const packet: Packet = {
        ...{ family: 4, protocol: 'tcp', address: '192.0.2.10', place: 'local', port },
        ...{ in: ['eth0'], states: ['new'], flags: ['syn'], mark: 0 },
      }
      return [
        port,
        read.ok && follow(read.value.ruleset, ['prerouting', 'input'], packet) === undefined,
      ] as const
    })
    // On a busy machine, a reset can be late.
    const expected = followed.map(([port, shouldPass]) => [port, passes(port, shouldPass ? 8 : 0.7)])
    expect(followed).toEqual(expected)
    expect(new Set(expected.map(([, isPassing]) => isPassing)).size).toBe(2)
  })
})
