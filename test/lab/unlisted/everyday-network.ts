import type { Unlisted } from './unlisted.ts'

const config = '/etc/keepalived/keepalived.conf'
const reload = 'kill -HUP $(cat /run/keepalived.pid)\nsleep 0.5'

export const everydayNetwork: readonly Unlisted[] = [
  {
    title: 'After a switch upgrade, the ports of d2 no longer get multicast, and both directors are MASTER',
    names: /adverts of .* do not arrive/,
    cause: [
      {
        on: 'lab',
        run: 'for port in outer-d2 inner-d2; do echo 0 >/sys/class/net/$port/brport/multicast_flood; done',
      },
    ],
    fix: [
      {
        on: 'lab',
        run: 'for port in outer-d2 inner-d2; do echo 1 >/sys/class/net/$port/brport/multicast_flood; done',
      },
    ],
    seconds: 12,
  },
  {
    title:
      'Docker was installed on d1 and set the policy of FORWARD to DROP: the NAT service no longer answers',
    names: /no rule of iptables FORWARD/,
    cause: [{ on: 'd1', run: 'iptables -P FORWARD DROP' }],
    fix: [{ on: 'd1', run: 'iptables -P FORWARD ACCEPT' }],
    seconds: 8,
  },
  {
    title: 'A new container network on d1 overlaps the network of the real server behind NAT',
    names: /where nobody answers/,
    cause: [
      {
        on: 'd1',
        run: `ip link add br-3f9c21a7be04 type bridge
ip address add 198.51.100.62/26 dev br-3f9c21a7be04
ip link set br-3f9c21a7be04 up`,
      },
    ],
    fix: [{ on: 'd1', run: 'ip link delete br-3f9c21a7be04' }],
    seconds: 15,
  },
  {
    title:
      'The health check on port 8080 was changed to expect status 204 before the new release was installed',
    names: /expected 204/,
    cause: (['d1', 'd2'] as const).map(on => ({
      on,
      run: `cp -p ${config} /run/before.conf
sed -i '/^virtual_server 192.0.2.10 8080 /,/^}/s/status_code 200/status_code 204/' ${config}
${reload}`,
    })),
    fix: (['d1', 'd2'] as const).map(on => ({
      on,
      run: `cp -p /run/before.conf ${config}
rm /run/before.conf
${reload}`,
    })),
    seconds: 15,
  },
  {
    title: 'The cable of r4 is loose: its link goes down and up again and again',
    names: /come and go/,
    cause: [
      {
        on: 'lab',
        run: `(
    while :; do
        ip link set outer-r4 down
        sleep 4
        ip link set outer-r4 up
        sleep 6
    done
) >/dev/null 2>&1 &
echo $! >/run/loose.pid`,
      },
    ],
    fix: [
      {
        on: 'lab',
        run: `kill $(cat /run/loose.pid)
rm /run/loose.pid
sleep 0.5
ip link set outer-r4 up`,
      },
    ],
    seconds: 32,
  },
  {
    title:
      'The switch ports of d1 and r1 were put into an isolated (private) VLAN: they do not reach each other',
    names: /does not reach|no host answers ARP/,
    cause: [
      {
        on: 'lab',
        run: 'for port in outer-d1 outer-r1; do echo 1 >/sys/class/net/$port/brport/isolated; done',
      },
    ],
    fix: [
      {
        on: 'lab',
        run: 'for port in outer-d1 outer-r1; do echo 0 >/sys/class/net/$port/brport/isolated; done',
      },
    ],
    seconds: 15,
  },
  {
    title: 'A cron job restored an old IPVS table on d1, with a real server that was retired long ago',
    names: /192\.0\.2\.66/,
    cause: [
      {
        on: 'd1',
        run: "echo '-a -t 192.0.2.10:80 -r 192.0.2.66:80 -g -w 1' | ipvsadm -R",
      },
    ],
    fix: [{ on: 'd1', run: 'ipvsadm -d -t 192.0.2.10:80 -r 192.0.2.66:80' }],
    seconds: 8,
  },
  {
    title: 'A hardening guide was applied to d1 and switched IPv6 off: d1 can no longer be MASTER',
    names: /IPv6 is switched off/,
    cause: [{ on: 'd1', run: 'sysctl -qw net.ipv6.conf.all.disable_ipv6=1' }],
    fix: [
      {
        on: 'd1',
        run: `sysctl -qw net.ipv6.conf.all.disable_ipv6=0
ip address add 2001:db8::2/64 dev eth0 nodad
ip address add 2001:db8:1::2/64 dev eth1 nodad
kill $(cat /run/keepalived.pid)
while [ -e /run/keepalived.pid ]; do sleep 0.1; done
keepalived --log-detail`,
      },
    ],
    seconds: 15,
  },
  {
    title: 'an administrator blocks two attacking networks in the packet filter of d1',
    names: undefined,
    cause: [
      {
        on: 'd1',
        run: `iptables -N BLOCKLIST
iptables -A BLOCKLIST -s 203.0.113.0/24 -j DROP
iptables -A BLOCKLIST -s 198.18.0.0/15 -j DROP
iptables -I INPUT -j BLOCKLIST`,
      },
    ],
    fix: [
      {
        on: 'd1',
        run: `iptables -D INPUT -j BLOCKLIST
iptables -F BLOCKLIST
iptables -X BLOCKLIST`,
      },
    ],
    seconds: 10,
  },
]
