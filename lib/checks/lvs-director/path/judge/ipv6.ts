import { type Action, daemon, fix, runAfter, runCommand } from '../../../../core/action.ts'
import type { Finding } from '../../../../core/finding.ts'
import { placeholder, say } from '../../../../core/phrase.ts'
import { quoteWord } from '../../../../core/shell-word.ts'
import { joinWords, withVerb } from '../../../../core/text.ts'
import { sysctlName } from '../../../../parsers/host/arp-settings.ts'
import { mtuReset } from '../../../kernel/commands.ts'
import { smallestIpv6Mtu } from '../../../kernel/facts.ts'
import { keepNetwork, setSysctls } from '../../../lasting.ts'
import { type DirectorView, isWorking, namesOf } from '../../director-view.ts'
import type { Ipv6Loss } from '../facts.ts'
import { report } from '../rules.ts'

/** Clients look for the VIP in its own network, and this host is silent there. */
export function judgeMisplaced({ network }: DirectorView): Finding[] {
  return (network?.misplaced ?? []).map(({ address, interface: device, network: home }) => {
    const text = say`VIP ${address} is on ${device}, but its network is on ${home}${placeholder('forecast', ': clients do not find it')}`
    const values = { interface: device, expected: home }
    const move = `Write it into virtual_ipaddress with dev ${quoteWord(home)}, then`
    const actions = [runAfter(move, daemon.reload)]
    return report('vip-misplaced', text, { about: { vips: [address] }, values, actions })
  })
}

/** Interfaces that have lost IPv6: their instances are in FAULT state, and often take others with them. */
export function judgeIpv6({ instances, network }: DirectorView): Finding[] {
  return [...Map.groupBy(instances, each => each.withoutIpv6)].flatMap(([loss, users]) => {
    if (loss === undefined) return []
    const names = namesOf(users)
    const own = network?.interfaces.find(({ name }) => name === loss.interface)?.addresses?.[0]?.address
    const [problem, action] = describe(loss, own)
    const restore = runAfter('Then restore the IPv6 addresses of this host, and', daemon.restart)
    const stopped: string[] = namesOf(users.filter(each => !isWorking(each)))
    const text: string =
      stopped.length === 0
        ? `${problem}: a risk for the next start, although ${withVerb(names, 'still works', 'still work')}`
        : `${problem}, so ${joinWords(stopped)} cannot become MASTER`
    return report('interface-without-ipv6', text, {
      case: stopped.length === 0 ? 'if its instances run' : undefined,
      about: { instances: names, interfaces: [loss.interface] },
      values: { cause: loss.cause, mtu: loss.mtu },
      actions: [action, restore],
    })
  })
}

/** @param own an address of this interface */
function describe(
  { interface: device, cause, mtu }: Ipv6Loss,
  own: string | undefined,
): [problem: string, action: Action] {
  if (cause === 'mtu') {
    const problem = `${device} has no IPv6, because its MTU is ${mtu}, expected at least ${smallestIpv6Mtu}`
    return [problem, keepNetwork(runCommand(mtuReset(device)))]
  }
  if (cause === 'link-local') {
    const problem = `${device} has no link-local IPv6 address (fe80::)`
    if (own === undefined)
      return [problem, fix(`Give ${quoteWord(device)} a link-local address in the network settings`)]
    // No other host of this network has the same end.
    const end: string = own.split(/[.:]+/).filter(Boolean).slice(-2).join(':')
    return [problem, keepNetwork(runCommand(`ip address add fe80::${end}/64 dev ${quoteWord(device)}`))]
  }
  const name = sysctlName(6, device, 'disable_ipv6')
  return [`IPv6 is switched off on ${device} (${name} is 1)`, setSysctls([[name, 0]])]
}
