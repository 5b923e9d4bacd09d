/** Evaluates the pings from the director to its real servers: packet loss, loss of large packets, and delay. */

import { addressesOf, familyOf, networkOf } from '@lvs/host/addresses'
import { groupAlike } from '@lvs/host/data'
import { elsewhere, inspect, runCommand, thisHost } from '@lvs/host/findings'
import { quoteWord, say } from '@lvs/plugin/text'
import { sumBy } from 'es-toolkit/math'
import { mtuReset } from '#advice/kernel.ts'
import { keepNetwork } from '#advice/persistent-fixes.ts'
import type { Finding } from '#findings.ts'
import { type DirectorView, ifServing } from '../../director-view.ts'
import { listHosts } from '../../sentences.ts'
import type { PingedServer } from '../facts.ts'
import { report } from '../rules.ts'

export function judgePings(view: DirectorView): Finding[] {
  return [judgeLosses, judgeLargePackets, judgeDelays].flatMap(judge => judge(view) ?? [])
}

/** Reports occasional packet loss, as from a bad cable, a bad port, or an overloaded link. */
function judgeLosses(view: DirectorView): Finding | undefined {
  // `losses` has the pings to suspect real servers. The routine pings (`cables`) without a loss count as 1 of 1.
  const { losses = [] } = view.facts.path ?? {}
  const sampled = listPingedOnLink(view).map(({ address, loss = { sent: 1, received: 1 } }) => ({
    address,
    ...loss,
  }))
  // If a host was pinged twice, the worse result counts.
  const all = [...sampled, ...losses].filter(({ received }) => received > 0)
  const sorted = all.toSorted(
    (one, other) => Number(one.received < one.sent) - Number(other.received < other.sent),
  )
  const asked = [...new Map(sorted.map(each => [each.address, each])).values()]
  const lossy = asked.filter(({ sent, received }) => received < sent)
  if (lossy.length === 0) return undefined
  const lost = sumBy(lossy, each => each.sent - each.received)
  const sent = sumBy(lossy, each => each.sent)
  const realServers = listAffected(lossy, asked)
  const subject =
    realServers === undefined
      ? say`${thisHost} loses packets to all real servers`
      : say`packets to ${listHosts(addressesOf(lossy))} get lost`
  const owner = realServers?.[0] ?? 'this host'
  const check = inspect(`Check the cable and the switch port of ${owner}`, 'ip -s -s link')
  return report('packets-lost', say`${subject} (${lost} of ${sent} pings)`, {
    about: { realServers },
    clients: ifServing(view, 'slow'),
    values: { lost, sent },
    actions: [realServers === undefined ? check : elsewhere(check)],
  })
}

/**
 * Reports real servers that answer only small pings.
 * Connections open and health checks pass, but uploads and long requests hang.
 */
function judgeLargePackets(view: DirectorView): Finding[] {
  return groupAlike(view.facts.path?.cables ?? [], keyOfNetwork).flatMap(asked => {
    const { lost = [], siblings } = Object.groupBy(asked, ({ losesLarge }) =>
      losesLarge ? 'lost' : 'siblings',
    )
    const [first] = lost
    if (first === undefined) return []
    const { address, link, mtu } = first
    const names = listHosts(addressesOf(lost), 3)
    const facts = { about: { interfaces: [link] }, clients: ifServing(view, 'some fail'), values: { mtu } }
    if (mtu < 1500) {
      const text = say`${link} drops large packets: its MTU is ${mtu}, but that of ${names} is larger`
      return report('large-packets-lost', text, {
        ...facts,
        actions: [keepNetwork(runCommand(mtuReset(link)))],
      })
    }
    const test = inspect('Then test it', `ping -c 3 -s ${familyOf(address) === 6 ? 1452 : 1472} ${address}`)
    const ofServers = {
      about: { realServers: addressesOf(lost), interfaces: [link] },
      actions: [
        elsewhere(inspect(`Check the MTU of ${address} and its switch port, and its firewall`)),
        test,
      ],
    }
    if (siblings !== undefined) {
      const others = say`${listHosts(addressesOf(siblings), 2)} ${siblings.length > 1 ? 'answer' : 'answers'}`
      const text = say`large packets to or from ${names} get lost: ${others} pings of 1500 bytes, but ${names} only smaller ones`
      return report('large-packets-lost', text, { ...facts, ...ofServers })
    }
    // The path to a whole site may have a smaller MTU, to which a router limits the TCP segments.
    if (first.isRouted) return []
    // `losesMedium`: pings of 1280 bytes get lost too, and hardly any MTU is that small.
    const isPingFilter = lost.every(({ losesMedium }) => losesMedium)
    const reason = isPingFilter ? 'a filter probably drops large pings' : 'an MTU is probably too small'
    const text = say`pings of 1500 bytes to ${names} get lost, but small ones arrive: ${reason}`
    const actions = [inspect(`Check the MTU of the switch port of ${quoteWord(link)}`), test]
    return report('large-packets-lost', text, {
      ...facts,
      ...(lost.length > 1 ? { actions } : ofServers),
      ...(isPingFilter && { case: 'if all real servers seem to filter large pings', clients: 'nothing yet' }),
    })
  })
}

/**
 * Returns a key that groups real servers by network, because another site may have another firewall or MTU.
 * The size of a network behind a router is unknown, so /24 or /64 is assumed.
 */
function keyOfNetwork({ address, link, isRouted }: PingedServer): string {
  return isRouted ? `${link} ${networkOf(address, familyOf(address) === 6 ? 64 : 24)}` : link
}

/** Reports slow pings to real servers in a local network, where a ping normally needs about a millisecond. */
function judgeDelays(view: DirectorView): Finding | undefined {
  const asked = listPingedOnLink(view)
  const slow = asked.filter(({ delayMs }) => delayMs !== undefined)
  const [first] = slow
  if (first?.delayMs === undefined) return undefined
  const text = say`the network delays packets to ${listHosts(addressesOf(slow), 3)}: each ping needs ${first.delayMs} ms or more`
  return report('packets-delayed', text, {
    about: { realServers: listAffected(slow, asked) },
    clients: ifServing(view, 'slow'),
    values: { milliseconds: first.delayMs },
    actions: [
      elsewhere(inspect(`Run on ${first.address}`, 'lvs-checks status')),
      elsewhere(inspect('If it finds no cause, check the speed and the load of the switch ports')),
    ],
  })
}

function listPingedOnLink({ facts }: DirectorView): PingedServer[] {
  return facts.path?.cables?.filter(({ isRouted }) => !isRouted) ?? []
}

type Servers = readonly { readonly address: string }[]

/**
 * Returns the affected real servers, or undefined for all of them.
 * The check pings only a few: if all of these fail, the others fail too.
 */
function listAffected(failed: Servers, asked: Servers): string[] | undefined {
  return failed.length > 1 && failed.length === asked.length ? undefined : addressesOf(failed)
}
