/** Real clients of a watched pair. Each loads the start page and its style sheet. */
import { existsSync, writeFileSync } from 'node:fs'
import { until } from '../../support/until.ts'
import { vip, type WatchedPair } from './watched-pair.ts'

const addresses: string = '192.0.2.{31..38}'

/** wget of BusyBox cannot choose its address, so a route does that. */
const visits: string = `while true; do
  for address in ${addresses}; do
    ip route replace ${vip} dev eth0 src $address
    timeout 2 busybox wget -qO /dev/null http://${vip}/ http://${vip}/shop.css && touch /root/served
    sleep 0.5
  done
done 2>/dev/null
`

export async function startClients({ web }: WatchedPair): Promise<void> {
  writeFileSync(web.path('/root/visits'), visits)
  await web.shell(`for address in ${addresses}; do ip address add $address/32 dev eth0; done
    systemd-run bash /root/visits`)
  await until('the first visit', () => existsSync(web.path('/root/served')) || undefined, 60)
}

/** Without it, the back ends still pass their health checks and our own requests. */
export async function keepStyleSheet({ web }: WatchedPair, isKept: boolean): Promise<void> {
  const rule: string = 'if ($uri = /shop.css) { return 404; } '
  const edit: string = isKept ? `s|${rule}||` : `s|return 200|${rule}&|`
  await web.shell(`sed -i '${edit}' /etc/nginx/sites-available/default; systemctl reload nginx`)
}
