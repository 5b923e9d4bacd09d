import type { Snapshot } from '../../../lib/cluster/wire/look.ts'
import { stopKeepalived } from '../changes.ts'
import { type Cluster, reloadKeepalived, settle, startKeepalived } from '../cluster.ts'
import type { Fault, Step } from '../fault.ts'
import { type Followed, follow, type Stage } from '../follow.ts'
import { plugins } from '../machine/guest.ts'
import { markPort, vips } from '../network.ts'
import { pause, perform } from '../play.ts'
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
const requests = `curl -gsSf -m 3 --fail-early -H 'Connection: close' --cacert /run/lvs/ca.pem \\
  --resolve www.example.com:443:${vips.web} -w '%{onerror}%{stderr}%{url}' ${urls.flatMap(url => Array(4).fill(url)).join(' ')}`

async function askClient(cluster: Cluster): Promise<string | undefined> {
  // Some fixes rightly leave another table or other roles.
  await settle(cluster, 15 * cluster.slowness).catch(() => undefined)
  for (let left = 2; ; left--) {
    const { stdout, stderr } = await cluster.guest.run('m', requests)
    const welcomes = stdout.match(/Welcome/g)?.length ?? 0
    if (welcomes === 4 * urls.length) return undefined
    if (left === 0) return stderr.replaceAll('\n', ' ') || `only ${welcomes} right pages`
    await pause(3)
  }
}

/** All hosts share /etc, and the next scene must not find the files of this one. */
const removeSettings: Step = {
  on: 'lab',
  run: "find /etc/*.d -type f -newer /lab/m.pid -exec rm {} +; sed -i '/:999:/d' /etc/passwd",
}

/** Follows the printed steps. Afterwards it undoes the fault, whatever they have done. */
export async function followInLab(
  cluster: Cluster,
  fault: Fault,
  look: Snapshot,
  askStatus: () => Promise<Snapshot>,
): Promise<Followed> {
  const { byHand, runsOn, undo = fault.fix.map(ignoreErrors), ...reader } = fault.reader ?? {}
  let isUndone = false
  const work = async () => {
    await perform(cluster, byHand === 'fix' ? fault.fix : (byHand ?? []))
    isUndone = byHand === 'fix'
  }
  const stage: Stage = {
    standIns,
    run: (host, script) => cluster.guest.run(runsOn ?? host, script),
    askClient: () => askClient(cluster),
    askStatus,
  }
  const followed = await follow(look, stage, { ...reader, byHand: byHand && work })
  const isUntouched = followed.outcome === 'next step' || followed.outcome === 'in words'
  await perform(cluster, isUntouched ? fault.fix : [...(isUndone ? [] : undo), removeSettings])
  return followed
}

/** The printed fix may have done the same already. */
function ignoreErrors(step: Step): Step {
  return 'run' in step ? { ...step, run: `set +e\n${step.run}\ntrue` } : step
}
