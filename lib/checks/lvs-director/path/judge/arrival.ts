import { type Finding, state } from '../../../../core/finding.ts'
import { quoteWord } from '../../../../core/shell-word.ts'
import { joinWords } from '../../../../core/text.ts'
import { answersArp, sysctlName } from '../../../../parsers/host/arp-settings.ts'
import type { DirectorView } from '../../director-view.ts'
import { holdingsOf } from '../../roles/vip-locations.ts'
import { nameAddresses, removalCommand } from '../../words.ts'

/** Whether packets of clients find this host, and whether it answers pings. */
export function judgeArrival(view: DirectorView): Finding[] {
  return [
    ...judgeSilentLinks(view),
    ...judgeTwin(view),
    ...judgeUnrouted(view),
    ...judgeArp(view),
    ...judgeLoopback(view),
    ...judgePings(view),
  ]
}

function judgeSilentLinks({ facts }: DirectorView): Finding[] {
  return (facts.path?.silentLinks ?? []).map(link => {
    const text = `${link} has a carrier, but receives nothing from any host: its switch port may be blocked or in the wrong VLAN`
    const hint = `Check the cable and the switch port of ${quoteWord(link)}. Watch what arrives: tcpdump -c 10 -eni ${quoteWord(link)}`
    return state('CRITICAL', text, { rule: 'link-silent', hint })
  })
}

function judgeUnrouted({ facts }: DirectorView): Finding[] {
  return (facts.path?.unrouted ?? []).slice(0, 1).map(({ address, interface: device }) => {
    const text = `VIP ${address} is on ${device}, but its local route is missing: this host does not answer for it`
    return state('CRITICAL', text, {
      rule: 'vip-without-arp',
      hint: `Run: ip route add local ${address} dev ${quoteWord(device)}`,
    })
  })
}

function judgeTwin({ facts }: DirectorView): Finding[] {
  const twin = facts.path?.twin
  if (twin === undefined) return []
  const text = `another host (${twin.mac}) has the address ${twin.address} of this director too: it may get the answers to health checks`
  const hint = `Find this host, such as a cloned machine, and remove ${twin.address} there`
  return [state('CRITICAL', text, { rule: 'director-address-twice', hint })]
}

/** The kernel answers ARP for the addresses of all interfaces. A director that is a real server too has its own check for this. */
function judgeLoopback({ facts, instances, network }: DirectorView): Finding[] {
  const ignoring = facts.path?.settings?.arpIgnore
  if (ignoring === undefined || network === undefined || network.isRealServer) return []
  const loud = instances.flatMap(({ role, expected }) =>
    role !== 'BACKUP' || ignoring.some(each => each.interface === expected.interface)
      ? []
      : network.holdings.filter(
          ({ address }) => !address.includes(':') && expected.vips.some(vip => vip.address === address),
        ),
  )
  if (loud.length === 0) return []
  const text = `this BACKUP has ${nameAddresses(loud)} on ${loud[0]?.interface}, and answers ARP for it like the MASTER`
  return [state('CRITICAL', text, { rule: 'vip-bound-on-backup', hint: `Run: ${removalCommand(loud)}` })]
}

/** Real servers must not answer ARP requests for a VIP, but the director must. Somebody may have copied their settings. */
function judgeArp({ facts, instances }: DirectorView): Finding[] {
  return (facts.path?.settings?.arpIgnore ?? []).flatMap(({ interface: device, value }) => {
    const own = instances.filter(
      ({ expected }) => expected.interface === device && expected.ownInterface === undefined,
    )
    const silent = own
      .flatMap(({ places }) => holdingsOf(places))
      .filter(
        ({ address, interface: name }) =>
          !address.includes(':') && !answersArp(value, { onInterface: name === device, scope: 'global' }),
      )
    if (silent.length === 0) return []
    const name = sysctlName(4, device, 'arp_ignore')
    const text = `this host does not answer ARP requests for ${joinWords(silent.map(({ address }) => address))} on ${device}, because arp_ignore is ${value}`
    const hint = `Run: sysctl -w net.ipv4.conf.all.arp_ignore=0 ${quoteWord(name)}=0`
    return [state('CRITICAL', text, { rule: 'vip-without-arp', hint })]
  })
}

/** Many administrators want this. But it explains why check_vip_ping gets no answer. */
function judgePings({ facts }: DirectorView): Finding[] {
  if (facts.path?.settings?.ignoresPings !== true) return []
  const text = 'this host ignores pings, because net.ipv4.icmp_echo_ignore_all is 1: VIPs seem to be down'
  const hint = 'Run: sysctl -w net.ipv4.icmp_echo_ignore_all=0'
  return [state('advice', text, { rule: 'pings-ignored', hint })]
}
