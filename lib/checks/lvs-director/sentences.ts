/** Formats names, sentences and `ip addr` commands for the findings of check_lvs_director. */

import { addressesOf, hostPrefixLength } from '@lvs/host/addresses'
import { describeAge, groupAlike } from '@lvs/host/data'
import { type Command, disruptiveStep, hostAt, joinCommands, repeatFor } from '@lvs/host/findings'
import type { VrrpState } from '@lvs/host/log'
import { joinWords, type Phrase, plural, quoteWord, say } from '@lvs/plugin/text'
import { listPhrases } from '#core/phrase.ts'
import type { ExpectedFacts, ExpectedVip, HeldVip } from './facts.ts'
import type { VipLocation } from './roles/vip-locations.ts'

export interface LastRole {
  readonly role: VrrpState
  /** How long the instance has had it. */
  readonly seconds: number
}

/** `VI_1 has been MASTER for 5 min, according to the log` */
export function describeLastRole(instance: string, { role, seconds }: LastRole): string {
  return `${instance} has been ${role === 'FAULT' ? 'in FAULT state' : role} for ${describeAge(seconds)}, according to the log`
}

export function nameAddresses(holdings: readonly HeldVip[]): string {
  return joinWords(addressesOf(holdings))
}

/** `192.0.2.21 and 192.0.2.22`; `lvs-checks status` adds their names. */
export function listHosts(addresses: readonly string[], max = 5): Phrase {
  return listPhrases(
    addresses.map(address => hostAt(address)),
    max,
  )
}

/** `real servers 192.0.2.21 and 192.0.2.22` */
export function nameRealServers(addresses: readonly string[]): Phrase {
  return say`${plural(addresses.length, 'real server', 'real servers')} ${listHosts(addresses)}`
}

/** `192.0.2.10 is on eth0` */
export function describeLocation({ vip, holding }: VipLocation): string {
  return holding === undefined
    ? `${vip.address} is not on this host`
    : `${vip.address} is on ${holding.interface ?? 'this host'}`
}

/** `ip addr del 192.0.2.10/24 dev eth0; ip addr del 2001:db8::10/128 dev eth0` */
export function removalCommand(held: readonly HeldVip[]): Command {
  // In another network namespace, the interface is unknown.
  const command: string = repeatForVips(held, ({ interface: device }, vip) =>
    device === undefined ? `ip addr flush to ${vip}` : `ip addr del ${vip} dev ${quoteWord(device)}`,
  )
  return disruptiveStep(command, `${plural(held.length, 'the VIP', 'the VIPs')} on this host`)
}

/** Builds a shell command from `write` for each VIP. `word` stands for `ADDRESS/PREFIX`, so that alike VIPs can share a loop. */
export function repeatForVips<Vip extends Pick<ExpectedVip, 'address' | 'prefix'>>(
  vips: readonly Vip[],
  write: (vip: Vip, word: string) => string,
): string {
  const format = ({ address, prefix }: Vip) => `${address}/${prefix ?? hostPrefixLength(address)}`
  const alike = groupAlike(vips, vip => write(vip, ''))
  return joinCommands(alike.map(same => repeatFor(same.map(format), word => write(same[0], word))))
}

/** Counts the virtual servers that this director should have, whoever provides them. */
export function countServers(expected: ExpectedFacts | undefined): number {
  return (expected?.virtualServers ?? 0) + (expected?.otherServers ?? 0)
}
