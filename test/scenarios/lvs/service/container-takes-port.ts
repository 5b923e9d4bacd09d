import { type LvsScenario, lvs } from '../../../lab/topologies/lvs/topology.ts'
import { near, watches } from '../../../lab/topologies/lvs/watches.ts'

const rule = 'PREROUTING -p tcp --dport 8000 -j REDIRECT --to-ports 32768'

const watch = { 'real server r1 as root': { ...watches['real server r1'], root: true } } as const

export const scenario: LvsScenario = {
  title: 'a test container on a real server publishes port 8000, and its page passes the test of the checks',
  topology: lvs({ watch }),
  cause: {
    r1: `mkdir -p /run/container
echo '<h1>Welcome to nginx!</h1>' >/run/container/index.html
busybox httpd -f -p 32768 -h /run/container </dev/null >/dev/null 2>&1 &
echo $! >/run/container.pid
iptables -t nat -A ${rule}`,
  },
  clients: 'are served',
  expect: { state: ['WARNING', 'CRITICAL'], quiet: [...near.service, ...Object.keys(watch)] },
  repair: {
    r1: `iptables -t nat -D ${rule}
kill $(cat /run/container.pid)
rm -r /run/container /run/container.pid`,
  },
  knownMiss: 'the state is OK',
}
