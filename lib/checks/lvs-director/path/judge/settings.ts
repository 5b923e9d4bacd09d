import { type Finding, state } from '../../../../core/finding.ts'
import { quoteWord } from '../../../../core/shell-word.ts'
import { count, joinWords } from '../../../../core/text.ts'
import { sysctlName } from '../../../../parsers/host/arp-settings.ts'
import type { DirectorView } from '../../director-view.ts'

/** Settings with which the kernel drops packets although nothing else is wrong. */
export function judgePathSettings(view: DirectorView): Finding[] {
  return [
    ...judgeReversePath(view),
    ...judgeBackupOnly(view),
    ...judgeForwarding(view),
    ...judgePorts(view),
    ...judgeDrops(view),
    ...judgeFull(view),
    ...judgeTimeout(view),
  ]
}

function judgeReversePath({ facts }: DirectorView): Finding[] {
  const loss = facts.path?.reversePath
  if (loss === undefined) return []
  const { interface: device, network, via, dropped } = loss
  const clients = network.endsWith('/0') ? 'clients' : `clients of ${network.replace(/\/32$/, '')}`
  const number = dropped === 0 ? '' : `, ${count(dropped, 'packet')} in a second`
  const text = `the kernel drops packets of ${clients} on ${device}, because their route leads through ${via} (rp_filter${number})`
  const accept = `sysctl -w ${quoteWord(sysctlName(4, device, 'rp_filter'))}=2`
  // Nobody should remove a default route in a hurry.
  const hint = network.endsWith('/0')
    ? `Run: ${accept}`
    : `If the route is wrong, run: ip route del ${network} dev ${quoteWord(via)}. If it is right, run: ${accept}`
  return [state('CRITICAL', text, { rule: 'clients-filtered', hint })]
}

/** The defence of IPVS against floods (ip_vs_ctl.c, update_defense_level). */
function judgeDrops({ facts }: DirectorView): Finding[] {
  const { dropPacket, dropRate = 10, dropEntry } = facts.path?.settings ?? {}
  const report = (name: string, value: number, effect: string) => {
    const text = `IPVS ${effect}, because net.ipv4.vs.${name} is ${value}${value === 2 ? ' and the memory is low' : ''}`
    const hint =
      value === 2 ? 'Find out what uses the memory: free -m' : `Run: sysctl -w net.ipv4.vs.${name}=0`
    return state('WARNING', text, { rule: 'ipvs-drops', hint })
  }
  return [
    ...(dropPacket === 3 ? [report('drop_packet', 3, `drops one of ${dropRate} new connections`)] : []),
    ...(dropPacket === 2 ? [report('drop_packet', 2, 'drops some of the new connections')] : []),
    ...(dropEntry === 3 || dropEntry === 2
      ? [report('drop_entry', dropEntry, 'forgets connections that have just begun')]
      : []),
  ]
}

function judgeFull({ facts }: DirectorView): Finding[] {
  const full = facts.path?.limits?.full ?? []
  if (full.length === 0) return []
  const text = `IPVS refuses new clients of ${joinWords(full, 3)}: all real servers have reached their limit of connections`
  const hint =
    'See the limits: ipvsadm -Ln --thresholds. Raise uthreshold in keepalived.conf, or if somebody set them with ipvsadm, restart keepalived'
  return [state('CRITICAL', text, { rule: 'real-servers-full', hint })]
}

/** Browsers and pools keep connections without traffic for longer. The default is 900. */
const shortestIdle = 20

function judgeTimeout({ facts }: DirectorView): Finding[] {
  const seconds = facts.path?.limits?.idleSeconds
  if (seconds === undefined || seconds >= shortestIdle) return []
  const text = `the TCP timeout of IPVS is ${seconds} s: it forgets idle connections, so clients lose them`
  const hint =
    'Run: ipvsadm --set 900 120 300. If keepalived.conf has lvs_timeouts, change the times there too'
  return [state('WARNING', text, { rule: 'ipvs-timeout', hint })]
}

/** It prevents loops between directors that are real servers too. But both sync daemons may run on one host. */
function judgeBackupOnly({ facts, instances }: DirectorView): Finding[] {
  const isBackup = facts.syncDaemons?.ok === true && facts.syncDaemons.value.includes('backup')
  const isMaster = instances.some(({ role }) => role === 'MASTER')
  if (facts.path?.settings?.backupOnly !== 1 || !isBackup || !isMaster) return []
  const text =
    'IPVS forwards nothing, because net.ipv4.vs.backup_only is 1 and the sync daemon runs as backup on this MASTER'
  const hint = 'Run: sysctl -w net.ipv4.vs.backup_only=0'
  return [state('CRITICAL', text, { rule: 'ipvs-drops', hint })]
}

/** net.ipv4.ip_forward may be 1 although a single interface does not forward. */
function judgeForwarding({ facts }: DirectorView): Finding[] {
  const names = facts.path?.settings?.notForwarding ?? []
  const { forward4 } = facts.settings
  if (names.length === 0 || forward4?.ok !== true || forward4.value === 0) return []
  const settings = names.map(name => sysctlName(4, name, 'forwarding'))
  const text = `${joinWords(names)} does not forward packets: answers of real servers behind NAT do not reach clients`
  const hint = `Run: sysctl -w ${settings.map(each => quoteWord(`${each}=1`)).join(' ')}`
  return [state('CRITICAL', text, { rule: 'ip-forward-off', hint })]
}

/** Each health check needs a port, and the kernel keeps it for a minute after that. */
const fewestPorts = 100

function judgePorts({ facts, log }: DirectorView): Finding[] {
  const { localPorts: ports, reservedPorts: reserved = 0 } = facts.path?.settings ?? {}
  if (ports === undefined || ports >= fewestPorts) return []
  const isFailing = log?.lasting?.some(({ id }) => id === 'no-sockets') === true
  const isReserved = ports + reserved >= fewestPorts
  const few = ports === 0 ? 'no port' : `only ${count(ports, 'port')}`
  const cause = isReserved ? ' (net.ipv4.ip_local_reserved_ports)' : ''
  const text = `this host may use ${few} for its own connections${cause}, so health checks ${isFailing ? '' : 'may '}fail`
  const hint = isReserved
    ? 'Run: sysctl -w net.ipv4.ip_local_reserved_ports=""'
    : 'Run: sysctl -w net.ipv4.ip_local_port_range="32768 60999"'
  return [state(isFailing ? 'CRITICAL' : 'WARNING', text, { rule: 'few-local-ports', hint })]
}
