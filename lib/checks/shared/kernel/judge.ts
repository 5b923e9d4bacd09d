/** Reports what loses or delays packets in the kernel: half duplex, traffic control, full connection tracking, bonds. */

import { describeAge } from '@lvs/host/data'
import { fix, inspect } from '@lvs/host/findings'
import { presentSeconds, type Shaper } from '@lvs/host/network'
import { count, quoteWord } from '@lvs/plugin/text'
import { largerConntrack } from '#advice/kernel.ts'
import { keepNetwork, setSysctls } from '#advice/persistent-fixes.ts'
import { makeReporter } from '#core/finding.ts'
import type { Finding } from '#findings.ts'
import type { KernelLosses, SlowLink } from './facts.ts'
import { kernelRules } from './rules.ts'

const report = makeReporter(kernelRules)

export function judgeSlowLink(link: SlowLink): Finding[] {
  const { name } = link
  const about = { interfaces: [name] }
  if ('halfDuplex' in link) {
    // An unknown speed is -1, which older kernels print without its sign.
    const speed: string = (link.halfDuplex | 0) > 0 ? ` at ${link.halfDuplex} Mbit/s` : ''
    const text = `${name} has negotiated half duplex${speed}: it loses packets under load`
    const negotiate = `ethtool -s ${quoteWord(name)} autoneg on`
    const actions = [keepNetwork(fix('Use autonegotiation on this host and on the switch port', negotiate))]
    const values = { duplex: 'half', megabits: link.halfDuplex }
    return [report('slow-link', text, { about, values, actions })]
  }
  const impact = describeImpact(link)
  if (impact === undefined) return []
  const { kind, loss, delay, rate, removal } = link
  const values = { qdisc: kind, lossShare: loss, delaySeconds: delay, bytesPerSecond: rate }
  const actions = [fix('If this is not intended, remove it', removal)]
  return [report('slow-link', `${name} ${impact} (${kind})`, { about, values, actions })]
}

/**
 * Reports drops of connection tracking and lost links of bonds.
 * `others` are the findings of the same run: drops are omitted if one of them says that the table is still full.
 */
export function judgeLosses(
  { conntrack, links }: KernelLosses = { links: [] },
  others: readonly Finding[],
): Finding[] {
  const isFull: boolean = others.some(({ rule, state }) => rule === 'conntrack-full' && state !== 'OK')
  return [...(conntrack === undefined || isFull ? [] : [reportDrops(conntrack)]), ...links.map(reportLink)]
}

/** The counter has risen `by` so many within `seconds`, last `ago` seconds ago. Only recent drops still affect clients. */
function reportDrops({ by, seconds, limit, ago, lasted }: NonNullable<KernelLosses['conntrack']>): Finding {
  const text: string = `connection tracking was full, and dropped ${count(by, 'connection')} within ${describeAge(seconds)}`
  return report('conntrack-drops', text, {
    clients: ago !== undefined && ago < presentSeconds ? 'some fail' : undefined,
    values: { dropped: by, seconds, limit, lasted },
    details: [`the table has room for ${limit} connections`],
    actions: [setSysctls([largerConntrack(limit)])],
  })
}

function reportLink({ name, bond, isDown, failures, rise }: KernelLosses['links'][number]): Finding {
  const text: string =
    isDown || rise === undefined
      ? `${bond} works without its link ${name}, which is down`
      : `${bond} lost its link ${name} ${rise.by === 1 ? 'once' : `${rise.by} times`} within ${describeAge(rise.seconds)}`
  return report('bond-link-lost', text, {
    case: failures === 0 ? 'if the link has never been up' : undefined,
    about: { interfaces: [name] },
    values: { bond, isDown, times: rise?.by, seconds: rise?.seconds },
    actions: [inspect('Check its cable and its switch port', `ip -s -d link show ${quoteWord(name)}`)],
  })
}

/** 10 Mbit/s in bytes per second. A lower rate limit is not meant for a service. */
const slowest = 1_250_000
/** The shortest delay that is reported, in seconds. Shorter ones may be meant for a service. */
const minDelay = 0.1

function describeImpact({ delay = 0, loss = 0, rate = slowest }: Shaper): string | undefined {
  if (loss > 0) return `drops ${Math.round(loss * 1000) / 10} % of its packets on purpose`
  if (delay >= minDelay) return `delays its packets by ${Math.round(delay * 1000)} ms on purpose`
  return rate < slowest
    ? `sends at most ${(rate * 8) / 1000} kbit/s, because somebody has set a limit`
    : undefined
}
