import { type Action, fix, runCommand } from '../../../../core/action.ts'
import type { Finding } from '../../../../core/finding.ts'
import { placeholder, say } from '../../../../core/phrase.ts'
import { quoteWord } from '../../../../core/shell-word.ts'
import { joinWords } from '../../../../core/text.ts'
import { sysctlName } from '../../../../parsers/host/arp-settings.ts'
import { mtuReset } from '../../../kernel/commands.ts'
import { smallestIpv6Mtu } from '../../../kernel/limits.ts'
import type { DirectorView } from '../../director-view.ts'
import type { Ipv6Loss } from '../facts.ts'
import { report } from '../rules.ts'

/** Clients look for the VIP in its own network, and this host is silent there. */
export function judgeMisplaced({ network }: DirectorView): Finding[] {
  return (network?.misplaced ?? []).map(({ address, interface: device, network: home }) => {
    const text = say`VIP ${address} is on ${device}, but its network is on ${home}${placeholder('forecast', ': clients do not find it')}`
    return report('vip-misplaced', text, {
      about: { vips: [address] },
      values: { interface: device, expected: home },
      actions: [
        fix(
          `Write it into virtual_ipaddress with dev ${quoteWord(home)}, then run`,
          'systemctl reload keepalived',
        ),
      ],
    })
  })
}

/** Interfaces that have lost IPv6: their instances are in FAULT state, and often take others with them. */
export function judgeIpv6({ instances }: DirectorView): Finding[] {
  const losses = instances.flatMap(({ withoutIpv6: loss, expected }) =>
    loss === undefined ? [] : [{ loss, name: expected.name }],
  )
  return [...Map.groupBy(losses, ({ loss }) => loss.interface).values()].map(all => {
    const [{ loss }] = all as [(typeof all)[number]]
    const names = all.map(({ name }) => name)
    const { problem, action } = describe(loss)
    const text = `${problem}, so ${joinWords(names)} cannot become MASTER`
    return report('interface-without-ipv6', text, {
      about: { instances: names, interfaces: [loss.interface] },
      values: { cause: loss.cause, mtu: loss.mtu },
      actions: [
        action,
        fix('Then restore the IPv6 addresses of this host, and run', 'systemctl restart keepalived'),
      ],
    })
  })
}

function describe({ interface: device, cause, mtu }: Ipv6Loss): { problem: string; action: Action } {
  if (cause === 'mtu') {
    return {
      problem: `${device} has no IPv6, because its MTU is ${mtu}, expected at least ${smallestIpv6Mtu}`,
      action: runCommand(mtuReset(device)),
    }
  }
  if (cause === 'link-local') {
    return {
      problem: `${device} has no link-local IPv6 address (fe80::)`,
      action: fix(
        'Run, with another number on each host',
        `ip address add fe80::NUMBER/64 dev ${quoteWord(device)}`,
      ),
    }
  }
  const name = sysctlName(6, device, 'disable_ipv6')
  return {
    problem: `IPv6 is switched off on ${device} (${name} is 1)`,
    action: runCommand(`sysctl -w ${quoteWord(name)}=0`),
  }
}
