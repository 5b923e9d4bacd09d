import type { Step } from '../fault.ts'
import type { Unlisted } from './unlisted.ts'

const conf = '/etc/keepalived/keepalived.conf'
const kept = '/run/keepalived.conf.kept'
const reload = 'kill -HUP $(cat /run/keepalived.pid)\nsleep 0.5\n'
const stop = 'kill $(cat /run/keepalived.pid)\nwhile [ -e /run/keepalived.pid ]; do sleep 0.1; done\n'
const restart = `${stop}keepalived --log-detail\n`

/** Edits keepalived.conf with a sed script and keeps the old file. */
const edit = (script: string) => `cp -p ${conf} ${kept}\nsed -i '${script}' ${conf}\n`
const restore = `cp -p ${kept} ${conf}\nrm ${kept}\n`
const both = (run: string): Step[] => (['d1', 'd2'] as const).map(on => ({ on, run }))

export const operations: readonly Unlisted[] = [
  {
    title: 'the health check on d1 compares the digest of an old health page',
    names: /digest/,
    cause: [
      {
        on: 'd1',
        run: edit('s/path \\/health/&\\n            digest 9a0364b9e99bb480dd25e1f0284c8555/') + reload,
      },
    ],
    fix: [{ on: 'd1', run: restore + reload }],
    seconds: 15,
  },
  {
    title: 'the rollout moved the services to included files, but those never arrived on d2',
    names: /Config files missing/,
    cause: [
      {
        on: 'd2',
        run: `${edit('/^virtual_server/,$d')}echo 'include /etc/keepalived/services/*.conf' >>${conf}\n${reload}`,
      },
    ],
    fix: [{ on: 'd2', run: restore + restart }],
    seconds: 8,
  },
  {
    title: 'a drop-in for the service unit limits the open files of the health checker on d1',
    names: /cannot open sockets/,
    cause: [
      {
        on: 'd1',
        run: `pid=$(cat /run/checkers.pid 2>/dev/null || cat /run/keepalived/checkers.pid)
echo $pid >/run/limited.pid
prlimit --pid $pid --nofile --output SOFT --noheadings | tr -d ' ' >/run/limited.soft
prlimit --pid $pid --nofile=3:
`,
      },
    ],
    fix: [
      {
        on: 'd1',
        run: `prlimit --pid $(cat /run/limited.pid) --nofile=$(cat /run/limited.soft):
rm /run/limited.pid /run/limited.soft
`,
      },
    ],
    seconds: 12,
  },
  {
    title: 'the backup job paused the container of the shop on r2 and died before it resumed it',
    names: /the service hangs/,
    cause: [{ on: 'r2', run: 'kill -STOP $(cat /run/service.pid)\n' }],
    fix: [{ on: 'r2', run: 'kill -CONT $(cat /run/service.pid)\n' }],
    seconds: 12,
  },
  {
    title: 'a tuning guide shortened the IPVS timeouts, and idle sessions break',
    names: /timeout of IPVS/,
    cause: [{ on: 'd1', run: 'ipvsadm --set 3 2 2\n' }],
    fix: [{ on: 'd1', run: 'ipvsadm --set 900 120 300\n' }],
    seconds: 5,
  },
  {
    title: 'the connection limit of a load test stayed in the IPVS table',
    names: /limit of connections/,
    cause: [
      {
        on: 'd1',
        run: `for server in 192.0.2.21 192.0.2.22; do
    ipvsadm -e -t 192.0.2.10:8000 -r $server:8000 -g -w 1 -x 1
done
`,
      },
      {
        on: 'm',
        run: 'for i in 1 2 3; do curl -s -m 2 -o /dev/null http://192.0.2.10:8000/ || true; done\n',
      },
    ],
    fix: [
      {
        on: 'd1',
        run: `for server in 192.0.2.21 192.0.2.22; do
    ipvsadm -e -t 192.0.2.10:8000 -r $server:8000 -g -w 1 -x 0 -y 0
done
`,
      },
    ],
    seconds: 5,
  },
  {
    title: 'someone changed a weight by hand with the command for the NAT service',
    names: /forwarding method NAT/,
    cause: [{ on: 'd1', run: 'ipvsadm -e -t 192.0.2.10:443 -r 192.0.2.21:443 -m -w 1\n' }],
    fix: [{ on: 'd1', run: 'ipvsadm -e -t 192.0.2.10:443 -r 192.0.2.21:443 -g -w 1\n' }],
    seconds: 5,
  },
  {
    title: 'd2 listens for synchronised connections on the wrong network',
    names: /two networks/,
    cause: [{ on: 'd2', run: edit('s/lvs_sync_daemon eth0/lvs_sync_daemon eth1/') + restart }],
    fix: [{ on: 'd2', run: restore + restart }],
    seconds: 10,
  },
  {
    title: 'd2 got a track_script for a program that no longer runs there',
    names: /chk_nginx/,
    cause: [
      {
        on: 'd2',
        run:
          edit(
            [
              's/^vrrp_sync_group .*/vrrp_script chk_nginx {\\n    script "\\/usr\\/bin\\/pgrep -x nginx"\\n    interval 1\\n    fall 1\\n    rise 1\\n}\\n\\n&/',
              '/^vrrp_instance VI_WEB {/,/^}/s/^    advert_int 1/&\\n    track_script {\\n        chk_nginx\\n    }/',
            ].join('\n'),
          ) + restart,
      },
    ],
    fix: [{ on: 'd2', run: restore + restart }],
    seconds: 10,
  },
  {
    title: 'a test container on r1 publishes port 8000, and half of the clients see its page',
    names: /port 32768/,
    cause: [
      {
        on: 'r1',
        run: `mkdir -p /run/container
echo '<h1>Welcome to nginx!</h1>' >/run/container/index.html
busybox httpd -f -p 32768 -h /run/container </dev/null >/dev/null 2>&1 &
echo $! >/run/container.pid
iptables -t nat -A PREROUTING -p tcp --dport 8000 -j REDIRECT --to-ports 32768
`,
      },
    ],
    fix: [
      {
        on: 'r1',
        run: `iptables -t nat -D PREROUTING -p tcp --dport 8000 -j REDIRECT --to-ports 32768
kill $(cat /run/container.pid)
rm -r /run/container /run/container.pid
`,
      },
    ],
    seconds: 8,
  },
  {
    title: 'd1 has no local ports left for its health checks',
    names: /only 2 ports/,
    cause: [{ on: 'd1', run: 'sysctl -qw net.ipv4.ip_local_port_range="61000 61001"\n' }],
    fix: [{ on: 'd1', run: 'sysctl -qw net.ipv4.ip_local_port_range="32768 60999"\n' }],
    seconds: 20,
  },
  {
    title: 'a restore from the backup put an old keepalived.conf on d1, and nobody has reloaded it yet',
    names: /not in \/etc\/keepalived/,
    cause: [
      { on: 'd1', run: `${edit('/^virtual_server .* 8082 {/,/^}/d')}touch -d '2026-01-10 03:00' ${conf}\n` },
    ],
    fix: [{ on: 'd1', run: restore }],
    seconds: 5,
  },
  {
    title: 'health checks were slowed down for the work on a switch, and stayed so',
    names: /runs too rarely/,
    cause: both(edit('/^virtual_server 192.0.2.10 8000 /,/^}/s/delay_loop 2/delay_loop 3600/') + reload),
    fix: both(restore + reload),
    seconds: 6,
  },
  {
    title: 'a defence against SYN floods stayed on, and IPVS drops every second new connection',
    names: /drop_packet/,
    cause: [{ on: 'd1', run: 'sysctl -qw net.ipv4.vs.am_droprate=2 net.ipv4.vs.drop_packet=3\n' }],
    fix: [{ on: 'd1', run: 'sysctl -qw net.ipv4.vs.drop_packet=0 net.ipv4.vs.am_droprate=10\nsleep 1.5\n' }],
    seconds: 5,
  },
  {
    title: 'since the upgrade of its package, d2 runs only the VRRP part of keepalived',
    names: /--vrrp/,
    cause: [{ on: 'd2', run: `${stop}keepalived --log-detail --vrrp\n` }],
    fix: [{ on: 'd2', run: restart }],
    seconds: 8,
  },
  {
    title: 'the rate limiter of the new release refuses the health checks on all web servers',
    names: /answers 429/,
    cause: (['r1', 'r2', 'r3', 'r4'] as const).map(on => ({ on, run: 'echo 429 >/run/mode\n' })),
    fix: (['r1', 'r2', 'r3', 'r4'] as const).map(on => ({ on, run: 'echo well >/run/mode\n' })),
    seconds: 12,
  },
  {
    title: 'the health checks of a service still ask a host that was replaced',
    names: /asks 192\.0\.2\.66/,
    cause: both(
      edit('/^virtual_server fwmark 1 /,/^}/s/^ *connect_port 8088/            connect_ip 192.0.2.66\\n&/') +
        reload,
    ),
    fix: both(restore + reload),
    seconds: 15,
  },
  {
    title: 'the monthly statistics job saves the IPVS table of d1 and sets its counters to zero',
    names: undefined,
    cause: [{ on: 'd1', run: 'ipvsadm-save -n >/tmp/ipvs.saved\nipvsadm -Z\nrm /tmp/ipvs.saved\n' }],
    fix: [{ on: 'd1', run: ':\n' }],
    seconds: 5,
  },
  {
    title: 'configuration management adds a header, indents with tabs, and reloads both directors',
    names: undefined,
    cause: both(edit('1s/^/# Managed by Ansible, do not edit\\n/\ns/    /\\t/g') + reload),
    fix: both(restore + reload),
    seconds: 6,
  },
]
