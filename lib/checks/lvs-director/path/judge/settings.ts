import { shortenKey } from '@lvs/host/addresses'
import {
  aboutAll,
  daemon,
  fix,
  inspect,
  runAfter,
  runCommand,
  thisHost,
  untilReboot,
} from '@lvs/host/findings'
import { aboutLogError } from '@lvs/host/log'
import { count, joinWords, quoteWord, say } from '@lvs/plugin/text'
import { cuttingRoute, looseRpFilter } from '#advice/kernel.ts'
import { commandToSet, type SysctlSetting, setSysctls } from '#advice/persistent-fixes.ts'
import type { Finding } from '#findings.ts'
import { setTimeouts } from '#shared/ipvs-commands.ts'
import { type DirectorView, holdsVips, ifServing, isRealServer, listVips } from '../../director-view.ts'
import type { FullService } from '../facts.ts'
import { ifOnlyNetworkKnown, ifServesAllItself, report } from '../rules.ts'

/** Reports settings with which the kernel drops packets although nothing else is wrong. */
export function judgePathSettings(view: DirectorView): Finding[] {
  const judges = [judgeReversePath, judgeBackupOnly, judgePorts, judgeDrops, judgeFullServices, judgeTimeout]
  return judges.flatMap(judge => judge(view) ?? [])
}

/**
 * Reports client packets that rp_filter drops. The finding is milder if the senders may not be clients (`isDoubtful`), or if the
 * check only knows a list of `networks` that they may be in.
 */
function judgeReversePath(view: DirectorView): Finding | undefined {
  const loss = view.facts.path?.reversePath
  if (loss === undefined) return undefined
  const { interface: device, network, networks, via, dropped } = loss
  const isDefault = network.endsWith('/0')
  const clients = isDefault ? 'clients' : `clients of ${network.replace(/\/32$/, '')}`
  const number = dropped === 0 ? '' : `, ${count(dropped, 'packet')} in a second`
  const text = `the kernel drops packets of ${clients} on ${device}, because their route leads through ${via} (rp_filter${number})`
  const accept = [looseRpFilter(device)]
  const about = { vips: listVips(view, 4), interfaces: [device] }
  const values = { network, via, packetsPerSecond: dropped }
  if (loss.isDoubtful || networks) {
    const drops = `rp_filter drops ${count(dropped, 'packet')} in a second`
    const senders: string = networks ? joinWords(networks, 3) : 'other networks'
    const doubt = loss.isDoubtful
      ? `${drops}, but the senders are unknown: the route to ${senders} leads through ${via}, not ${device}`
      : `${drops} on ${device}: the route back to ${senders} leads through ${via}`
    return report('clients-filtered', doubt, {
      about,
      case: loss.isDoubtful ? 'if the senders may not be clients' : ifOnlyNetworkKnown,
      values,
      actions: [setSysctls(accept, `If clients from ${senders} arrive on ${quoteWord(device)}, run`)],
    })
  }
  // Nobody should remove a default route in a hurry.
  const actions = isDefault
    ? [setSysctls(accept)]
    : [
        fix('If the route is wrong, run', cuttingRoute(`ip route del ${network} dev ${quoteWord(via)}`)),
        untilReboot(
          fix('If it is right, run', commandToSet(accept)),
          fix('Make the same change in the network settings or in /etc/sysctl.d, for the next boot'),
        ),
      ]
  const impact = isDefault ? 'all fail' : 'some fail'
  return report('clients-filtered', text, { about, clients: impact, values, actions })
}

/** Reports the flood defence of IPVS: 3 is always on, 2 is on for lack of memory (update_defense_level in ip_vs_ctl.c). */
function judgeDrops(view: DirectorView): Finding[] {
  const { dropPacket, dropRate = 10, dropEntry } = view.facts.path?.settings ?? {}
  const reportDrops = (name: string, value: number, effect: string) => {
    const setting = `net.ipv4.vs.${name}`
    const text = `IPVS ${effect}, because ${setting} is ${value}${value === 2 ? ' and the memory is low' : ''}`
    return report('ipvs-drops', text, {
      clients: ifServing(view, 'some fail'),
      values: { setting, value, dropRate: name === 'drop_packet' && value === 3 ? dropRate : undefined },
      actions: [
        value === 2 ? inspect('Find out what uses the memory', 'free -m') : setSysctls([[setting, 0]]),
      ],
    })
  }
  return [
    ...(dropPacket === 3 ? [reportDrops('drop_packet', 3, `drops one of ${dropRate} new connections`)] : []),
    ...(dropPacket === 2 ? [reportDrops('drop_packet', 2, 'drops some of the new connections')] : []),
    ...(dropEntry === 3 || dropEntry === 2
      ? [reportDrops('drop_entry', dropEntry, 'forgets connections that have just begun')]
      : []),
  ]
}

/** The lowest acceptable TCP timeout of IPVS, in seconds. Browsers and connection pools keep idle connections for longer. */
const minIdleSeconds = 20
const defaultIdleSeconds = 900

function judgeTimeout(view: DirectorView): Finding | undefined {
  const seconds = view.facts.path?.limits?.idleSeconds
  if (seconds === undefined || seconds >= minIdleSeconds) return undefined
  const configured = view.expected?.idleSeconds ?? defaultIdleSeconds
  const text = `the TCP timeout of IPVS is ${seconds} s: it forgets idle connections, so clients lose them`
  const actions = [
    runCommand(setTimeouts({ tcp: configured >= minIdleSeconds ? configured : defaultIdleSeconds })),
    fix('If keepalived.conf has lvs_timeouts, change the times there too'),
  ]
  const clients = ifServing(view, 'some fail')
  return report('ipvs-timeout', text, { clients, values: { idleSeconds: seconds }, actions })
}

/**
 * Reports a MASTER on which backup_only stops forwarding.
 * The setting prevents loops between directors that are also real servers. But both sync daemons may run on one host.
 */
function judgeBackupOnly(view: DirectorView): Finding | undefined {
  const { facts, instances } = view
  const isBackup = facts.syncDaemons?.ok === true && facts.syncDaemons.value.includes('backup')
  const isMaster = instances.some(({ role }) => role === 'MASTER')
  if (facts.path?.settings?.backupOnly !== 1 || !isBackup || !isMaster) return undefined
  const cause = 'net.ipv4.vs.backup_only is 1 and the sync daemon runs as backup on this MASTER'
  const values = { setting: 'net.ipv4.vs.backup_only', value: 1 }
  // The service of this host then gets the clients. And without backup_only, they would loop between the directors.
  if (isRealServer(view))
    return report('ipvs-drops', say`${thisHost} gets all clients itself, because ${cause}`, {
      case: ifServesAllItself,
      clients: 'nothing yet',
      values,
      actions: [
        runCommand('ipvsadm --stop-daemon backup'),
        fix('Name the VRRP instance in lvs_sync_daemon, so that only the standby runs this daemon'),
      ],
    })
  return report('ipvs-drops', `IPVS forwards nothing, because ${cause}`, {
    case: 'if backup_only stops all forwarding',
    clients: 'all fail',
    values,
    actions: [setSysctls([['net.ipv4.vs.backup_only', 0]])],
  })
}

/** Minimum number of local ports. Each health check needs a port, and the kernel keeps it for a minute after that. */
const minPorts = 100

function judgePorts({ facts, log }: DirectorView): Finding | undefined {
  const { localPorts: ports, reservedPorts: reserved = 0 } = facts.path?.settings ?? {}
  if (ports === undefined || ports >= minPorts) return undefined
  const isFailing = log?.lasting?.some(({ id }) => id === 'no-sockets') === true
  const isReserved = ports + reserved >= minPorts
  const few = ports === 0 ? 'no port' : `only ${count(ports, 'port')}`
  const cause = isReserved ? ' (net.ipv4.ip_local_reserved_ports)' : ''
  const text = say`${thisHost} may use ${few} for its own connections${cause}, so health checks ${isFailing ? '' : 'may '}fail`
  const setting: SysctlSetting = isReserved
    ? ['net.ipv4.ip_local_reserved_ports', '']
    : ['net.ipv4.ip_local_port_range', '32768 60999']
  return report('few-local-ports', text, {
    case: isFailing ? undefined : 'until a health check fails',
    values: { ports, reserved, isFailing },
    actions: [setSysctls([setting])],
  })
}

/** Milliseconds for which a rejection in the kernel log counts as current. */
const maxRejectionAge: number = 60_000

const certainties = {
  full: { verb: 'refuses', case: undefined },
  'full earlier': { verb: 'may still refuse', case: 'if only an earlier run has found them full' },
  unknown: { verb: 'may refuse', case: 'if they are only nearly full' },
} as const

/** Reports the virtual servers whose real servers are at their uthreshold, or may still be full after they have reached it. */
export function judgeFullServices(view: DirectorView): Finding[] {
  const { path, now } = view.facts
  const rejected = new Set(
    view.log?.troubles
      .filter(({ id, time = 0 }) => id === 'no-destination' && now - time < maxRejectionAge)
      .flatMap(trouble => aboutLogError(trouble).services ?? []),
  )
  // A standby only has copies of the connections, so it reports only what is certain.
  const full = (path?.full ?? []).filter(({ state }) => state === 'full' || holdsVips(view))
  const groups = Map.groupBy(full, ({ key, state }) => (rejected.has(key) ? 'full' : state))
  return [...groups].map(([state, same]) => {
    const services: string[] = same.map(({ key }) => key)
    const { verb, case: softer } = certainties[state]
    const cause: string = describeCause(same[0] as FullService, state)
    return report(
      'real-servers-full',
      `IPVS ${verb} new clients of ${joinWords(services.map(shortenKey), 3)}: ${cause}`,
      {
        case: softer,
        about: aboutAll(same.map(({ key, vip }) => ({ services: [key], vips: vip ? [vip] : [] }))),
        clients: ifServing(view, 'some fail'),
        values: { virtualServers: same.length },
        actions: [
          inspect('See the limits', 'ipvsadm -Ln --thresholds'),
          runAfter('Raise uthreshold in keepalived.conf. If somebody set them with ipvsadm,', daemon.restart),
        ],
      },
    )
  })
}

/** Says why a virtual server is full. `concluded` also considers the log: a logged rejection makes the state `full`. */
function describeCause(
  { name, connections, upper, lower, state, isHashed }: FullService,
  concluded: FullService['state'],
): string {
  if (state === 'full')
    return `${isHashed ? `${name} has reached its` : 'all real servers have reached their'} limit of connections (uthreshold ${upper})`
  const reached: string = `${name} has reached uthreshold ${upper},`
  return `${concluded === 'unknown' ? `if ${reached} it` : `${reached} and`} stays full until its ${connections} connections fall below ${lower}`
}
