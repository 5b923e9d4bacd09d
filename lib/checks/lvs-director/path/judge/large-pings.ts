import { type Finding, state } from '../../../../core/finding.ts'
import { quoteWord } from '../../../../core/shell-word.ts'
import { joinWords } from '../../../../core/text.ts'
import type { DirectorView } from '../../director-view.ts'

/** Connections open and health checks pass, but uploads and long requests hang. */
export function judgeLargePackets({ facts }: DirectorView): Finding[] {
  return [...Map.groupBy(facts.path?.cables ?? [], ({ link }) => link)].flatMap(([link, asked]) => {
    const lost = asked.filter(({ losesLarge }) => losesLarge)
    const [first] = lost
    if (first === undefined) return []
    const report = (text: string, hint: string) =>
      state('WARNING', text, { rule: 'large-packets-lost', hint })
    const names = joinWords(
      lost.map(({ address }) => address),
      3,
    )
    if (first.mtu < 1500) {
      const text = `${link} drops large packets: its MTU is ${first.mtu}, but that of ${names} is larger`
      return report(text, `Run: ip link set ${quoteWord(link)} mtu 1500`)
    }
    const place =
      lost.length > 1 && lost.length === asked.length
        ? `the switch port of ${quoteWord(link)}`
        : `${first.address} and its switch port`
    const text = `pings of 1500 bytes to ${names} get lost, but small ones arrive: an MTU is probably too small`
    return report(text, `Check the MTU of ${place}. Then test it: ping -c 3 -s 1472 ${first.address}`)
  })
}

/** In one network, a ping needs about a millisecond. */
export function judgeDelays({ facts }: DirectorView): Finding[] {
  const slow = (facts.path?.cables ?? []).filter(({ delayMs }) => delayMs !== undefined)
  const [first] = slow
  if (first === undefined) return []
  const text = `the network delays packets to ${joinWords(
    slow.map(({ address }) => address),
    3,
  )}: each ping needs ${first.delayMs} ms or more`
  const hint = `Run on ${first.address}: lvs-checks status. If it finds no cause, check the speed and the load of the switch ports`
  return [state('WARNING', text, { rule: 'packets-delayed', hint })]
}
