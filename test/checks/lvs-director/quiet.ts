import type { DirectorFacts } from '../../../lib/checks/lvs-director/facts.ts'
import { success } from '../../../lib/host/probes/outcome.ts'
import {
  backup,
  changedConfig,
  changedLately,
  day,
  grouped,
  known,
  lingering,
  logged,
  loggedRole,
  master,
  onQuiet,
  otherLog,
  reloaded,
  restless,
  runningFor,
  runningIn,
  syncsAlways,
  vip,
  withChanges,
  withChildren,
  withFailedScript,
  withInterface,
  withLines,
  withLocalServers,
  withNat,
  withNewChild,
  withOtherMaster,
  withoutVrrp,
  withProblems,
  withSecond,
  withSecondKeepalived,
  withSender,
  withSetting,
  withSyncDaemons,
  withTrackers,
} from './edits.ts'
import { defaults, filteringAdverts, unicast } from './filters.ts'
import { quietPaths, withHalfOpen, withPath, withRejections } from './path-problems.ts'

/** Situations in which the check must not report a problem. */
export const quietSituations: Readonly<Record<string, DirectorFacts>> = {
  'ip_forward is 0, but the only real server with NAT is this director': master(
    withNat(1, 0),
    withLocalServers('198.51.100.31'),
    withSetting('forward4', 0),
  ),
  'ip_forward is 0, but the interface to the real servers forwards': master(
    withSetting('forward4', 0),
    withPath({ settings: { forwarding: ['eth1'], notForwarding: [] } }),
  ),
  'a director without VRRP has its VIP': master(withoutVrrp({ held: [vip] })),
  'keepalived starts, and has not added static_ipaddress yet': master(
    withoutVrrp({ missing: [{ address: vip }] }),
    runningFor(2),
  ),
  'firewalld allows VRRP': master(filteringAdverts({}, defaults.firewalldWithVrrp)),
  'firewalld allows AH': master(filteringAdverts({ usesAh: true }, defaults.firewalldWithVrrp)),
  'connection tracking lets unicast adverts through ufw': master(filteringAdverts(unicast, defaults.ufw)),
  'unicast_peer also names this director, but the firewall allows only the other one': master(
    filteringAdverts(
      { ...unicast, source: '192.0.2.2', peers: ['192.0.2.2', '192.0.2.3'] },
      ['filter -A INPUT -s 192.0.2.3/32 -p vrrp -j ACCEPT'],
      { drops: ['INPUT'] },
    ),
  ),
  'a BACKUP proves that adverts pass its rules': backup(
    loggedRole('BACKUP', 60),
    filteringAdverts({}, defaults.ufw),
  ),
  ...quietPaths,
  'no pid file tells the two children apart': master(withChildren(undefined, undefined)),
  'no virtual server needs a checkers process': master(withChildren('vrrp'), facts => {
    known(facts.expected).virtualServers = 0
  }),
  'keepalived runs with -P': master(withChildren('vrrp'), facts => {
    runningIn(facts).arguments.only = 'vrrp'
  }),
  'keepalived starts, and one child is not there yet': master(withChildren('vrrp'), runningFor(2)),
  'another keepalived has other VIPs': master(
    runningFor(day),
    withSecondKeepalived(600, {}, { shared: success([]) }),
  ),
  'another keepalived runs in a container with unknown VIPs': master(
    runningFor(day),
    withSecondKeepalived(600, {}, {}),
  ),
  'keepalived restarts: the old one ends while the new one starts': master(
    runningFor(day),
    withProblems({ id: 'already-there' }),
    withSecondKeepalived(3, {}, { shared: success([vip]) }),
  ),
  'a child was restarted before --since': master(runningFor(3 * day), withNewChild(1000)),
  'a reload has started one more child': master(
    runningFor(3 * day),
    withNewChild(40),
    reloaded('reload', 41),
  ),

  'a BACKUP that is a real server too has its VIPs on lo': master(onQuiet('lo'), withSyncDaemons('backup')),
  'a MASTER has its VIPs on a dummy interface, as configured': master(onQuiet('lvs0'), facts => {
    for (const { vips } of known(facts.expected).instances) for (const each of vips) each.device = 'lvs0'
  }),
  'it became MASTER 3 s ago, its VIPs will follow': backup(loggedRole('MASTER', 3)),
  'it became BACKUP 3 s ago, its VIPs will go': master(loggedRole('BACKUP', 3)),
  'a MASTER, according to the log too': master(loggedRole('MASTER', 300)),
  'a BACKUP, according to the log too': backup(loggedRole('BACKUP', 300)),
  'the interface is in another network namespace': backup(withInterface('unknown')),
  'the other director was repaired, and is BACKUP': master(withSender(false)),
  'the MASTER has more VIPs, but all of ours too': backup(withOtherMaster([])),
  'an administrator loads a new VIP on one director after the other': backup(withOtherMaster(['nobody'], 5)),
  'a script failed, but a reload has removed it from its instance': master(withFailedScript(720), facts => {
    for (const each of known(facts.expected).instances) each.scripts = []
  }),
  'all instances of a sync group are BACKUP': backup(withSecond(), grouped),

  'without NAT, the kernel need not forward': master(withNat(0, 0), withSetting('forward4', 0)),
  'both sync daemons run, as configured': master(syncsAlways, withSyncDaemons('master', 'backup')),
  'the sync daemon of a BACKUP accepts each ID': backup(
    withSyncDaemons('backup'),
    withPath({ limits: { daemons: [{ role: 'backup', interface: 'eth0', id: 0 }] } }),
  ),
  'the sync daemon follows a change of role 3 s ago': master(
    withSyncDaemons('backup'),
    loggedRole('MASTER', 3),
  ),
  'a tracked process with a weight is back': master(
    withTrackers({ kind: 'process', name: 'proxy', weight: -60 }),
    withLines(
      '(VI_1) Entering MASTER STATE',
      'Quorum lost for tracked process proxy',
      '(VI_1) Changing effective priority from 150 to 90',
      'Quorum gained for tracked process proxy',
      '(VI_1) Changing effective priority from 90 to 150',
    ),
  ),
  'a tracked process with reverse lowers the priority': master(
    withTrackers({ kind: 'process', name: 'replica', weight: -60, isReversed: true }),
    withLines('(VI_1) Entering MASTER STATE', '(VI_1) Changing effective priority from 150 to 90'),
  ),
  'a real server comes and goes on a BACKUP, which has no connections': backup(restless(9)),
  'both real servers were restarted three times, and their connections are reset': master(
    restless(3, 3),
    withSetting('expireNodest', 1),
  ),
  'the kernel forgets persistence to a failed real server': master(
    lingering,
    withSetting('expireQuiescent', 1),
  ),
  'a scan of an idle service with DR': master(withHalfOpen({})),
  'a flood with DR uses a few ports twice': master(
    withHalfOpen({ retries: { connections: 900, repeated: 30, witnessed: 0 } }),
  ),
  'with DR, some clients repeat their SYN, but others had answers': master(
    withHalfOpen({ isNeverAnswered: false, retries: { connections: 9, repeated: 4, witnessed: 0 } }),
  ),
  'with NAT, the real server repeats its answers to a flood': master(
    withHalfOpen({
      usesNat: true,
      isOneWay: false,
      retries: { connections: 90, repeated: 60, witnessed: 0 },
    }),
  ),
  'new clients discover the MTU of a tunnel': master(withRejections({ passed: 24 * 1_540 })),
  'the director rejects a few large packets': master(withRejections({ errors: 4, rejected: 4, passed: 0 })),
  'most ICMP errors are not about large packets': master(withRejections({ errors: 60 })),
  'connection tracking is at 79.98 %': master(withSetting('conntrackCount', 3276)),

  'the configuration was changed 2 min ago': master(runningFor(3 * day), changedConfig(120), logged()),
  'the configuration is older than keepalived': master(runningFor(1200), changedConfig(1300), logged()),
  'the log does not go back to the change': master(...changedLately, facts =>
    logged({ completeSince: facts.now - 60_000 })(facts),
  ),
  'nothing tells how far the log goes back': master(...changedLately, logged({ completeSince: undefined })),
  'keepalived logs its reloads elsewhere': master(...changedLately, facts =>
    logged({ knowsKeepalived: false, completeSince: facts.now - 1_300_000 })(facts),
  ),
  'the configuration was changed, but there is no log': master(runningFor(3 * day), changedConfig(1200)),
  'the change was loaded, according to the log': master(...changedLately, reloaded('reload', 1190)),
  'the change was loaded, according to systemd': master(...changedLately, facts => {
    facts.reloaded = success(facts.now - 1_190_000)
  }),

  'no errors in the log': master(logged()),
  'four changes of role': master(withChanges(4)),
  'the log begins after the start of keepalived': master(runningFor(day), otherLog),
}
