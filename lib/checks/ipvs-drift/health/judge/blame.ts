/** Explains how a failed health check differs from a request that its real server serves. */

import { type Action, fix } from '@lvs/host/findings'
import type { Checker } from '@lvs/host/keepalived-conf'
import { joinWords, type Phrase, plural, say } from '@lvs/plugin/text'
import { listPhrases } from '#core/phrase.ts'
import type { ServerPair } from '#shared/drift/compare.ts'
import type { CheckDifference, ClientFact, HealthFact } from '#shared/drift/facts.ts'
import { nameServers } from '../../names.ts'

/**
 * Returns a second sentence for real servers that fail their health check, but serve a request like that of a client.
 * It names how the two differ. Empty if no such request has succeeded.
 */
export function blameCheck(pairs: readonly ServerPair[]): Phrase {
  const describe = ({ health, expected }: ServerPair) =>
    health?.client && describeClient(health, health.client, expected.real.checkers)
  const first = pairs.map(describe).find(each => each !== undefined)
  if (first === undefined) return ''
  const names = nameServers(
    pairs.filter(pair => describe(pair)?.join() === first.join()),
    true,
  )
  const isAll = names.length === nameServers(pairs, true).length
  const subject = isAll ? plural(names.length, 'the server', 'the servers') : listPhrases(names, 2)
  const [one, several, rest] = first
  return say`. But ${subject} ${plural(names.length, one, several)} ${rest}`
}

function describeClient(
  health: HealthFact,
  { differences, port, isConnectionOnly }: ClientFact,
  checkers: readonly Checker[],
): readonly [one: string, several: string, rest: string] {
  const checker = checkers.find(({ type }) => type === health.check)
  const difference = joinWords(differences.map(difference => describeDifference(difference, health, checker)))
  const contrast = `: the health check ${difference}`
  if (isConnectionOnly) return ['accepts', 'accept', `connections on port ${port}${contrast}`]
  const page = differences.includes('path') ? 'a request for /' : "a client's request"
  return ['answers', 'answer', `${page}${differences.includes('port') ? ` on port ${port}` : ''}${contrast}`]
}

function describeDifference(
  difference: CheckDifference,
  { check, verdict, port, elsewhere }: HealthFact,
  checker: Checker | undefined,
): string {
  const { status, host = '' } = verdict.result === 'failed' ? verdict : {}
  const texts: Readonly<Record<CheckDifference, string>> = {
    address: `asks ${elsewhere ?? 'another host'}`,
    port: port === undefined ? 'uses another port' : `uses port ${port}`,
    ping: 'uses ping',
    'source address': `comes from ${checker?.source?.address ?? 'another address'} (bindto)`,
    TLS: check === 'SSL_GET' ? 'uses TLS on a port without TLS' : 'uses no TLS on a port with TLS',
    SNI: 'sends no server name in TLS (SNI)',
    // People also put headers into virtualhost.
    'Host name': `sends ${/^[\w.:[\]-]+$/.test(host) ? `the Host name ${host}` : 'another Host name'}`,
    'HTTP version': 'uses HTTP/1.0',
    path: 'asks for another path',
    status: `does not accept status ${status}`,
    digest: 'expects another digest',
    timeout: `waits only ${checker?.timeout ?? 5} s (connect_timeout)`,
  }
  return texts[difference]
}

/**
 * Advises on a health check that fails. A request that works shows how the two differ, but not whether the server or
 * keepalived.conf has changed.
 */
export function adviseCorrection(
  { check, port, verdict, client }: HealthFact,
  address: string,
  place: string,
): Action {
  const [difference, ...others] = client?.differences ?? []
  const { host, status } = verdict.result === 'failed' ? verdict : {}
  const edits: Partial<Record<CheckDifference, string>> = {
    'HTTP version': 'add http_protocol 1.1',
    SNI: `write enable_sni and virtualhost ${host}`,
    status: `add status_code ${status}`,
  }
  const edit: string =
    (others.length === 0 && difference && edits[difference]) ||
    `correct the ${check}${port === undefined ? '' : ` on port ${port}`}`
  return fix(`If this health check has worked before, repair ${address}. Otherwise ${edit} at ${place}`)
}
