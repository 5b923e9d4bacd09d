/** The real client of the cluster, and a user who follows the printed steps. */
import { plugins } from '../../machine/guest.ts'
import type { Clients } from '../../runner/recordings.ts'
import { openSnapshot } from '../../runner/snapshot-files.ts'
import type { Stage } from '../../runner/topology.ts'
import { pause } from '../../runner/work.ts'
import { stopKeepalived } from './changes.ts'
import { type Cluster, reloadKeepalived, settle, startKeepalived } from './cluster.ts'
import { directors, hostNames, markPort, vips } from './network.ts'
import { pages } from './site.ts'

/**
 * The guest has no systemd, no journal and no tools for users. A call that these functions do not know fails.
 * Its find and sed are those of BusyBox, so the printed commands get those of this machine.
 */
export const standIns = `PATH=$PATH:${plugins}
[ -d /etc/modules-load.d ] || mkdir /etc/modules-load.d
unknown() { echo "unknown argument for the stand-in: $*" >&2; return 2; }
start_keepalived() {
  [ -e /proc/$(cat /run/keepalived.pid 2>/dev/null || echo 0)/exe ] || ${startKeepalived}}
stop_keepalived() {
  pidof keepalived >/dev/null || return 0
  ${stopKeepalived}}
systemctl() {
  case "$*" in
    'start keepalived' | 'enable --now keepalived') start_keepalived ;;
    'stop keepalived') stop_keepalived ;;
    'restart keepalived') stop_keepalived; start_keepalived ;;
    'reload keepalived') ${reloadKeepalived} sleep 1 ;;
    'restart rsyslog') pidof syslogd >/dev/null || syslogd -O /var/log/messages ;;
    *) unknown systemctl "$@" ;;
  esac
}
journalctl() {
  local pattern= lines=+1
  while [ $# -gt 0 ]; do
    case $1 in
      -g) pattern=$2; shift ;;
      -n) lines=$2; shift ;;
      -u | -t | --since) shift ;;
      -k | -b | --no-pager) ;;
      *) unknown journalctl "$1"; return ;;
    esac
    shift
  done
  grep -E "$pattern" /var/log/messages | tail -n $lines
}
find() { /host/usr/bin/find "$@"; }
sed() { /host/usr/bin/sed "$@"; }
sudo() { "$@"; }
useradd() { echo "\${!#}:x:999:999::/:/usr/sbin/nologin" >>/etc/passwd; }`

const urls: readonly string[] = [
  ...[...pages, `${vips.mark}:${markPort}`, `[${vips.mark6}]:${markPort}`].map(each => `http://${each}/`),
  'https://www.example.com/',
]

/** Each service gets one connection for each of the four real servers. */
const requests: readonly string[] = urls.flatMap(url => Array(4).fill(url))

async function sendRequests({ guest }: Cluster): Promise<Clients> {
  const { stdout } = await guest.run(
    'm',
    `curl -gsf -m 3 --fail-early -H 'Connection: close' --cacert /run/lvs/ca.pem \\
      --resolve www.example.com:443:${vips.web} ${requests.join(' ')}`,
  )
  const served: number = stdout.match(/Welcome/g)?.length ?? 0
  // It ends at the first error, because each further one could take seconds.
  if (served < requests.length) return { result: 'fail', requests: served + 1, failed: 1 }
  return { result: 'are served', requests: served, failed: 0 }
}

/** A busy guest can lose a request, so a failure only counts if it repeats. */
export async function askClients(cluster: Cluster): Promise<Clients> {
  for (let left = 2; ; left--) {
    const clients: Clients = await sendRequests(cluster)
    if (clients.failed === 0 || left === 0) return clients
    await pause(3)
  }
}

async function findFailure(cluster: Cluster): Promise<string | undefined> {
  const { failed, requests: sent } = await askClients(cluster)
  return failed === 0 ? undefined : `only ${sent - failed} of ${requests.length} right pages`
}

export function makeConsole(
  cluster: Cluster,
  saveSnapshot: () => Promise<string>,
  runsOn?: 'lab',
): Stage['console'] {
  return {
    names: { all: hostNames, directors, monitor: 'm' },
    standIns,
    run: (host, script) => cluster.guest.run(runsOn ?? host, script),
    async askClient() {
      // Some fixes rightly leave another table or other roles.
      await settle(cluster, 15 * cluster.slowness).catch(() => undefined)
      return findFailure(cluster)
    },
    askAfterFailover: () => findFailure(cluster),
    askStatus: async () => openSnapshot(await saveSnapshot()),
    // All hosts share /etc, and the next scenario must not find the files of this one.
    cleanUp: { lab: "find /etc/*.d -type f -newer /lab/m.pid -exec rm {} +; sed -i '/:999:/d' /etc/passwd" },
  }
}
