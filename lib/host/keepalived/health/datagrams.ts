/** Repeats the health checks of keepalived that use UDP: DNS_CHECK and UDP_CHECK. */

import type { Deadline } from '@lvs/plugin'
import type { HealthCheckRequest } from '#keepalived-conf/model.ts'
import { matchesReply, usualUdpPayload } from '#keepalived-conf/udp-check.ts'
import type { Probes } from '#probes/probes.ts'
import type { UdpRequest } from '#requests/udp.ts'
import { failedWith, type HealthCheckResult, passed, wrongAnswer } from './verdict.ts'

type UdpTarget = Pick<UdpRequest, 'address' | 'port' | 'source'>

const dnsTypes = { A: 1, NS: 2, CNAME: 5, SOA: 6, MX: 15, TXT: 16, AAAA: 28, RRSIG: 46, DNSKEY: 48 } as const
const dnsErrors: Readonly<Record<number, string>> = {
  1: 'FORMERR',
  2: 'SERVFAIL',
  3: 'NXDOMAIN',
  4: 'NOTIMP',
  5: 'REFUSED',
}

/** Sends the query of a DNS_CHECK, like dns_make_query() of check_dns.c. Any response without an error code passes. */
export async function runDnsCheck(
  { type, name }: Extract<HealthCheckRequest, { kind: 'dns' }>,
  target: UdpTarget,
  probes: Pick<Probes, 'udp'>,
  deadline: Deadline,
): Promise<HealthCheckResult> {
  const id = Buffer.alloc(2)
  id.writeUInt16BE(Math.floor(deadline.elapsed() * 1000) & 0xffff)
  const labels = name.split('.').filter(label => label !== '')
  const payload = Buffer.concat([
    id,
    // Recursion desired, one question.
    Buffer.from([1, 0, 0, 1, 0, 0, 0, 0, 0, 0]),
    ...labels.flatMap(label => [Buffer.from([Buffer.byteLength(label)]), Buffer.from(label)]),
    Buffer.from([0, 0, dnsTypes[type as keyof typeof dnsTypes], 0, 1]),
  ])
  // A response has a header of 12 bytes, the id of the query, and the QR bit. The low 4 bits of its fourth byte are the RCODE.
  const isAnswer = (answer: Buffer) =>
    answer.length >= 12 && answer.subarray(0, 2).equals(id) && (answer[2] ?? 0) >= 128
  const answer = await probes.udp({ ...target, payload, isAnswer }, deadline)
  if (!answer.ok) return failedWith(answer)
  const error = (answer.value[3] ?? 0) & 15
  return error === 0
    ? passed
    : wrongAnswer(`the query for ${name} ${type} fails with ${dnsErrors[error] ?? error}`)
}

/** Sends the datagram of a UDP_CHECK, and compares the response like check_udp_reply() of check_udp.c. */
export async function runUdpCheck(
  { payload, reply }: Extract<HealthCheckRequest, { kind: 'udp' }>,
  target: UdpTarget,
  probes: Pick<Probes, 'udp'>,
  deadline: Deadline,
): Promise<HealthCheckResult> {
  const bytes = payload === undefined ? Buffer.from(usualUdpPayload) : Buffer.from(payload, 'hex')
  const answer = await probes.udp({ ...target, payload: bytes }, deadline)
  // Without require_reply (`reply`), only an ICMP error is a failure. With empty `bytes`, any reply passes.
  if (!answer.ok) return reply === undefined && answer.kind === 'timeout' ? passed : failedWith(answer)
  if (reply === undefined || reply.bytes === '') return passed
  const { length } = answer.value
  if (length < reply.min || length > reply.max) {
    return wrongAnswer(`the answer has ${length} bytes`, `${reply.min} to ${reply.max}`)
  }
  return matchesReply(answer.value, reply.bytes)
    ? passed
    : wrongAnswer('the answer differs from require_reply')
}
