import { type Action, daemon, fix, placeholder, runAfter, runCommand } from '@lvs/host/findings'
import { sysctlName } from '@lvs/host/network'
import { joinWords, quoteWord, say, withVerb } from '@lvs/plugin/text'
import { mtuReset } from '#advice/kernel.ts'
import { commandToSet, keepNetwork, keepSysctls, type SysctlSetting } from '#advice/persistent-fixes.ts'
import type { Finding } from '#findings.ts'
import { smallestIpv6Mtu } from '#shared/kernel/facts.ts'
import { type DirectorView, isWorking, namesOf } from '../../director-view.ts'
import { canStopSafely, reviveWhileStopped } from '../../revive-link.ts'
import type { Ipv6Loss } from '../facts.ts'
import { report } from '../rules.ts'

/**
 * Reports VIPs that are on another interface than their network.
 * Clients look for the VIP in its own network, where this host does not answer.
 */
export function judgeMisplacedVips({ network }: DirectorView): Finding[] {
  return (network?.misplaced ?? []).map(({ address, interface: device, network: home }) => {
    const text = say`VIP ${address} is on ${device}, but its network is on ${home}${placeholder('forecast', ': clients do not find it')}`
    const values = { interface: device, expected: home }
    const move = `Write dev ${quoteWord(home)} after it in keepalived.conf, then`
    const actions = [runAfter(move, daemon.reload)]
    return report('vip-misplaced', text, { about: { vips: [address] }, values, actions })
  })
}

/** Reports interfaces that have lost IPv6. Their instances are in FAULT state, and often take others with them. */
export function judgeIpv6(view: DirectorView): Finding[] {
  const { instances } = view
  return [...Map.groupBy(instances, instance => instance.withoutIpv6)].flatMap(([loss, users]) => {
    if (loss === undefined) return []
    const names = namesOf(users)
    const { problem, ...repair } = describe(loss)
    const stopped: string[] = namesOf(users.filter(user => !isWorking(user)))
    const text: string =
      stopped.length === 0
        ? `${problem}: a risk for the next start, although ${withVerb(names, 'still works', 'still work')}`
        : `${problem}, so ${joinWords(stopped)} cannot become MASTER`
    return report('interface-without-ipv6', text, {
      case: stopped.length === 0 ? 'if the instances on this interface still work' : undefined,
      about: { instances: names, interfaces: [loss.interface] },
      values: { cause: loss.cause, mtu: loss.mtu },
      actions: advise(repair, quoteWord(loss.interface), view, stopped.length > 0),
    })
  })
}

interface Repair {
  readonly words: string
  readonly command?: string
  /** Adds the step for the next boot. */
  keep(action: Action): Action
}

/**
 * Returns the safest way to repair the interface: while keepalived is stopped, or else in words or as a plain command.
 * @param mayTakeVips the repair ends the FAULT state of an instance, so that it may take the VIPs at once
 */
function advise(
  { words, command, keep }: Repair,
  device: string,
  view: DirectorView,
  mayTakeVips: boolean,
): Action[] {
  const lost: string = `the IPv6 addresses and routes of ${device}`
  if (command !== undefined && canStopSafely(view)) {
    const [revive, restore] = reviveWhileStopped(command, lost)
    return [keep(revive), restore]
  }
  // The command alone would cut off the clients of IPv6, and a stop those of the other instances.
  if (command === undefined || mayTakeVips)
    return [keep(fix(`${words}. Restore ${lost} in the same step, because the VIPs may return at once`))]
  return [keep(runCommand(command)), runAfter(`Restore ${lost} if they are missing, then`, daemon.restart)]
}

/** Returns the text of the problem and its repair. */
function describe({ interface: device, cause, mtu }: Ipv6Loss): Repair & { readonly problem: string } {
  const word: string = quoteWord(device)
  if (cause === 'mtu') {
    const problem = `${device} has no IPv6, because its MTU is ${mtu}, expected at least ${smallestIpv6Mtu}`
    return { problem, words: `Raise the MTU of ${word}`, command: mtuReset(device), keep: keepNetwork }
  }
  if (cause === 'link-local') {
    return {
      problem: `${device} has no link-local IPv6 address (fe80::)`,
      words: `Give ${word} a link-local address`,
      keep: keepNetwork,
    }
  }
  const name: string = sysctlName(6, device, 'disable_ipv6')
  const settings: SysctlSetting[] = [[name, 0]]
  return {
    problem: `IPv6 is switched off on ${device} (${name} is 1)`,
    words: `Set ${quoteWord(name)} to 0`,
    command: commandToSet(settings),
    keep: action => keepSysctls(action, settings),
  }
}
