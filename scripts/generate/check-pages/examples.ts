/** The examples on the pages of the checks. Their output comes from facts that were recorded on a real cluster. */

import type { Check } from '../../../lib/checks/runtime/check.ts'
import { findPlannedHosts } from '../../../lib/cluster/collect/planned-hosts.ts'
import type { ClusterOptions } from '../../../lib/cluster/load/options/options.ts'
import { registry } from '../../../lib/cluster/registry.ts'
import type { Snapshot } from '../../../lib/cluster/wire/snapshot.ts'
import type { State } from '../../../lib/plugin/result/state.ts'
import { readCall } from '../../../lib/plugin/run/call.ts'
import { present } from '../../../lib/plugin/run/present.ts'
import { applyStates } from '../../../lib/plugin/run/run.ts'
import { splitWords } from '../../../lib/plugin/text/shell-word.ts'
import { type Answer, readRecording } from '../../../test/lab/runner/recordings.ts'
import { openSnapshot, readTexts } from '../../../test/lab/runner/snapshot-files.ts'

/** The situations of the cluster, each with the sentence that says what was broken. */
export const scenes = {
  healthy: '',
  certificate: 'Here, web2 (192.0.2.22) still has an old certificate.',
  'service-stopped': 'Here, the web server of web2 (192.0.2.22) has stopped.',
  'vip-removed': 'Here, somebody has removed the VIP from lo of web1 (192.0.2.21).',
  'answers-arp': 'Here, web2 (192.0.2.22) has the VIP on lo, but lacks the ARP settings.',
  'split-brain': 'Here, the firewall of lvs2 drops the adverts of lvs1, so both are MASTER.',
  'master-stopped': 'Here, keepalived has stopped on lvs1, and lvs2 has taken over.',
  'master-died': 'Here, lvs1 has died, and lvs2 has taken over.',
  'both-stopped': 'Here, keepalived has stopped on both directors.',
  typo: 'Here, somebody has written `lb_kind dr` instead of `lb_kind DR`.',
} as const

export type Scene = keyof typeof scenes

export interface Run {
  readonly scene: Scene
  readonly host: 'lvs1' | 'lvs2' | 'web1' | 'web2' | 'monitor'
  readonly state: State
}

/** A task of an administrator, the command for it, and the runs that show its output. */
export interface Example {
  readonly title: string
  readonly about: string
  readonly command: string
  readonly runs: readonly Run[]
}

const run = (host: Run['host'], scene: Scene = 'healthy', state: State = 'OK'): Run => ({
  scene,
  host,
  state,
})

/** `npm run record -- checks` runs each of these commands, and saves its facts. */
export const examplesOfParts: readonly Example[] = [
  {
    title: 'Check a director',
    about: 'The check finds keepalived, its configuration and its log by itself. A BACKUP is OK too.',
    command: 'check_lvs_director',
    runs: [run('lvs1'), run('lvs1', 'master-stopped', 'CRITICAL')],
  },
  {
    title: 'Alarm after a failover',
    about: 'Give each director its usual role: `--role master` on lvs1, and `--role backup` on lvs2.',
    command: 'check_lvs_director --role backup',
    runs: [run('lvs2', 'master-stopped', 'WARNING')],
  },
  {
    title: 'Test from the monitoring host whether a director is up',
    about: 'With `-H`, the check only tests ping and one TCP port. It stays OK without keepalived.',
    command: 'check_lvs_director -H 192.0.2.2',
    runs: [run('monitor')],
  },
  {
    title: 'Compare the IPVS table with keepalived.conf',
    about:
      'By default, the check is WARNING if a real server is down, and CRITICAL if all of a virtual server are down.',
    command: 'check_ipvs_drift',
    runs: [run('lvs1'), run('lvs1', 'service-stopped', 'WARNING')],
  },
  {
    title: 'Alarm if fewer than two real servers are up',
    about:
      '`--up-warning` and `--up-critical` count the real servers of each virtual server. `2:` means at least two. `-w` and `-c` take percent instead, as in `-w 75: -c 50:`.',
    command: 'check_ipvs_drift --up-critical 2:',
    runs: [run('lvs1', 'service-stopped', 'CRITICAL')],
  },
  {
    title: 'Graph the connections of one service',
    about:
      '`--virtual-server` selects the service, and `--per-service` adds labels with its name. `--per-real-server` adds the connections of each real server.',
    command: 'check_ipvs_drift --virtual-server 192.0.2.10:80 --per-service',
    runs: [run('lvs1')],
  },
  {
    title: 'Alarm on too many connections',
    about:
      'These thresholds apply to each virtual server. `--server-connections-warning` and `--server-connections-critical` apply to each real server.',
    command: 'check_ipvs_drift --connections-warning 5000 --connections-critical 8000',
    runs: [run('lvs1')],
  },
  {
    title: 'Check keepalived.conf',
    about: 'The check reads the file on the disk, so it finds a mistake before the next reload.',
    command: 'check_keepalived_config',
    runs: [run('lvs1'), run('lvs1', 'typo', 'CRITICAL')],
  },
  {
    title: 'Compare both directors',
    about: "`--peer` names a copy of the other director's file. Keep that copy up to date yourself.",
    command: 'check_keepalived_config --peer /var/tmp/lvs2.conf',
    runs: [run('lvs1')],
  },
  {
    title: 'Check a real server with direct routing',
    about:
      'Name the VIP and the ports. With `--config FILE`, the check takes both from a copy of keepalived.conf instead.',
    command: 'check_lvs_realserver --vip 192.0.2.10 -p 80 -p 443',
    runs: [run('web1'), run('web1', 'vip-removed', 'CRITICAL'), run('web2', 'answers-arp', 'CRITICAL')],
  },
  {
    title: 'Alarm on a high load',
    about:
      'The thresholds are the load per core over 1, 5 and 15 minutes. Without them, the load never alarms.',
    command: 'check_lvs_realserver --vip 192.0.2.10 -p 80 -w 2,1.5,1 -c 4,3,2',
    runs: [run('web1')],
  },
  {
    title: 'Test a real server from the monitoring host',
    about:
      'With `-H`, the check only tests ping, the ports and the page of `-u`. It sees neither the VIP nor ARP.',
    command: 'check_lvs_realserver -H 192.0.2.22 -p 80',
    runs: [run('monitor'), run('monitor', 'service-stopped', 'CRITICAL')],
  },
  {
    title: 'Find a split brain',
    about: 'Name the VIP, and the own address of each director. The output then has their names.',
    command: 'check_vip_conflict 192.0.2.10 --director lvs1=192.0.2.2,lvs2=192.0.2.3',
    runs: [run('monitor'), run('monitor', 'split-brain', 'CRITICAL')],
  },
  {
    title: 'Check all VIPs on a director',
    about: 'keepalived.conf names the VIPs and the real servers.',
    command: 'check_vip_conflict --config /etc/keepalived/keepalived.conf',
    runs: [run('lvs1'), run('lvs1', 'answers-arp', 'CRITICAL')],
  },
  {
    title: 'Ping a VIP',
    about: 'Name several VIPs to ping them at the same time.',
    command: 'check_vip_ping 192.0.2.10',
    runs: [run('monitor'), run('monitor', 'both-stopped', 'CRITICAL')],
  },
  {
    title: 'Set thresholds for the round trip time and the packet loss',
    about:
      'This call sends ten packets. It is WARNING at 100 ms or 20 % loss, and CRITICAL at 500 ms or 60 %.',
    command: 'check_vip_ping -H 192.0.2.10 -w 100,20% -c 500,60% -p 10',
    runs: [run('monitor')],
  },
  {
    title: 'Check a page and its response time',
    about:
      'This call is WARNING after 2 seconds, and CRITICAL after 5. `-s TEXT` also expects a text in the page.',
    command: 'check_vip_service -I 192.0.2.10 -H www.example.com -u /health -w 2 -c 5',
    runs: [run('monitor'), run('monitor', 'both-stopped', 'CRITICAL')],
  },
  {
    title: 'Alarm before the certificate expires',
    about:
      'This call is WARNING with fewer than 30 days left, and CRITICAL with fewer than 7. With `--tcp`, the option is `-D`.',
    command: 'check_vip_service -I 192.0.2.10 -H www.example.com -C 30,7',
    runs: [run('monitor'), run('monitor', 'certificate', 'WARNING')],
  },
  {
    title: 'Find one broken real server behind the VIP',
    about:
      'A single connection may reach a healthy server. Open several, and also ask each real server directly.',
    command:
      'check_vip_service -I 192.0.2.10 --connections 10 --realserver 192.0.2.21 --realserver 192.0.2.22',
    runs: [run('monitor', 'vip-removed', 'CRITICAL')],
  },
  {
    title: 'Check a TCP port',
    about: '`-s` sends a text, and `-e` expects one. `--protocol` speaks with a database or a mail server.',
    command: 'check_vip_service --tcp -H 192.0.2.10 -p 443',
    runs: [run('monitor')],
  },
]

/** These checks judge a snapshot. The scenarios of the lab have recorded those, with the same site file. */
const examplesOfCluster: readonly Example[] = [
  {
    title: 'Check the whole cluster',
    about: 'One result names the cause, and says whether clients are affected.',
    command: 'check_lvs_cluster --site shop.yaml',
    runs: [run('monitor'), run('monitor', 'vip-removed', 'CRITICAL')],
  },
  {
    title: 'Alarm only if clients are affected',
    about: '`--about redundancy` reports the other faults.',
    command: 'check_lvs_cluster --site shop.yaml --about clients',
    runs: [run('monitor', 'master-died')],
  },
  {
    title: 'Silence a director for maintenance',
    about: 'The check still alarms if clients are affected.',
    command: 'check_lvs_cluster --site shop.yaml --planned lvs1',
    runs: [run('monitor', 'master-died')],
  },
  {
    title: 'Check whether a failover would work',
    about: 'The check only simulates the failures. It changes nothing in the cluster.',
    command: 'check_lvs_failover --site shop.yaml',
    runs: [run('monitor'), run('monitor', 'master-died', 'WARNING')],
  },
]

export function listExamples({ name }: Pick<Check, 'name'>): Example[] {
  return [...examplesOfParts, ...examplesOfCluster].filter(({ command }) => command.split(' ')[0] === name)
}

export const runsFile: URL = new URL('../../../test/fixtures/docs/check-runs.txt.zst', import.meta.url)

/** The name of a run in `runsFile`. */
export function nameRun(command: string, { scene, host }: Run): string {
  return [scene, host, ...splitWords(command)].join(',')
}

let saved: Map<string, string> | undefined

export function readRun(command: string, run: Run): Answer {
  saved ??= readTexts(runsFile)
  const text: string | undefined = saved.get(nameRun(command, run))
  if (text === undefined) throw new Error(`${command} has no recording, run: npm run record -- checks`)
  return JSON.parse(text)
}

/** What today's code prints for the recorded facts. */
export async function replayRun(command: string, run: Run): Promise<string> {
  const [name = '', ...words] = splitWords(command)
  const check: Check | undefined = await registry[name]?.()
  const call = check && readCall(check, words)
  if (call === undefined || 'exitCode' in call) throw new Error(`invalid call: ${command}`)
  const isOfCluster: boolean = examplesOfCluster.some(example => example.command === command)
  const answer: Answer | undefined = isOfCluster ? undefined : readRun(command, run)
  const facts: unknown = answer?.facts ?? {
    snapshot: readSnapshot(run.scene, call.values as unknown as ClusterOptions),
  }
  const judged = applyStates(call, await call.mode.judge(facts, call.values))
  // The runner adds what a check has not checked, so the facts lack it.
  const finding = answer === undefined ? judged : { ...judged, unchecked: answer.finding.unchecked }
  return present(call, { finding, facts }).stdout
}

/** The scenarios of the shape dr-handbook that have another name than their scene. */
const scenarios: Partial<Record<Scene, string>> = { 'vip-removed': 'vip-off', 'master-died': 'failover' }

function readSnapshot(scene: Scene, options: ClusterOptions): Snapshot {
  const { looks } = readRecording(`shapes/dr-handbook/${scenarios[scene] ?? scene}`)
  const snapshot: Snapshot = openSnapshot(looks.nrpe ?? '')
  return { ...snapshot, ...findPlannedHosts(options, snapshot) }
}
