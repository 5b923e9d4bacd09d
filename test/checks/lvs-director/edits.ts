import { readFileSync } from 'node:fs'
import type {
  DirectorFacts,
  ExpectedInstance,
  InterfaceFacts,
  LocalDirectorFacts,
  SecondKeepalived,
} from '../../../lib/checks/lvs-director/facts.ts'
import type { SettingsFacts } from '../../../lib/checks/lvs-director/ipvs/facts.ts'
import type { LogFacts } from '../../../lib/checks/lvs-director/log/facts.ts'
import { summarizeDirectorLog } from '../../../lib/checks/lvs-director/log/summarize.ts'
import type { OwnVips, VipElsewhere } from '../../../lib/checks/lvs-director/roles/facts.ts'
import { inspect } from '../../../lib/host/findings/action.ts'
import type { KeepalivedChild } from '../../../lib/host/keepalived/probe/process.ts'
import type { KeepalivedLaunch } from '../../../lib/host/keepalived/probe/second-keepalived.ts'
import type { Tracker } from '../../../lib/host/keepalived-conf/election-settings.ts'
import { findLogErrors } from '../../../lib/host/log/parse/errors.ts'
import type { LogError, VrrpState } from '../../../lib/host/log/parse/event.ts'
import { type Failure, failure, type Outcome, success } from '../../../lib/host/probes/outcome.ts'
import { line } from '../../host/log/parse/support.ts'
import { savedFacts } from '../../support/scenario.ts'

/** Facts that a scenario may edit. */
type Editable<T> = T extends Failure | LogError
  ? T
  : T extends object
    ? { -readonly [Key in keyof T]: Editable<T[Key]> }
    : T
export type Edit = (facts: Editable<LocalDirectorFacts>) => void

export const vip = '10.99.0.100'
export const vip6 = 'fd99::100'
export const day = 86_400
export const died = {
  id: 'child-died',
  text: 'child process 30 died',
  hint: [inspect('Find the cause', 'dmesg -T')],
} as const
export const main = '/etc/keepalived/keepalived.conf'
export const changed = '/etc/keepalived/web.conf'

/** Facts that -vvv printed on a director of a real cluster, and what else has happened there. */
export function seen(name: string, ...edits: readonly Edit[]): DirectorFacts {
  const { local } = JSON.parse(readFileSync(`${savedFacts}/check_lvs_director/${name}.json`, 'utf8'))
  for (const edit of edits) edit(local)
  return { local }
}

export const master = (...edits: readonly Edit[]) => seen('well-master', ...edits)
export const backup = (...edits: readonly Edit[]) => seen('well-backup', ...edits)

/** The value of an outcome that the saved facts have. */
export function known<T>(outcome: Outcome<T> | undefined): T {
  if (outcome?.ok !== true) throw new Error('the saved facts have no such value')
  return outcome.value
}

export function runningIn(facts: Editable<LocalDirectorFacts>) {
  const { running } = known(facts.keepalived)
  if (running === undefined) throw new Error('keepalived does not run in the saved facts')
  return running
}

/** A log without errors that goes back an hour. */
export function logged(about: Partial<LogFacts> = {}): Edit {
  return facts => {
    const log: LogFacts = {
      from: 'the journal',
      lines: 40,
      completeSince: facts.now - 3_600_000,
      knowsKeepalived: true,
      unread: [],
      troubles: [],
      instances: [],
      reloads: [],
      restless: [],
      ...about,
    }
    facts.log = success(log) as Editable<Outcome<LogFacts>>
  }
}

/** The check has not understood some lines of the log, until some seconds ago. */
export function withGap(seconds: number, isLast?: true): Edit {
  return facts => {
    const until = facts.now - seconds * 1000
    const text = "'/var/log/syslog' contains 2 lines that the check does not understand"
    logged({ from: '/var/log/syslog', gap: { text, until, isLast }, completeSince: until })(facts)
  }
}

/** The log contains this trouble, last seen some seconds ago. */
export function withProblems(about: Partial<LogError>, secondsAgo = 60): Edit {
  return facts => {
    if (facts.log?.ok !== true) logged()(facts)
    const time = facts.now - secondsAgo * 1000
    const logError: LogError = {
      id: 'passwords-differ',
      state: 'warning',
      text: 'VI_1 refuses adverts',
      count: 1,
      since: time,
      time,
      ...about,
    }
    known(facts.log).troubles.push(logError)
  }
}

/** keepalived or IPVS has just logged these lines. */
export function inLog(...texts: readonly string[]): Edit {
  return facts => {
    const found = findLogErrors(
      texts.map(text =>
        line(text, { time: facts.now, source: text.startsWith('IPVS:') ? 'kernel' : 'keepalived' }),
      ),
      {
        now: facts.now,
        interfaces: new Map(known(facts.expected).instances.map(each => [each.name, each.interface])),
      },
    )
    logged({ troubles: found.filter(each => !each.lasts), lasting: found.filter(each => each.lasts) })(facts)
  }
}

/** VI_1 has priority 150, and these trackers. */
export function withTrackers(...trackers: readonly Tracker[]): Edit {
  return tracking({ candidate: { priority: 150, trackers } })
}

/** The whole log consists of these lines of keepalived, which are five minutes old. */
export function withLines(...texts: readonly string[]): Edit {
  return facts => {
    const { now } = facts
    const lines = texts.map(text => line(text, { time: now - 300_000 }))
    const reading = { from: 'the journal', lines, completeSince: 0, knowsKeepalived: true, unread: [] }
    logged(summarizeDirectorLog(reading, now - 900_000, now - 3_600_000, { now }))(facts)
  }
}

/** According to the log, VI_1 has had this role for some seconds. */
export function loggedRole(to: VrrpState, seconds: number): Edit {
  return facts =>
    logged({
      instances: [{ instance: 'VI_1', last: { to, time: facts.now - seconds * 1000 }, changes: 0 }],
    })(facts)
}

/**
 * VI_1 tracks a script that has been failing for some seconds.
 * @param answeredBy who answers for its VIP, if that is not here
 */
export function withFailedScript(
  seconds: number,
  answeredBy?: VipElsewhere['answeredBy'],
  name = 'chk_haproxy',
): Edit {
  return facts => {
    if (facts.log?.ok !== true) logged()(facts)
    const log = known(facts.log)
    const text = `the tracked script ${name} fails (exited with status 1)`
    const time = facts.now - seconds * 1000
    log.lasting ??= []
    log.lasting.push({
      ...{
        id: 'script-failed',
        subject: name,
        state: 'warning',
        lasts: true,
        text,
        count: 1,
        since: time,
        time,
      },
      hint: [inspect('Find the script', `grep -r ${name} /etc/keepalived`)],
    })
    if (facts.expected.ok) {
      const [first] = facts.expected.value.instances
      if (first !== undefined) first.scripts = [...(first.scripts ?? []), name]
    }
    if (answeredBy !== undefined) facts.elsewhere = [{ address: vip, answeredBy }]
  }
}

/** keepalived 2.3.3 has rejected adverts of another host and would not log it again. */
export function withSender(hasVips: boolean | undefined, ...others: readonly Partial<LogError>[]): Edit {
  return facts => {
    const address = '10.99.0.12'
    const text = `VI_1 rejects adverts from ${address}: auth_pass differs`
    const about = { id: 'passwords-differ', subject: 'VI_1', state: 'critical', unsure: true } as const
    lasting({ ...about, sender: address, text }, ...others)(facts)
    facts.senders = [{ instance: 'VI_1', address, hasVips }]
  }
}

/** Faults that have lasted for three hours. */
export function lasting(...logErrors: readonly Partial<LogError>[]): Edit {
  return facts => {
    if (facts.log?.ok !== true) logged()(facts)
    const since = facts.now - 3 * 3_600_000
    const usual = {
      id: 'passwords-differ',
      state: 'warning',
      text: 'VI_1 refuses adverts',
      count: 1,
    } as const
    const log = known(facts.log)
    log.lasting ??= []
    log.lasting.push(
      ...logErrors.map(about => ({ ...usual, lasts: true as const, since, time: since, ...about })),
    )
  }
}

/** The MASTER has other VIPs than VI_1. */
export function withOtherMaster(answers: readonly VipElsewhere['answeredBy'][], secondsAgo = 60): Edit {
  return facts => {
    const since = facts.now - secondsAgo * 1000
    lasting({ id: 'other-vips', subject: 'VI_1', sender: '10.99.0.66', since })(facts)
    const [instance] = known(facts.expected).instances
    if (instance !== undefined) instance.routerId = 51
    facts.elsewhere = (instance?.vips ?? []).map(({ address }, at) => ({
      address,
      answeredBy: answers[at] ?? 'another host',
    }))
  }
}

/** Another keepalived has been running for some seconds in the same network namespace. */
export function withSecondKeepalived(
  seconds: number,
  own: Partial<KeepalivedLaunch>,
  other: Partial<SecondKeepalived>,
): Edit {
  return facts => {
    const { pid, started } = runningIn(facts).parent
    const since = known(facts.uptime) - seconds
    facts.rivals = {
      own: { pid, started, command: 'keepalived --dont-fork', ...own },
      others: [{ pid: 470, started: since, command: 'keepalived -P -p /run/two.pid', ...other } as never],
    }
  }
}

/** The log shows why VI_1 is in FAULT state, or that a tracked process does not run. */
export function withFaultCause(id: 'fault-cause' | 'tracking-lost', subject: string, seconds: number): Edit {
  return facts => {
    const time = facts.now - seconds * 1000
    const text = 'the tracked process nginx does not run as expected'
    const logged = ['tracked process', 'nginx'].filter(each => each !== subject)
    const about = { state: 'critical', lasts: true, count: 1, since: time, time } as const
    const log = known(facts.log)
    log.lasting = [
      { id, subject, text, logged, hint: [inspect('Find the process', 'ps -C nginx')], ...about },
    ]
  }
}

export function reloaded(kind: 'reload' | 'stop', secondsAgo: number): Edit {
  return facts => logged({ reloads: [{ kind, time: facts.now - secondsAgo * 1000 }] })(facts)
}

/** The same some time later: keepalived has been running for so many seconds. */
export function runningFor(seconds: number): Edit {
  return facts => {
    const uptime = known(facts.uptime)
    const { parent, children } = runningIn(facts)
    const later = seconds - (uptime - parent.started)
    facts.uptime = success(uptime + later)
    facts.now += later * 1000
    for (const child of children) child.started = Math.min(child.started, uptime)
  }
}

export function changedConfig(secondsAgo: number): Edit {
  return facts => {
    const modified = facts.now - secondsAgo * 1000
    known(facts.expected).newest = { path: '/etc/keepalived/web.conf', modified }
  }
}

/** The children of keepalived; undefined for one that no pid file names. */
export function withChildren(...roles: readonly KeepalivedChild['role'][]): Edit {
  return facts => {
    const running = runningIn(facts)
    const [child] = running.children
    if (child === undefined) throw new Error('keepalived has no child in the saved facts')
    running.children = roles.map((role, at) => ({ ...child, pid: 40 + at, role }))
  }
}

export function withoutVips(...addresses: readonly string[]): Edit {
  return facts => {
    const network = known(facts.network)
    network.holdings = network.holdings.filter(({ address }) => !addresses.includes(address))
  }
}

/** The checkers process was started some seconds ago. */
export function withNewChild(secondsAgo: number): Edit {
  return facts => {
    const [child] = runningIn(facts).children
    if (child !== undefined) child.started = known(facts.uptime) - secondsAgo
  }
}

/** All VIPs are on lo or on a dummy interface. */
export function onQuiet(device: string): Edit {
  return facts => {
    for (const each of known(facts.network).holdings) Object.assign(each, { interface: device, quiet: true })
  }
}

/** There is a second instance, VI_2, with a VIP that is not on this host. */
export function withSecond(about: Partial<ExpectedInstance> = {}): Edit {
  return facts => {
    const vips = [{ address: '10.99.0.101', device: 'eth0' }]
    known(facts.expected).instances.push({ name: 'VI_2', interface: 'eth0', vips, ...about } as never)
  }
}

export const grouped: Edit = facts => {
  known(facts.expected).groups = [{ name: 'VG_1', members: ['VI_1', 'VI_2'] }]
}

/** Changes the configuration of VI_1. */
export function tracking(about: Partial<ExpectedInstance>): Edit {
  return facts => {
    Object.assign(known(facts.expected).instances[0] ?? {}, about)
  }
}

export function withInterfaces(states: Readonly<Record<string, InterfaceFacts['state']>>): Edit {
  return facts => {
    known(facts.network).interfaces = Object.entries(states).map(([name, state]) => ({ name, state }))
  }
}

/** The state of eth0; undefined if it does not exist. */
export function withInterface(state: 'down' | 'no-carrier' | 'unknown' | undefined): Edit {
  return facts => {
    known(facts.network).interfaces = state === undefined ? [] : [{ name: 'eth0', state }]
  }
}

type Setting = Exclude<keyof SettingsFacts, 'elsewhere'>

export function withSetting(name: Setting, value: number): Edit {
  return facts => {
    facts.settings[name] = success(value)
  }
}

export function withClosedSetting(name: Setting, path: string): Edit {
  return facts => {
    facts.settings[name] = failure('denied', `cannot read /proc/sys/net/${path}: permission denied`)
  }
}

/** Real servers behind NAT. */
export function withNat(ipv4: number, ipv6: number): Edit {
  return facts => {
    const expected = known(facts.expected)
    const list = (length: number, network: string) =>
      Array.from({ length }, (_, at) => ({
        address: `${network}${31 + at}`,
        method: 'NAT' as const,
        of: vip,
      }))
    const others = expected.realServers?.filter(({ method }) => method !== 'NAT') ?? []
    expected.natServers = { 4: ipv4, 6: ipv6 }
    expected.realServers = [...others, ...list(ipv4, '198.51.100.'), ...list(ipv6, '2001:db8:1::')]
  }
}

/** These real servers are this director itself. */
export function withLocalServers(...localServers: readonly string[]): Edit {
  return facts => void Object.assign(known(facts.network), { localServers })
}

export function withSyncDaemons(...roles: readonly ('master' | 'backup')[]): Edit {
  return facts => {
    facts.syncDaemons = success([...roles])
  }
}

/** lvs_sync_daemon has no instance, so both daemons should run. */
export const syncsAlways: Edit = facts => {
  const daemon = known(facts.expected).syncDaemon
  if (daemon !== undefined) daemon.instance = undefined
}

/** Hosts were removed so often from the same two virtual servers. */
export const restless = (...removals: readonly number[]): Edit =>
  logged({
    restless: removals.map((number, at) => ({
      address: `10.99.0.${22 + at}`,
      removals: number,
      virtualServers: ['[10.99.0.100]:tcp:80', '[10.99.0.100]:tcp:443'],
    })),
  })

/** Two virtual servers with persistence and inhibit_on_failure. */
export const lingering: Edit = facts => {
  known(facts.expected).lingering = [
    { name: '192.0.2.10 8080', seconds: 60 },
    { name: 'fwmark 5', seconds: 300 },
  ]
}

export function withChanges(one: number, other = 0): Edit {
  const changes = [one, other].map((changes, at) => ({ instance: `VI_${at + 1}`, last: undefined, changes }))
  return logged({ instances: changes })
}

/** The log goes back one hour but contains nothing from keepalived. */
export const otherLog: Edit = facts =>
  logged({ from: '/var/log/syslog', knowsKeepalived: false, completeSince: facts.now - 3_600_000 })(facts)

/** keepalived has been running for three days, its configuration was changed 20 min ago. */
export const changedLately = [runningFor(3 * day), changedConfig(1200), logged()]

/** chk_haproxy looks for a process that does not exist. */
export function withStopped(hasUnit: boolean): Edit {
  return facts => {
    facts.stopped = [{ script: 'chk_haproxy', program: 'haproxy', hasUnit }]
  }
}

export function withoutVrrp(ownVips: Partial<Editable<OwnVips>>): Edit {
  return facts => {
    Object.assign(known(facts.expected), { instances: [], groups: [], syncDaemon: undefined })
    known(facts.network).holdings = []
    facts.ownVips = { held: [], missing: [], ...ownVips }
  }
}
