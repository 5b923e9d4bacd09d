import { type Finding, state } from '../../../../core/finding.ts'
import { joinWords } from '../../../../core/text.ts'
import type { DirectorView } from '../../director-view.ts'

/** Packets that get lost now and then: a bad cable, a bad port, or a link with too much traffic. */
export function judgeLosses({ facts }: DirectorView): Finding[] {
  const { losses = [], cables = [] } = facts.path ?? {}
  const sampled = cables.map(({ address, loss = { sent: 1, received: 1 } }) => ({ address, ...loss }))
  // If a host was asked twice, the worse result counts.
  const all = [...sampled, ...losses].filter(({ received }) => received > 0)
  const sorted = all.toSorted(
    (one, other) => Number(one.received < one.sent) - Number(other.received < other.sent),
  )
  const asked = [...new Map(sorted.map(each => [each.address, each])).values()]
  const lossy = asked.filter(({ sent, received }) => received < sent)
  if (lossy.length === 0) return []
  const [lost, sent] = [
    lossy.reduce((sum, each) => sum + each.sent - each.received, 0),
    lossy.reduce((sum, each) => sum + each.sent, 0),
  ]
  const names = joinWords(lossy.map(({ address }) => address))
  const isEverywhere = lossy.length > 1 && lossy.length === asked.length
  const subject = isEverywhere
    ? 'this host loses packets to all real servers'
    : `packets to ${names} get lost`
  const place = isEverywhere ? 'of this host' : `of ${lossy[0]?.address}`
  const hint = `Check the cable and the switch port ${place}: ip -s link; ethtool INTERFACE`
  return [state('WARNING', `${subject} (${lost} of ${sent} pings)`, { rule: 'packets-lost', hint })]
}
