/**
 * Reports why packets for a VIP do not arrive at this director, or get no reply from it: silent links, duplicate addresses,
 * missing local routes, and settings for ARP and ping.
 */

import { addressesOf, familyOf } from '@lvs/host/addresses'
import { elsewhere, fix, inspect, joinCommands, runCommand, thisHost } from '@lvs/host/findings'
import { answersArp, sysctlName } from '@lvs/host/network'
import { joinWords, quoteWord, say } from '@lvs/plugin/text'
import { keepNetwork, setSysctls } from '#advice/persistent-fixes.ts'
import { thisDirector } from '#core/phrase.ts'
import type { Finding } from '#findings.ts'
import { type DirectorView, isInNetworkOf, isRealServer } from '../../director-view.ts'
import { report as reportRole } from '../../roles/rules.ts'
import { heldVipsOf } from '../../roles/vip-locations.ts'
import { nameAddresses, removalCommand } from '../../sentences.ts'
import { report } from '../rules.ts'

export function judgeArrival(view: DirectorView): Finding[] {
  return [
    judgeLatePackets,
    judgeSilentLinks,
    judgeDuplicateAddress,
    judgeUnrouted,
    judgeArp,
    judgeLoopback,
    judgeIgnoredPings,
  ].flatMap(judge => judge(view) ?? [])
}

function judgeLatePackets({ facts, instances }: DirectorView): Finding | undefined {
  if (facts.path?.late === undefined) return undefined
  const { vips, perSecond } = facts.path.late
  const [vip = ''] = vips
  const { expected } = instances.find(({ expected }) => addressesOf(expected.vips).includes(vip)) ?? {}
  const device: string = quoteWord(expected?.interface ?? 'any')
  const text = say`a router probably still sends the clients of ${joinWords(vips, 2)} to ${thisHost}: since the failover, it drops ${perSecond} packets a second for a foreign address`
  return report('packets-for-former-vip', text, {
    about: { vips },
    values: { perSecond },
    actions: [
      inspect('Find the sender as root', `tcpdump -c 10 -p -eni ${device} dst host ${vip}`),
      elsewhere(fix(`Clear the ARP or neighbour entry for ${vip} on that router`)),
    ],
  })
}

function judgeSilentLinks(view: DirectorView): Finding[] {
  return (view.facts.path?.silentLinks ?? []).map(link => {
    const text = `${link} has a carrier, but receives nothing from any host: its switch port may be blocked or in the wrong VLAN`
    const actions = [
      inspect(`Check the cable and the switch port of ${quoteWord(link)}`),
      inspect('Watch what arrives', `tcpdump -c 10 -eni ${quoteWord(link)}`),
    ]
    return report('link-silent', text, { about: { interfaces: [link] }, actions })
  })
}

function judgeUnrouted({ facts }: DirectorView): Finding[] {
  const unrouted = facts.path?.unrouted ?? []
  const commands = unrouted.map(
    each => `ip route add local ${each.address} dev ${quoteWord(each.interface ?? 'lo')}`,
  )
  return unrouted.slice(0, 1).map(({ address, interface: device }) => {
    const text = say`VIP ${address} is on ${device ?? 'an interface'}, but its local route is missing: ${thisHost} does not answer for it`
    return report('vip-without-arp', text, {
      about: { vips: addressesOf(unrouted) },
      values: { cause: 'local route', interface: device },
      actions: [runCommand(joinCommands(commands))],
    })
  })
}

function judgeDuplicateAddress({ facts }: DirectorView): Finding | undefined {
  if (facts.path?.twin === undefined) return undefined
  const { address, mac } = facts.path.twin
  const text = say`another host (${mac}) has the address ${address} of ${thisDirector} too: it may get the answers to health checks`
  const actions = [elsewhere(fix(`Find this host, such as a cloned machine, and remove ${address} there`))]
  return report('director-address-twice', text, { values: { address, mac }, actions })
}

/**
 * Reports a BACKUP that has a VIP on another interface, such as lo.
 * The kernel answers ARP for the addresses of all interfaces.
 * A director that is also a real server has its own check for this.
 */
function judgeLoopback(view: DirectorView): Finding | undefined {
  const { facts, instances, network } = view
  const ignoring = facts.path?.settings?.arpIgnore
  if (ignoring === undefined || network === undefined || isRealServer(view)) return undefined
  const answeredVips = instances.flatMap(({ role, expected }) =>
    role !== 'BACKUP' || ignoring.some(each => each.interface === expected.interface)
      ? []
      : network.holdings.filter(
          ({ address }) =>
            familyOf(address) === 4 &&
            expected.vips.some(vip => vip.address === address) &&
            isInNetworkOf(expected.interface, address, view),
        ),
  )
  if (answeredVips.length === 0) return undefined
  const text = `this BACKUP has ${nameAddresses(answeredVips)} on ${answeredVips[0]?.interface}, and answers ARP for it like the MASTER`
  const about = { vips: addressesOf(answeredVips) }
  const values = { interface: answeredVips[0]?.interface }
  const actions = [keepNetwork(runCommand(removalCommand(answeredVips)))]
  return reportRole('vip-bound-on-backup', text, { about, values, actions })
}

/**
 * Reports VIPs for which arp_ignore keeps this director from answering ARP requests.
 * Real servers need that setting, so somebody may have copied it from them.
 */
function judgeArp(view: DirectorView): Finding[] {
  const { facts, instances } = view
  return (facts.path?.settings?.arpIgnore ?? []).flatMap(({ interface: device, value }) => {
    const views = instances.filter(
      ({ expected }) => expected.interface === device && expected.ownInterface === undefined,
    )
    const silent = views
      .flatMap(({ locations }) => heldVipsOf(locations))
      .filter(
        ({ address, interface: name }) =>
          familyOf(address) === 4 &&
          !answersArp(value, { onInterface: name === device, scope: 'global' }) &&
          isInNetworkOf(device, address, view),
      )
    if (silent.length === 0) return []
    const vips = addressesOf(silent)
    const text = say`${thisHost} does not answer ARP requests for ${joinWords(vips)} on ${device}, because arp_ignore is ${value}`
    const actions = [setSysctls(['all', device].map(link => [sysctlName(4, link, 'arp_ignore'), 0]))]
    const values = { cause: 'arp_ignore', interface: device, arpIgnore: value }
    return [report('vip-without-arp', text, { about: { vips }, values, actions })]
  })
}

/** Reports that this host ignores pings. Many administrators want this, but it explains why check_vip_ping gets no response. */
function judgeIgnoredPings({ facts }: DirectorView): Finding | undefined {
  if (facts.path?.settings?.ignoresPings !== true) return undefined
  const text = say`${thisHost} ignores pings, because net.ipv4.icmp_echo_ignore_all is 1: VIPs seem to be down`
  return report('pings-ignored', text, { actions: [setSysctls([['net.ipv4.icmp_echo_ignore_all', 0]])] })
}
