/** Things around a pair that several scenes use: a firewall, the router of a cloud, and the passing of time. */
import { readFileSync, writeFileSync } from 'node:fs'
import { hosts } from '../../../support/lan.ts'
import { addressOf, type Director, directors } from './configs.ts'
import type { Pair } from './pair.ts'

export const allowWeb = 'tcp dport { 80, 443 } ct state { new, untracked } accept'
export const allowVrrp = 'meta l4proto vrrp ct state { new, untracked } accept'

/** Loads rules in the form of firewalld's zone public. It allows ssh, ICMP and what these rules allow. */
export async function loadZone(pair: Pair, director: Director, ...rules: readonly string[]): Promise<void> {
  const ruleset = `flush ruleset
table inet firewalld {
  chain filter_IN_public_allow {
    tcp dport 22 ct state { new, untracked } accept
    ${rules.join('\n    ')}
  }
  chain filter_IN_public {
    jump filter_IN_public_allow
    meta l4proto { icmp, ipv6-icmp } accept
    reject with icmpx admin-prohibited
  }
  chain filter_INPUT_ZONES {
    iifname "eth0" goto filter_IN_public
    goto filter_IN_public
  }
  chain filter_INPUT {
    type filter hook input priority filter + 10; policy accept;
    ct state { established, related } accept
    ct status dnat accept
    iifname "lo" accept
    ct state invalid drop
    jump filter_INPUT_ZONES
    reject with icmpx admin-prohibited
  }
}
`
  writeFileSync(pair.hosts[director].path(permanentZone), ruleset)
  await reloadZone(pair, director)
}

const permanentZone = '/etc/zone.nft'

/** Does what firewalld does at a reload and at a boot, if the director has a zone. */
export async function reloadZone(pair: Pair, director: Director): Promise<void> {
  await pair.hosts[director].shell(`[ ! -e ${permanentZone} ] || nft -f ${permanentZone}`)
}

/** A function of bash that stands in for firewall-cmd. An option that it does not know fails. */
export const firewallCmd: string = `firewall-cmd() {
  local word value rule
  for word; do
    value=\${word#*=}
    case $word in
      --permanent | --zone=public) continue ;;
      --reload) nft -f ${permanentZone}; continue ;;
      --runtime-to-permanent) { echo flush ruleset; nft list ruleset; } >${permanentZone}; continue ;;
      --add-port=*) rule="\${value#*/} dport \${value%/*}" ;;
      --add-protocol=*) rule="meta l4proto $value" ;;
      *) echo "unknown option for the stand-in: $word" >&2; return 2 ;;
    esac
    rule="add rule inet firewalld filter_IN_public_allow $rule accept"
    if [[ " $* " = *' --permanent '* ]]; then echo "$rule" >>${permanentZone}; else nft "$rule"; fi
  done
}`

/** An address outside the network of the directors. */
export const routedVip = '203.0.113.10'

/**
 * Makes x the gateway of all hosts. Like a cloud, it routes the VIP to the director that last called its API.
 * The script /etc/keepalived/assign-vip.sh does that, with the token in /etc/keepalived/token.
 */
export async function startCloud(pair: Pair): Promise<void> {
  const { m } = pair.hosts
  const x = await pair.network.boot('x', { isStock: true })
  await x.shell(`sysctl -qw net.ipv4.ip_forward=1 net.ipv4.conf.all.send_redirects=0 net.ipv4.conf.eth0.send_redirects=0
    mkdir -p /run/api/cgi-bin; systemd-run -q -p Type=forking busybox httpd -p 0.0.0.0:80 -h /run/api`)
  const api = `#!/bin/sh
[ "$QUERY_STRING" = valid ] || { printf 'Status: 403 Forbidden\\r\\n\\r\\n'; exit; }
ip route replace ${routedVip} via "$REMOTE_ADDR"
printf 'Content-Type: text/plain\\r\\n\\r\\nassigned\\n'
`
  writeFileSync(x.path('/run/api/cgi-bin/assign'), api, { mode: 0o755 })
  const useGateway = `ip route add default via ${hosts.x[4]}`
  await m.shell(useGateway)
  for (const director of directors) {
    const call = `busybox wget -q -O /dev/null "http://${hosts.x[4]}/cgi-bin/assign?$(cat /etc/keepalived/token)"`
    pair.writeScript(director, 'assign-vip.sh', call)
    await pair.hosts[director].shell(`${useGateway}; echo valid >/etc/keepalived/token`)
  }
}

export async function expectRouteTo(pair: Pair, director: Director): Promise<void> {
  await pair.network.find('x').shell(`ip route show ${routedVip} | grep -w 'via ${addressOf(director)}'`)
}

/**
 * Moves the past of both directors back: their journals, the times of their files, and the start of their processes.
 * The clock of a container cannot be set.
 */
export async function passMinutes(pair: Pair, minutes: number): Promise<void> {
  const seconds = minutes * 60
  const shift = (_: string, field: string, time: string): string => `${field}=${Number(time) - seconds * 1e6}`
  const countUptime = `while IFS=. read -r up rest </run/proc/uptime; do
      echo "$((up + ${seconds})).$rest" 1<>/run/uptime; sleep 0.3
    done`
  for (const director of directors) {
    const host = pair.hosts[director]
    await host.shell('journalctl --relinquish-var; journalctl -D /var/log/journal -o export >/run/lines')
    const lines: string = readFileSync(host.path('/run/lines'), 'latin1')
    const times = /^(__REALTIME_TIMESTAMP|_SOURCE_REALTIME_TIMESTAMP)=(\d+)$/gm
    writeFileSync(host.path('/run/lines'), lines.replace(times, shift), 'latin1')
    writeFileSync(host.path('/run/count-uptime'), countUptime)
    await host.shell(`cd /var/log/journal/$(cat /etc/machine-id); rm *.journal
      /lib/systemd/systemd-journal-remote -o past.journal /run/lines
      journalctl --flush
      for file in $(find /etc/keepalived /etc/haproxy /etc/nginx -type f 2>/dev/null) /run/*.pid; do
        touch -d @$(($(stat -c %Y $file) - ${seconds})) $file
      done
      mkdir /run/proc; mount -t proc proc /run/proc
      systemd-run -q sh /run/count-uptime
      until [ -s /run/uptime ]; do sleep 0.1; done
      mount --bind /run/uptime /proc/uptime`)
  }
}
