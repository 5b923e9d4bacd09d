import { type Finding, state } from '../../../core/finding.ts'
import { quoteWord } from '../../../core/shell-word.ts'
import { joinWords } from '../../../core/text.ts'
import { holdingsOf, isLoopback } from '../../../parsers/host/interface.ts'
import type { LocalFacts, Target } from '../facts.ts'
import { belongsHere, fullLength, isInUse, type Vip } from '../vips/vip-state.ts'
import { findDeadLinks } from './director-links.ts'

/** Without a link to the directors nothing else on this host matters. */
export function judgeLinks(targets: readonly Target[], { interfaces }: LocalFacts): Finding[] {
  if (!interfaces.ok) return []
  const dead = new Set(targets.flatMap(({ vip, rip }) => findDeadLinks(vip, rip, interfaces.value)))
  return [...dead].map(({ name, flags, addresses }) => {
    const own = addresses.flatMap(({ address, scope }) => (scope === 'global' ? [address] : []))
    const isUp = flags.includes('UP')
    const place = own.length === 0 ? name : `${name} (${joinWords(own)})`
    const text = `${place} ${isUp ? 'has no link' : 'is down'}: the directors cannot reach this host`
    const hint = isUp
      ? `Check the cable and the switch port: ethtool ${quoteWord(name)}`
      : `ip link set ${quoteWord(name)} up`
    return state('CRITICAL', text, { rule: 'link-down', hint })
  })
}

export function isLoopbackDown(interfaces: LocalFacts['interfaces']): boolean {
  return interfaces.ok && interfaces.value.some(each => isLoopback(each) && !each.flags.includes('UP'))
}

/** The kernel removes the IPv6 addresses of lo, and local programs cannot reach each other. */
export function judgeLoopback(vips: readonly Vip[], { interfaces }: LocalFacts): Finding[] {
  if (!isLoopbackDown(interfaces)) return []
  const lost = vips.filter(each => belongsHere(each) && !isInUse(each)).map(({ address }) => address)
  const shown = lost.length === 0 ? '' : `, and it drops packets for ${joinWords(lost)}`
  const text = `lo is down: programs on this host cannot reach each other${shown}`
  const add = lost.map(vip => `ip address replace ${vip}/${fullLength(vip)} dev lo`)
  const hint = ['ip link set lo up', ...add.slice(0, 5)].join(' && ')
  return [state('CRITICAL', text, { rule: 'link-down', hint })]
}

/** The directors must find the address of the real server, for health checks and for clients. */
export function judgeOwnAddresses(targets: readonly Target[], { interfaces }: LocalFacts): Finding[] {
  const rips = new Set(targets.flatMap(({ rip }) => rip ?? []))
  const held = [...rips].flatMap(rip => holdingsOf(rip, interfaces.ok ? interfaces.value : []))
  const twice = held.filter(({ address }) => address.dadFailed)
  const mute = held.filter(({ interface: each }) => each.flags.includes('NOARP') && each.mac !== undefined)
  return [
    ...twice.map(({ interface: { name }, address: { address, prefix } }) => {
      const text = `another host has ${address} too: the kernel does not use this address on ${name} (dadfailed)`
      const again = `ip address del ${address}/${prefix} dev ${quoteWord(name)} && ip address add ${address}/${prefix} dev ${quoteWord(name)}`
      const hint = `Remove the address from the other host, such as a cloned machine. Then run: ${again}`
      return state('CRITICAL', text, { rule: 'address-twice', hint })
    }),
    ...[...new Set(mute.map(each => each.interface.name))].map(name => {
      const text = `ARP is switched off on ${name}: the directors cannot find this host`
      return state('CRITICAL', text, { rule: 'link-down', hint: `ip link set ${quoteWord(name)} arp on` })
    }),
  ]
}
