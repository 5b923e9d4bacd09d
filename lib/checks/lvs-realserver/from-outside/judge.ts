import { parseAddress } from '@lvs/host/addresses'
import { group } from '@lvs/plugin'
import { joinPhrases, joinWords, plural } from '@lvs/plugin/text'
import { prefixLabels } from '#core/finding.ts'
import type { Finding } from '#findings.ts'
import { judgeTarget } from '#shared/ping/judge.ts'
import { judgeProbeOfOwnVip } from '#shared/ping/judge-own-host.ts'
import { judgeHttp } from '#shared/requests/http/judge.ts'
import { judgeTcp } from '#shared/requests/tcp/judge.ts'
import type { RemoteServerFacts } from '../facts.ts'
import type { RealServerOptions } from '../options.ts'
import { httpOptionsOf, pingOptionsOf, tcpOptionsOf } from './options.ts'

/**
 * Judges a real server from the monitoring host (-H): ping, TCP ports and a page.
 * `facts.own` is set if the address looks like a VIP of this host, so that the check may have probed itself.
 */
export function judgeRemote(facts: RemoteServerFacts, options: RealServerOptions): Finding {
  const { answer } = facts.ping ?? {}
  const answersPing = answer?.ok ? answer.value.received > 0 : undefined
  const ports: string = options.port.map(({ port }) => ` -p ${port}`).join('')
  const command: string = `check_lvs_realserver --vip ${facts.own?.address}${ports}`
  return { ...judgeProbeOfOwnVip(judgeHost(facts, options), facts.own, command), observed: { answersPing } }
}

function judgeHost(facts: RemoteServerFacts, options: RealServerOptions): Finding {
  const { hostname = '' } = options
  const address = parseAddress(hostname)?.text
  const about = { host: address ?? hostname, realServers: address === undefined ? undefined : [address] }
  const host = facts.ping && judgeTarget(facts.ping, pingOptionsOf(options), about)
  const ports = facts.ports.map(attempt => {
    const port = Number(attempt.endpoint.split(':').at(-1))
    return {
      port,
      finding: prefixLabels(judgeTcp(attempt, tcpOptionsOf(options), about).finding, `port${port}_`),
    }
  })
  const page =
    facts.page && prefixLabels(judgeHttp(facts.page, httpOptionsOf(options), about).finding, 'http_')
  const services = ports.map(({ finding }) => finding).concat(page ?? [])
  const isAlive = facts.ports
    .concat(facts.page ?? [])
    .some(({ trouble }) => trouble === undefined || trouble.kind === 'refused')
  // If the host is down or cannot be reached, its services are not separate problems.
  if ((host?.state === 'CRITICAL' || host?.rule === 'own-network') && services.length > 0 && !isAlive)
    return { ...host, children: [...host.children, ...services] }
  const all = [...(host === undefined ? [] : [host]), ...services]
  const [only] = all
  if (only !== undefined && all.length === 1) return only
  const open = ports.filter(({ finding }) => finding.state === 'OK').map(({ port }) => String(port))
  const words = [
    ...(host?.state === 'OK' ? [host.text] : []),
    ...(open.length === 0 ? [] : [`${plural(open.length, 'port', 'ports')} ${joinWords(open)} open`]),
    ...(page?.state === 'OK' ? [page.text] : []),
  ]
  return group(joinPhrases(words, ', ') || `${hostname} does not answer`, all)
}
