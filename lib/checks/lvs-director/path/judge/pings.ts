import { elsewhere, look, runCommand } from '../../../../core/action.ts'
import type { Finding } from '../../../../core/finding.ts'
import { say, thisHost } from '../../../../core/phrase.ts'
import { quoteWord } from '../../../../core/shell-word.ts'
import { mtuReset } from '../../../kernel/commands.ts'
import { keepNetwork } from '../../../lasting.ts'
import { type DirectorView, ifServing } from '../../director-view.ts'
import { addressesOf, listHosts } from '../../words.ts'
import { report } from '../rules.ts'

export function judgePings(view: DirectorView): Finding[] {
  return [judgeLosses, judgeLargePackets, judgeDelays].flatMap(judge => judge(view) ?? [])
}

/** Packets that get lost now and then: a bad cable, a bad port, or a link with too much traffic. */
function judgeLosses(view: DirectorView): Finding | undefined {
  const { losses = [], cables = [] } = view.facts.path ?? {}
  const sampled = cables.map(({ address, loss = { sent: 1, received: 1 } }) => ({ address, ...loss }))
  // If a host was asked twice, the worse result counts.
  const all = [...sampled, ...losses].filter(({ received }) => received > 0)
  const sorted = all.toSorted(
    (one, other) => Number(one.received < one.sent) - Number(other.received < other.sent),
  )
  const asked = [...new Map(sorted.map(each => [each.address, each])).values()]
  const lossy = asked.filter(({ sent, received }) => received < sent)
  if (lossy.length === 0) return undefined
  const lost = lossy.reduce((sum, each) => sum + each.sent - each.received, 0)
  const sent = lossy.reduce((sum, each) => sum + each.sent, 0)
  const realServers = listAffected(lossy, asked)
  const subject =
    realServers === undefined
      ? say`${thisHost} loses packets to all real servers`
      : say`packets to ${listHosts(addressesOf(lossy))} get lost`
  const owner = realServers?.[0] ?? 'this host'
  const check = look(`Check the cable and the switch port of ${owner}`, 'ip -s -s link')
  return report('packets-lost', say`${subject} (${lost} of ${sent} pings)`, {
    about: { realServers },
    clients: ifServing(view, 'slow'),
    values: { lost, sent },
    actions: [realServers === undefined ? check : elsewhere(check)],
  })
}

/** Connections open and health checks pass, but uploads and long requests hang. */
function judgeLargePackets(view: DirectorView): Finding[] {
  return [...Map.groupBy(view.facts.path?.cables ?? [], ({ link }) => link)].flatMap(([link, asked]) => {
    const lost = asked.filter(({ losesLarge }) => losesLarge)
    const [first] = lost
    if (first === undefined) return []
    const realServers = listAffected(lost, asked)
    const facts = {
      about: { realServers, interfaces: [link] },
      clients: ifServing(view, 'some fail'),
      values: { mtu: first.mtu },
    }
    if (first.mtu < 1500) {
      const text = say`${link} drops large packets: its MTU is ${first.mtu}, but that of ${listHosts(addressesOf(lost), 3)} is larger`
      const actions = [keepNetwork(runCommand(mtuReset(link)))]
      return report('large-packets-lost', text, { ...facts, about: { interfaces: [link] }, actions })
    }
    const text = say`pings of 1500 bytes to ${listHosts(addressesOf(lost), 3)} get lost, but small ones arrive: an MTU is probably too small`
    const actions = [
      realServers === undefined
        ? look(`Check the MTU of the switch port of ${quoteWord(link)}`)
        : elsewhere(look(`Check the MTU of ${first.address} and its switch port`)),
      look('Then test it', `ping -c 3 -s 1472 ${first.address}`),
    ]
    return report('large-packets-lost', text, { ...facts, actions })
  })
}

/** In one network, a ping needs about a millisecond. */
function judgeDelays(view: DirectorView): Finding | undefined {
  const asked = view.facts.path?.cables ?? []
  const slow = asked.filter(({ delayMs }) => delayMs !== undefined)
  const [first] = slow
  if (first?.delayMs === undefined) return undefined
  const text = say`the network delays packets to ${listHosts(addressesOf(slow), 3)}: each ping needs ${first.delayMs} ms or more`
  return report('packets-delayed', text, {
    about: { realServers: listAffected(slow, asked) },
    clients: ifServing(view, 'slow'),
    values: { milliseconds: first.delayMs },
    actions: [
      elsewhere(look(`Run on ${first.address}`, 'lvs-checks status')),
      elsewhere(look('If it finds no cause, check the speed and the load of the switch ports')),
    ],
  })
}

type Servers = readonly { readonly address: string }[]

/** The check pings only a few real servers. If all of them fail, the others fail too: then the list is undefined. */
function listAffected(failed: Servers, asked: Servers): string[] | undefined {
  return failed.length > 1 && failed.length === asked.length ? undefined : addressesOf(failed)
}
