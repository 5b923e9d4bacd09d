/** Repeats a health check of keepalived from this host, to find out whether and why a real server fails it. */

import { type Deadline, withinSeconds } from '@lvs/plugin'
import type { Checker } from '#keepalived-conf/model.ts'
import type { Probes } from '#probes/probes.ts'
import { singlePing } from '#requests/ping/single-ping.ts'
import type { Target } from '#requests/target.ts'
import { failedWith, type HealthCheckResult, passed, unknown, wrongAnswer } from './verdict.ts'

type RepeatableChecker = Pick<Checker, 'type' | 'question' | 'source'> &
  Partial<Pick<Checker, 'address' | 'port'>>

type NeededProbes = Pick<Probes, 'tcp' | 'udp' | 'ping' | 'command'>

/**
 * Repeats a health check of keepalived once, on one connection, and as keepalived does it.
 * Of several pages it requests only the first. `seconds` is the timeout, and replaces connect_timeout.
 */
export async function repeatCheck(
  checker: RepeatableChecker,
  seconds: number,
  probes: NeededProbes,
  deadline: Deadline,
): Promise<HealthCheckResult> {
  const verdict = await runChecker(checker, seconds, probes, withinSeconds(seconds, deadline))
  // The address of bindto may be on the other director, as a VIP is.
  const isElsewhere =
    checker.source?.address !== undefined && 'code' in verdict && verdict.code === 'EADDRNOTAVAIL'
  return isElsewhere ? unknown('this host does not have the address of bindto') : verdict
}

async function runChecker(
  checker: RepeatableChecker,
  seconds: number,
  probes: NeededProbes,
  deadline: Deadline,
): Promise<HealthCheckResult> {
  // `question` is what the check sends and expects. TCP_CHECK and PING_CHECK have none.
  const { type, address, port, question, source } = checker
  if (question?.kind === 'script') {
    const { runScript } = await import('./script.ts')
    return runScript(question, probes, deadline)
  }
  if (address === undefined || port === undefined) return unknown(`${type} does not connect to a server`)
  if (source?.interface !== undefined || source?.port !== undefined || (source?.fwmark ?? 0) > 0) {
    return unknown('keepalived connects in a special way: bind_if, bind_port or fwmark')
  }
  const target: Target = { host: address, port, source: source?.address }
  switch (question?.kind) {
    case 'http': {
      const [page] = question.pages
      if (page === undefined) return unknown('the check has no page')
      const { runHttpCheck } = await import('./http.ts')
      const tls = type === 'SSL_GET' ? { serverName: page.tlsName ?? address, verify: false } : undefined
      return runHttpCheck(page, question.protocol, { ...target, tls }, probes, deadline)
    }
    case 'smtp':
      return runSmtpCheck(question.helo, target, probes, deadline)
    case 'dns':
    case 'udp': {
      const { runDnsCheck, runUdpCheck } = await import('./datagrams.ts')
      const server = { address, port, source: source?.address }
      return question.kind === 'dns'
        ? runDnsCheck(question, server, probes, deadline)
        : runUdpCheck(question, server, probes, deadline)
    }
    default:
      return type === 'PING_CHECK'
        ? ping(checker, seconds, probes, deadline)
        : connect(target, probes, deadline)
  }
}

async function connect(target: Target, probes: NeededProbes, deadline: Deadline): Promise<HealthCheckResult> {
  const reply = await probes.tcp({ target }, deadline)
  return reply.ok ? passed : failedWith(reply)
}

async function ping(
  checker: RepeatableChecker,
  seconds: number,
  probes: NeededProbes,
  deadline: Deadline,
): Promise<HealthCheckResult> {
  const { address = '', source } = checker
  const wait = Math.max(1, Math.floor(seconds))
  const request = { ...singlePing(address, wait), source: source?.address }
  const reply = await probes.ping(request, deadline)
  if (!reply.ok) return isPingUnavailable(reply.kind) ? unknown(reply.text) : failedWith(reply)
  return reply.value.received > 0
    ? passed
    : { result: 'failed', kind: 'timeout', cause: 'no-ping', text: 'no answer to ping' }
}

/** True if ping is not installed, or if this user may not run it. */
function isPingUnavailable(kind: string): boolean {
  return kind === 'missing' || kind === 'denied'
}

/** Runs the dialogue of an SMTP_CHECK. keepalived reads only the first line of each response. */
async function runSmtpCheck(
  helo: string,
  target: Target,
  probes: NeededProbes,
  deadline: Deadline,
): Promise<HealthCheckResult> {
  const reply = await probes.tcp({ target, turns: [`HELO ${helo}\r\n`, 'QUIT\r\n'] }, deadline)
  if (!reply.ok) return failedWith(reply)
  const [banner = '', welcome, goodbye] = reply.value.answers ?? []
  if (!banner.startsWith('220 ')) return wrongReply('the greeting is', banner, '220')
  if (welcome === undefined) return wrongAnswer('HELO is not answered')
  if (!welcome.startsWith('250 ')) return wrongReply('HELO is answered with', welcome, '250')
  return goodbye === undefined ? wrongAnswer('QUIT is not answered') : passed
}

/**
 * Builds the result for an unexpected SMTP reply.
 * keepalived also rejects the right status if no space follows it, as in a reply of several lines.
 */
function wrongReply(lead: string, reply: string, status: string): HealthCheckResult {
  const word = /^[\x21-\x7e]{1,20}/.exec(reply)?.[0] ?? 'not SMTP'
  return wrongAnswer(`${lead} ${word}`, word.startsWith(status) ? `${status} and a space` : status)
}
