/** Recognizes databases and mail servers by a protocol handshake, and chooses their entries for the site file. */

import { type Outcome, success } from '@lvs/host/probes'
import { type HandshakeProtocol, type HandshakeResult, productNames, type Target } from '@lvs/host/requests'
import { withinSeconds } from '@lvs/plugin'
import { quote } from '@lvs/plugin/text'
import type { Context } from '#agent/run-check.ts'
import type { FoundService } from './entry.ts'

/** The usual ports of each protocol. 5000 and 5001 are the ports in Patroni's example for HAProxy. */
const usualPorts: Readonly<Record<HandshakeProtocol, readonly number[]>> = {
  postgresql: [5432, 5433, 6432, 5000, 5001],
  mysql: [3306],
  redis: [6379, 6380, 26379],
  smtp: [25, 587],
}

/** The maximum number of handshakes, because a VIP may lead to the primary and its replicas in turn. */
const samples = 6

const aboutLogin: string =
  'Without a login, the check cannot see whether writes work. Add the option auth-file, a file with USER:PASSWORD.'

export interface HandshakeAttempt {
  readonly protocol: HandshakeProtocol
  readonly outcome: Outcome<HandshakeResult>
}

export function guessByPort(port: number): HandshakeProtocol | undefined {
  return (Object.keys(usualPorts) as HandshakeProtocol[]).find(each => usualPorts[each].includes(port))
}

/** Guesses the protocol from the greeting of a server. The code 220 alone does not prove SMTP: FTP greets with it too. */
export function guessByGreeting(greeting: string): HandshakeProtocol | undefined {
  if (greeting.slice(1, 5) === '\0\0\0\n') return 'mysql'
  return /^220[ -].*SMTP/.test(greeting) ? 'smtp' : undefined
}

/** Tries a handshake. While writable servers respond, it repeats that, to find out whether the VIP also leads to a replica. */
export async function tryProtocolHandshake(
  protocol: HandshakeProtocol,
  target: Target,
  { probes, deadline }: Context,
): Promise<HandshakeAttempt> {
  const seconds: number = protocol === 'mysql' || protocol === 'smtp' ? 8 : 5
  for (let count = 1; ; count++) {
    const reply = await probes.tcp({ target, exchange: { protocol } }, withinSeconds(seconds, deadline))
    if (!reply.ok) return { protocol, outcome: reply }
    const { standing = { kind: 'unclear' } } = reply.value
    if (standing.isReadOnly !== false || count === samples) return { protocol, outcome: success(standing) }
  }
}

/**
 * Chooses the check of a service from its handshake.
 * If the server refuses the handshake, the service only gets a TCP check: each run would leave an error in its log.
 */
export function chooseCheckByHandshake({ protocol, outcome }: HandshakeAttempt): Pick<
  FoundService,
  'note'
> & {
  readonly value: NonNullable<FoundService['value']>
} {
  const name: string = productNames[protocol]
  const keepTcpCheck = (note: string) => ({
    value: { check: 'tcp' } as const,
    note: `${note} write check: ${protocol}.`,
  })
  if (!outcome.ok) return keepTcpCheck(`It did not answer as ${name}: ${outcome.text}. If it is ${name},`)
  const { kind, words = '', isReadOnly } = outcome.value
  if (kind === 'rejects clients')
    return { value: { check: protocol }, note: `It rejects clients: ${quote(words)}.` }
  if (kind !== 'serves') {
    const path: string =
      protocol === 'postgresql'
        ? "Add 'host postgres lvs_checks ADDRESS/32 scram-sha-256' at the top of pg_hba.conf"
        : 'Let it accept this host'
    return keepTcpCheck(`It refuses the check: ${quote(words, 120)}. ${path}, then`)
  }
  if (isReadOnly === undefined && protocol !== 'smtp') return { value: { check: protocol }, note: aboutLogin }
  if (!isReadOnly) return { value: { check: protocol } }
  const note: string = 'It is a replica. Remove read-only if clients write here.'
  return { value: { check: protocol, options: { 'read-only': true } }, note }
}
