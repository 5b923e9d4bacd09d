import { type Finding, state } from '../../core/finding.ts'
import { quoteWord } from '../../core/shell-word.ts'
import type { Shaper } from '../../probe/host/traffic-control.ts'
import type { SlowLink } from './gather.ts'

export function judgeSlowLink(link: SlowLink): Finding[] {
  const report = (text: string, hint: string) => [
    state('WARNING', `${link.name} ${text}`, { rule: 'slow-link', hint }),
  ]
  if ('halfDuplex' in link) {
    return report(
      `has negotiated half duplex at ${link.halfDuplex} Mbit/s: it loses packets under load`,
      `Use autonegotiation on this host and on the switch port: ethtool -s ${quoteWord(link.name)} autoneg on`,
    )
  }
  const harm = describeHarm(link)
  return harm === undefined
    ? []
    : report(`${harm} (${link.kind})`, `If this test is over, remove it: ${link.removal}`)
}

/** A limit below this, in bytes per second, is not meant for a service: 10 Mbit/s. */
const slowest = 1_250_000
/** Seconds. Shorter ones may be meant for a service. */
const shortestDelay = 0.1

function describeHarm({ delay = 0, loss = 0, rate = slowest }: Shaper): string | undefined {
  if (loss > 0) return `drops ${Math.round(loss * 1000) / 10} % of its packets on purpose`
  if (delay >= shortestDelay) return `delays its packets by ${Math.round(delay * 1000)} ms on purpose`
  return rate < slowest
    ? `sends at most ${(rate * 8) / 1000} kbit/s, because somebody has set a limit`
    : undefined
}
