import { fix } from '../../core/action.ts'
import { type Finding, makeReporter } from '../../core/finding.ts'
import { quoteWord } from '../../core/shell-word.ts'
import type { Shaper } from '../../probe/host/traffic-control.ts'
import { keepNetwork } from '../lasting.ts'
import type { SlowLink } from './facts.ts'
import { kernelRules } from './rules.ts'

const report = makeReporter(kernelRules)

export function judgeSlowLink(link: SlowLink): Finding[] {
  const { name } = link
  const about = { interfaces: [name] }
  if ('halfDuplex' in link) {
    const text = `${name} has negotiated half duplex at ${link.halfDuplex} Mbit/s: it loses packets under load`
    const negotiate = `ethtool -s ${quoteWord(name)} autoneg on`
    const actions = [keepNetwork(fix('Use autonegotiation on this host and on the switch port', negotiate))]
    const values = { duplex: 'half', megabits: link.halfDuplex }
    return [report('slow-link', text, { about, values, actions })]
  }
  const harm = describeHarm(link)
  if (harm === undefined) return []
  const { kind, loss, delay, rate, removal } = link
  const values = { qdisc: kind, lossShare: loss, delaySeconds: delay, bytesPerSecond: rate }
  const actions = [fix('If this test is over, remove it', removal)]
  return [report('slow-link', `${name} ${harm} (${kind})`, { about, values, actions })]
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
