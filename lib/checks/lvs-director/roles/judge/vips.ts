import { type Finding, state } from '../../../../core/finding.ts'
import { quoteWord } from '../../../../core/shell-word.ts'
import { type DirectorView, type InstanceView, soften } from '../../director-view.ts'
import {
  additionCommand,
  describeLastRole,
  describePlace,
  nameAddresses,
  removalCommand,
  withVerb,
} from '../../words.ts'
import { holdingsOf } from '../vip-locations.ts'

const findRemover = 'Find out what removed it: journalctl -u systemd-networkd -u NetworkManager -n 50'

/** A killed keepalived leaves its VIPs on this host, and the other director takes them too. */
export function judgeLeftVips({ instances }: DirectorView): Finding[] {
  const places = instances.flatMap(each => each.places)
  const left = holdingsOf(places)
  if (left.length === 0) return []
  return [
    state('CRITICAL', `keepalived is not running, but this host still answers for ${nameAddresses(left)}`, {
      rule: 'vip-bound-without-keepalived',
      hint: `Start keepalived: systemctl start keepalived. Or remove the VIPs: ${removalCommand(left)}`,
      details: places.map(describePlace),
    }),
  ]
}

/** Compares the VIPs on this host with the role that the instance has according to the log. */
export function judgeVips(view: DirectorView, instance: InstanceView): Finding[] {
  const { expected, places, role, lastRole } = instance
  const held = holdingsOf(places)
  const missing = places.flatMap(({ vip, holding }) => (holding === undefined ? [vip] : []))
  const add = additionCommand(missing, expected.interface)
  const details = places.map(describePlace)
  if (lastRole !== undefined && lastRole.role !== 'MASTER') {
    if (held.length === 0) return []
    const text = `${describeLastRole(expected.name, lastRole)}, but this host still answers for ${nameAddresses(held)}`
    const hint = `Run: ${removalCommand(held)}`
    return [state('CRITICAL', text, { rule: 'vip-bound-on-backup', hint, details })]
  }
  const addresses = missing.map(({ address }) => address)
  if (role === 'partly') {
    const text = `${expected.name} has only ${held.length} of its ${places.length} VIPs: ${withVerb(addresses)} missing`
    const hint =
      lastRole === undefined
        ? `If this director is MASTER (journalctl -u keepalived -g STATE), run: ${add}. If it is BACKUP, run: ${removalCommand(held)}`
        : `Run: ${add}. ${findRemover}`
    return [soften(view, state('CRITICAL', text, { rule: 'vip-partly-bound', hint, details }))]
  }
  if (role === 'BACKUP' && lastRole !== undefined && instance.downInterfaces.length === 0) {
    const text = `${describeLastRole(expected.name, lastRole)}, but ${withVerb(addresses)} missing from this host`
    const hint = `Run: ${add}. ${findRemover}`
    return [state('CRITICAL', text, { rule: 'vip-missing-on-master', hint })]
  }
  return []
}

export function judgeDuplicates({ expected, places }: InstanceView): Finding[] {
  const refused = holdingsOf(places).filter(({ dadFailed }) => dadFailed)
  const [first] = refused
  if (first === undefined) return []
  const device = first.interface ?? 'INTERFACE'
  const text = `another host uses ${nameAddresses(refused)} of ${expected.name}, so the kernel disabled ${refused.length === 1 ? 'it' : 'them'} on ${device} (dadfailed)`
  const hint = `Find that host: ndisc6 ${first.address} ${quoteWord(device)}. Or run on the other director: check_vip_conflict -H ${first.address}`
  return [state('CRITICAL', text, { rule: 'vip-duplicate', hint })]
}
