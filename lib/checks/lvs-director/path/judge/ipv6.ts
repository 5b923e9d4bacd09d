import { type Finding, state } from '../../../../core/finding.ts'
import { quoteWord } from '../../../../core/shell-word.ts'
import { joinWords } from '../../../../core/text.ts'
import { sysctlName } from '../../../../parsers/host/arp-settings.ts'
import type { DirectorView } from '../../director-view.ts'
import type { Ipv6Loss } from '../../facts.ts'

/** Clients look for the VIP in its own network, and this host is silent there. */
export function judgeMisplaced({ network }: DirectorView): Finding[] {
  return (network?.misplaced ?? []).map(({ address, interface: device, network: home }) => {
    const text = `VIP ${address} is on ${device}, but its network is on ${home}: clients do not find it`
    const hint = `Write it into virtual_ipaddress with dev ${quoteWord(home)}, then run: systemctl reload keepalived`
    return state('CRITICAL', text, { rule: 'vip-misplaced', hint })
  })
}

/** Interfaces that have lost IPv6: their instances are in FAULT state, and often take others with them. */
export function judgeIpv6({ instances }: DirectorView): Finding[] {
  const losses = instances.flatMap(({ withoutIpv6: loss, expected }) =>
    loss === undefined ? [] : [{ loss, name: expected.name }],
  )
  return [...Map.groupBy(losses, ({ loss }) => loss.interface).values()].map(all => {
    const [{ loss }] = all as [(typeof all)[number]]
    const names = joinWords(all.map(({ name }) => name))
    const { problem, fix } = describe(loss)
    const text = `${problem}, so ${names} cannot become MASTER`
    const hint = `Run: ${fix}. Then restore the IPv6 addresses of this host, and run: systemctl restart keepalived`
    return state('CRITICAL', text, { rule: 'interface-without-ipv6', hint })
  })
}

function describe({ interface: device, cause, mtu }: Ipv6Loss): { problem: string; fix: string } {
  if (cause === 'mtu') {
    return {
      problem: `${device} has no IPv6, because its MTU is ${mtu}, expected at least 1280`,
      fix: `ip link set ${quoteWord(device)} mtu 1500`,
    }
  }
  if (cause === 'link-local') {
    return {
      problem: `${device} has no link-local IPv6 address (fe80::)`,
      fix: `ip address add fe80::NUMBER/64 dev ${quoteWord(device)}, with another number on each host`,
    }
  }
  const name = sysctlName(6, device, 'disable_ipv6')
  return {
    problem: `IPv6 is switched off on ${device} (${name} is 1)`,
    fix: `sysctl -w ${quoteWord(name)}=0`,
  }
}
