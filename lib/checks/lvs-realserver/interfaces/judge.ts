import { fix, look, runCommand } from '../../../core/action.ts'
import type { Finding } from '../../../core/finding.ts'
import { type Phrase, say, thisHost } from '../../../core/phrase.ts'
import { quoteWord } from '../../../core/shell-word.ts'
import { joinWords } from '../../../core/text.ts'
import { holdingsOf, isLoopback } from '../../../parsers/host/interface.ts'
import type { Failure } from '../../../probe/outcome.ts'
import type { LocalFacts, Target } from '../facts.ts'
import { belongsHere, fullLength, isInUse, type Vip } from '../vips/vip-state.ts'
import { findDeadLinks } from './director-links.ts'
import { report } from './rules.ts'

/** Without a link to the directors nothing else on this host matters. */
export function judgeLinks(targets: readonly Target[], { interfaces }: LocalFacts): Finding[] {
  if (!interfaces.ok) return []
  const dead = new Set(targets.flatMap(({ vip, rip }) => findDeadLinks(vip, rip, interfaces.value)))
  return [...dead].map(({ name, flags, addresses }) => {
    const own = addresses.flatMap(({ address, scope }) => (scope === 'global' ? [address] : []))
    const isUp = flags.includes('UP')
    const place = own.length === 0 ? name : `${name} (${joinWords(own)})`
    const text = say`${place} ${isUp ? 'has no link' : 'is down'}: the directors cannot reach ${thisHost}`
    const action = isUp
      ? look('Check the cable and the switch port', `ethtool ${quoteWord(name)}`)
      : runCommand(`ip link set ${quoteWord(name)} up`)
    const values = { interface: name, status: isUp ? 'no link' : 'down' }
    return report('link-down', text, { values, actions: [action] })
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
  const text = say`lo is down: programs on ${thisHost} cannot reach each other${shown}`
  const add = lost.map(vip => `ip address replace ${vip}/${fullLength(vip)} dev lo`)
  return [
    report('link-down', text, {
      clients: lost.length > 0 ? 'some fail' : undefined,
      values: { interface: 'lo', status: 'down', lostVips: lost.length },
      actions: [runCommand(['ip link set lo up', ...add.slice(0, 5)].join(' && '))],
    }),
  ]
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
      return report('address-twice', text, {
        about: { realServers: [address] },
        values: { interface: name },
        actions: [
          fix('Remove the address from the other host, such as a cloned machine'),
          fix('Then run', again),
        ],
      })
    }),
    ...[...new Set(mute.map(each => each.interface.name))].map(name => {
      return report('link-down', say`ARP is switched off on ${name}: the directors cannot find ${thisHost}`, {
        values: { interface: name, status: 'no ARP' },
        actions: [runCommand(`ip link set ${quoteWord(name)} arp on`)],
      })
    }),
  ]
}

/** The other topics still judge the rest. */
export function judgeUnreadableAddresses({ interfaces, routes }: LocalFacts): Finding[] {
  const route = [routes[4], routes[6]].find(each => each?.ok === false)
  // Both come from ip: if it cannot run at all, that is one problem.
  const isSame = !interfaces.ok && route?.ok === false && interfaces.kind === route.kind
  const reportFailure = (subject: Phrase, { text, hint }: Failure) =>
    report('addresses-unreadable', say`${subject} are unknown: ${text}`, { actions: hint })
  return [
    ...(interfaces.ok ? [] : [reportFailure(say`the addresses of ${thisHost}`, interfaces)]),
    ...(route?.ok !== false || isSame ? [] : [reportFailure('the local routes', route)]),
  ]
}
