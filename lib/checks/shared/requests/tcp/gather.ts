import { formatEndpoint } from '@lvs/host/addresses'
import type { Probes } from '@lvs/host/probes'
import type { Target, TcpRequest } from '@lvs/host/requests'
import type { Deadline } from '@lvs/plugin'
import { mayHoldSecret } from '@lvs/plugin/text'
import { noteHiddenParts } from '../database/gather.ts'
import type { ServiceFacts, TcpAttempt } from '../facts.ts'
import { factsWithoutRequests, probeService } from '../gather.ts'
import { hasTlsOnlyForHandshakes, usesTls } from '../http/request.ts'
import { proxyVersionOf } from '../options.ts'
import { buildTlsRequest, readTlsFiles } from '../tls/gather.ts'
import { type TcpGiven, vipOf } from './options.ts'

/** Sends the TCP test request through the VIP, once or many times, and to each real server. */
export async function gatherTcp(
  options: TcpGiven,
  probes: Probes,
  deadline: Deadline,
): Promise<ServiceFacts<TcpAttempt>> {
  const files = await readTlsFiles(options, probes)
  if (!files.ok) return factsWithoutRequests(files)
  const vip = vipOf(options)
  const { sni = vip.host, expect, all, delay } = options
  const tlsRequest = buildTlsRequest(options, sni, files.value)
  const tls = usesTls(options) ? tlsRequest : undefined
  const send = options.escape ? unescapeText(options.send) : options.send
  const quit = options.escape ? unescapeText(options.quit) : options.quit?.replace(/(?<!\n)$/, '\r\n')
  const conversation = { send, expect, all, quit, maxBytes: options.maxbytes, delay }
  // The server may repeat a secret text of the request. Any text from the file of --extra-opts counts as secret.
  const isSecret: boolean = options['extra-opts'].length > 0 || mayHoldSecret(`${send ?? ''}\n${quit ?? ''}`)
  const hide = isSecret && (await import('@lvs/host/secrets')).hideWords([send, quit])
  const makeSender = (words: Partial<TcpRequest>) => async (target: Target, until: Deadline) => {
    const request = { target: { ...target, tls, proxyProtocol: proxyVersionOf(options) }, ...words }
    const attempt = await attemptTcp(request, probes, until)
    return hide && attempt.received ? { ...attempt, received: hide(attempt.received) } : attempt
  }
  // The settings for the connections of --certificate-server and --certificate-name, which only read a certificate.
  const handshake =
    tls || hasTlsOnlyForHandshakes(options)
      ? { tls: tlsRequest, proxyProtocol: proxyVersionOf(options) }
      : undefined
  if (options.protocol === undefined)
    return probeService(options, vip, probes, deadline, makeSender(conversation), makeSender({}), handshake)
  const { hidePassword, readHandshakeRequest } = await import('../handshake/gather.ts')
  const exchange = await readHandshakeRequest(options.protocol, options, probes)
  if (!exchange.ok) return factsWithoutRequests(exchange)
  const ask = makeSender({ exchange: { ...exchange.value, asksCondition: true } })
  const logIn = async (target: Target, until: Deadline) =>
    hidePassword(await ask(target, until), exchange.value)
  const { protocol, user, database } = options
  const withoutLogin = handshake && { ...handshake, exchange: { protocol, user, database } }
  const facts = await probeService(options, vip, probes, deadline, logIn, logIn, withoutLogin)
  noteHiddenParts(options.protocol, facts, probes)
  return facts
}

/** Sends one TCP test request. A request that has only a target just connects. */
export async function attemptTcp(
  request: TcpRequest,
  probes: Probes,
  deadline: Deadline,
): Promise<TcpAttempt> {
  const endpoint = formatEndpoint(request.target.host, request.target.port)
  const outcome = await probes.tcp(request, deadline)
  if (!outcome.ok) return { endpoint, trouble: outcome, connection: outcome.connection }
  return { endpoint, ...outcome.value, received: outcome.value.received.slice(0, 1_000) }
}

const escapes: Readonly<Record<string, string>> = { n: '\n', r: '\r', t: '\t', '\\': '\\' }

/** Replaces `\n`, `\r`, `\t` and `\\`, as check_tcp -E does. Any other escaped letter stands for itself. */
export function unescapeText(words: string | undefined): string | undefined {
  return words?.replace(/\\(.)/gs, (_, letter: string) => escapes[letter] ?? letter)
}
