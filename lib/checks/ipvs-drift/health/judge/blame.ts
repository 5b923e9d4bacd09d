/** Explains that a health check is probably wrong, if its real server serves a request like that of a client. */

import { joinWords, type Phrase, plural, say } from '@lvs/plugin/text'
import { type Action, fix } from '#core/action.ts'
import { listPhrases } from '#core/phrase.ts'
import type { Checker } from '#parsers/keepalived/model.ts'
import type { ServerPair } from '../../compare/compare.ts'
import type { CheckDifference, ClientFact, HealthFact } from '../../facts.ts'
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
  const blame = reportsFaultOnHealthPage(health)
    ? `: the health check ${difference}`
    : `, so suspect the health check: it ${difference}`
  if (isConnectionOnly) return ['accepts', 'accept', `connections on port ${port}${blame}`]
  const page = differences.includes('path') ? 'a request for /' : "a client's request"
  return ['answers', 'answer', `${page}${differences.includes('port') ? ` on port ${port}` : ''}${blame}`]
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

/** True if the health page returns a 5xx while `/` works. The server may then report a fault that other pages do not show. */
function reportsFaultOnHealthPage({ verdict, client }: HealthFact): boolean {
  return (
    verdict.result === 'failed' &&
    (verdict.status ?? 0) >= 500 &&
    client?.differences.includes('path') === true
  )
}

/**
 * Advises the one change with which the health check has passed.
 * A notification may show only this line, so it includes the evidence.
 */
export function adviseCorrection(health: HealthFact, place: string): Action | undefined {
  const { check, verdict, client } = health
  const [difference, ...others] = client?.differences ?? []
  if (
    verdict.result !== 'failed' ||
    difference === undefined ||
    others.length > 0 ||
    reportsFaultOnHealthPage(health)
  )
    return undefined
  const { text, host, status = 0 } = verdict
  const answer: string = status === 0 ? 'the health check fails' : text
  const texts: Partial<Record<CheckDifference, string>> = {
    path:
      status === 0
        ? undefined
        : `Correct path or virtualhost at ${place}, or restore the page: ${answer}, but / works`,
    'Host name': `Correct or remove virtualhost at ${place}: ${answer} with it, but works without it`,
    'HTTP version': `Add http_protocol 1.1 at ${place}: ${answer} to HTTP/1.0, but works with HTTP/1.1`,
    SNI: `Write enable_sni and virtualhost ${host} in SSL_GET at ${place}: it fails without SNI, but works with it`,
    TLS: `Use ${check === 'SSL_GET' ? 'HTTP_GET' : 'SSL_GET'} at ${place}: ${answer} with ${check}`,
    status:
      status < 300
        ? `Add status_code ${status} at ${place}`
        : `Ask for the target of the redirect at ${place}, or add status_code ${status}`,
  }
  return texts[difference] === undefined ? undefined : fix(texts[difference])
}
