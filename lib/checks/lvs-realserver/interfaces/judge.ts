import { hostPrefixLength } from '@lvs/host/addresses'
import { fix, repeatFor, runCommand, thisHost } from '@lvs/host/findings'
import { findAddressAssignments, isLoopback } from '@lvs/host/network'
import type { Failure } from '@lvs/host/probes'
import { joinWords, type Phrase, quoteWord, say } from '@lvs/plugin/text'
import { uniq } from 'es-toolkit/array'
import { changing, checkCable, linkRaising, restoreRoutes } from '#advice/kernel.ts'
import { keepNetwork } from '#advice/persistent-fixes.ts'
import type { Finding } from '#findings.ts'
import { type ForwardedService, interfacesOf, type LocalServerFacts } from '../facts.ts'
import { commandToReaddAddress } from '../sentences.ts'
import { belongsHere, type ExpectedServerVip, isInUse } from '../vips/vip-state.ts'
import { findDeadLinks, listGlobalAddresses } from './director-links.ts'
import { report } from './rules.ts'

/** Reports what cuts a real server off: a dead link to the directors, lo down, a duplicate own address, or ARP switched off. */
export function judgeInterfaces(
  targets: readonly ForwardedService[],
  vips: readonly ExpectedServerVip[],
  facts: LocalServerFacts,
): Finding[] {
  return [...judgeLinks(targets, facts), ...judgeLoopback(vips, facts), ...judgeOwnAddresses(targets, facts)]
}

/** Reports interfaces to the directors that are down or have no link. Without such a link, nothing else on this host matters. */
function judgeLinks(targets: readonly ForwardedService[], facts: LocalServerFacts): Finding[] {
  const dead = new Set(targets.flatMap(({ vip, rip }) => findDeadLinks(vip, rip, interfacesOf(facts))))
  return [...dead].map(link => {
    const { name, flags } = link
    const own = listGlobalAddresses(link)
    const isUp = flags.includes('UP')
    const place = own.length === 0 ? name : `${name} (${joinWords(own)})`
    const text = say`${place} ${isUp ? 'has no link' : 'is down'}: the directors cannot reach ${thisHost}`
    const actions = isUp
      ? [checkCable(`ethtool ${quoteWord(name)}`)]
      : [keepNetwork(runCommand(linkRaising(name))), restoreRoutes]
    const values = { interface: name, status: isUp ? 'no link' : 'down' }
    return report('link-down', text, { values, actions })
  })
}

export function isLoopbackDown(facts: LocalServerFacts): boolean {
  return interfacesOf(facts).some(link => isLoopback(link) && !link.flags.includes('UP'))
}

/** Reports that lo is down. The kernel then removes its IPv6 addresses, and local programs cannot reach each other. */
function judgeLoopback(vips: readonly ExpectedServerVip[], facts: LocalServerFacts): Finding[] {
  if (!isLoopbackDown(facts)) return []
  const lost = vips.filter(vip => belongsHere(vip) && !isInUse(vip)).map(({ address }) => address)
  const shown = lost.length === 0 ? '' : `, and it drops packets for ${joinWords(lost)}`
  const text = say`lo is down: programs on ${thisHost} cannot reach each other${shown}`
  const add = repeatFor(
    lost.map(vip => `${vip}/${hostPrefixLength(vip)}`),
    vip => `ip address replace ${vip} dev lo`,
  )
  return [
    report('link-down', text, {
      clients: lost.length > 0 ? 'some fail' : undefined,
      values: { interface: 'lo', status: 'down', lostVips: lost.length },
      actions: [keepNetwork(changing(lost, runCommand(`ip link set lo up${add && `; ${add}`}`)))],
    }),
  ]
}

/**
 * Reports an address of the real server that is a duplicate, or whose interface has no ARP.
 * The directors must find this address, for health checks and for clients.
 */
function judgeOwnAddresses(targets: readonly ForwardedService[], facts: LocalServerFacts): Finding[] {
  const rips = new Set(targets.flatMap(({ rip }) => rip ?? []))
  const held = [...rips].flatMap(rip => findAddressAssignments(rip, interfacesOf(facts)))
  const twice = held.filter(({ address }) => address.dadFailed)
  const mute = held.filter(({ interface: each }) => each.flags.includes('NOARP') && each.mac !== undefined)
  return [
    ...twice.map(({ interface: { name }, address: { address, prefix } }) => {
      const text = `another host has ${address} too: the kernel does not use this address on ${name} (dadfailed)`
      return report('address-twice', text, {
        about: { realServers: [address] },
        values: { interface: name },
        actions: [
          fix('Remove the address from the other host, such as a cloned machine'),
          changing([address], fix('Then run', commandToReaddAddress(address, prefix, name))),
        ],
      })
    }),
    ...uniq(mute.map(assignment => assignment.interface.name)).map(name =>
      report('link-down', say`ARP is switched off on ${name}: the directors cannot find ${thisHost}`, {
        values: { interface: name, status: 'no ARP' },
        actions: [keepNetwork(runCommand(`ip link set ${quoteWord(name)} arp on`))],
      }),
    ),
  ]
}

/** Reports addresses or local routes that cannot be read. The other topics still judge the rest. */
export function judgeUnreadableAddresses({ interfaces, routes }: LocalServerFacts): Finding[] {
  const route = [routes[4], routes[6]].find(outcome => outcome?.ok === false)
  // Both come from ip: if it cannot run at all, that is one problem.
  const isSame = !interfaces.ok && route?.ok === false && interfaces.kind === route.kind
  const reportFailure = (subject: Phrase, { text, hint }: Failure) =>
    report('addresses-unreadable', say`${subject} are unknown: ${text}`, { actions: hint })
  return [
    ...(interfaces.ok ? [] : [reportFailure(say`the addresses of ${thisHost}`, interfaces)]),
    ...(route?.ok !== false || isSame ? [] : [reportFailure('the local routes', route)]),
  ]
}
