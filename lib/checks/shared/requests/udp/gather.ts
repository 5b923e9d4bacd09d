import { formatEndpoint } from '@lvs/host/addresses'
import { type HealthCheckRequest, matchesReply, usualUdpPayload } from '@lvs/host/keepalived-conf'
import type { Probes } from '@lvs/host/probes'
import { type Deadline, parseRange } from '@lvs/plugin'
import { mayHoldSecret } from '@lvs/plugin/text'
import { factsWithoutRequests, probeService, type SendTestRequest } from '../gather.ts'
import { withoutTls } from '../options.ts'
import { findQuestion, readOptionalModel } from '../real-servers/gather.ts'
import { unescapeText } from '../tcp/gather.ts'
import { vipOf } from '../tcp/options.ts'
import type { UdpAttempt, UdpFacts } from './facts.ts'
import { expectsAnswer, type UdpGiven } from './options.ts'

type UdpCheck = Extract<HealthCheckRequest, { kind: 'udp' }>

const keptBytes: number = 200

/** Sends the datagram through the VIP, from one or many source ports, and to each real server. */
export async function gatherUdp(options: UdpGiven, probes: Probes, deadline: Deadline): Promise<UdpFacts> {
  const model = await readOptionalModel(options, probes, deadline)
  if (!model.ok) return factsWithoutRequests(model)
  const service = { ...vipOf(options), protocol: 'UDP', model: model.value } as const
  const givenDatagram: Buffer | undefined = composeDatagram(options)
  const found = givenDatagram === undefined ? await findQuestion('udp', options, service) : undefined
  if (found?.ok === false) return factsWithoutRequests(found)
  const configured: UdpCheck | undefined = found?.value
  const datagram: Buffer = givenDatagram ?? payloadOf(configured)
  // Without -s or --send-hex, the datagram is that of the UDP_CHECK. Its expectation only applies if no option sets one.
  const healthCheck = expectsAnswer(options) || options['no-reply-needed'] ? undefined : configured
  const isOneWay: boolean = options['no-reply-needed'] || (healthCheck !== undefined && !healthCheck.reply)
  // A payload may contain a password, and a server may repeat it.
  const isHidden: boolean =
    options.jail ||
    configured?.payload !== undefined ||
    options['extra-opts'].length > 0 ||
    mayHoldSecret(datagram.toString())
  const ask: SendTestRequest<UdpAttempt> = async (target, until) => {
    const endpoint: string = formatEndpoint(target.host, target.port)
    const outcome = await probes.udpExchange({ target, compose: () => datagram, isOneWay }, until)
    if (!outcome.ok) return { endpoint, trouble: outcome, connection: outcome.connection }
    const { answer, ...exchange } = outcome.value
    return {
      endpoint,
      ...exchange,
      received: isHidden ? undefined : answer.toString('hex', 0, keptBytes),
      bytes: answer.length,
      found: options.expect.map(text => answer.includes(text)),
      hasPattern: findPattern(answer, options['expect-hex'], healthCheck?.reply?.bytes),
    }
  }
  const facts = await probeService(withoutTls(options), service, probes, deadline, ask)
  return { ...facts, healthCheck: healthCheck && describeHealthCheck(healthCheck) }
}

function composeDatagram({ send, 'send-hex': hex, escape: hasEscapes }: UdpGiven): Buffer | undefined {
  if (hex !== undefined) return Buffer.from(hex, 'hex')
  const text: string | undefined = hasEscapes ? unescapeText(send) : send
  return text === undefined ? undefined : Buffer.from(text)
}

function payloadOf(check: UdpCheck | undefined): Buffer {
  return check?.payload ? Buffer.from(check.payload, 'hex') : Buffer.from(usualUdpPayload)
}

/** Returns what a UDP_CHECK expects. keepalived ignores the size limits if it has no bytes to compare. */
function describeHealthCheck({ reply }: UdpCheck): UdpFacts['healthCheck'] {
  return {
    needsReply: reply !== undefined,
    size: reply?.bytes ? parseRange(`${reply.min}:${reply.max}`) : undefined,
  }
}

/**
 * True if the response matches the pattern of --expect-hex (`anywhere`) or that of require_reply (`atStart`).
 * Returns undefined without a pattern.
 */
function findPattern(answer: Buffer, anywhere?: string, atStart?: string): boolean | undefined {
  if (atStart) return matchesReply(answer, atStart)
  if (anywhere === undefined) return undefined
  // Only whole bytes may come before it.
  return new RegExp(`^(?:..)*?${anywhere.replaceAll('x', '.')}`).test(answer.toString('hex'))
}
