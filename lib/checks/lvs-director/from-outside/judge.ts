import { type Finding, group, reportUnknown, state } from '../../../core/finding.ts'
import type { Metric } from '../../../core/metric.ts'
import { formatNumber } from '../../../core/range.ts'
import { quoteWord } from '../../../core/shell-word.ts'
import { type Failure, isPeersFault } from '../../../probe/outcome.ts'
import { blameOwnHost } from '../../vip-ping/judge/first-hop.ts'
import type { RemoteFacts } from '../facts.ts'
import type { DirectorOptions } from '../options.ts'

/** The verdict of a host check: any answer shows that the host is up, even a refused connection. */
export function judgeRemote(
  facts: RemoteFacts,
  { hostname: host = 'the director' }: DirectorOptions,
): Finding {
  const { ping, connection, port, firstHop } = facts
  const metrics = metricsOf(facts)
  const answersPing = ping.ok && ping.value.received > 0
  const refuses = !connection.ok && connection.kind === 'refused'
  const notAsked = [ping, connection].flatMap(each => (each.ok || isPeersFault(each.kind) ? [] : [each]))
  if (!answersPing && !connection.ok && !refuses) {
    const [reason] = notAsked
    if (reason !== undefined)
      return { ...reportUnknown('cannot-ask', reason, `cannot check ${host}`), metrics }
    const blame =
      !ping.ok && ping.kind === 'unreachable'
        ? { text: `${host} could not be pinged: ${ping.text}`, hint: ping.hint }
        : blameOwnHost(firstHop)
    if (blame !== undefined)
      return state('UNKNOWN', blame.text, {
        rule: 'cannot-ask',
        variant: 'own-network',
        hint: blame.hint,
        metrics,
      })
    if (firstHop?.answersArp === true) {
      const text = `${host} answers ARP, but neither ping nor port ${port} (${connection.text})`
      const hint = 'On its console, find what drops packets from here: check_lvs_director --firewall'
      return state('CRITICAL', text, { rule: 'host-silent', hint, metrics })
    }
    const text = `${host} is down or cut off: it answers neither ping nor port ${port} (${connection.text})`
    const hint = `From a host of its network, run: ping ${quoteWord(host)}; arping ${quoteWord(host)}. Check its console and its power`
    return state('CRITICAL', text, { rule: 'host-down', hint, metrics })
  }
  const problems = [
    ...(answersPing || (!ping.ok && !isPeersFault(ping.kind))
      ? []
      : [reportSilence(host, port, refuses, ping)]),
    ...(connection.ok || !isPeersFault(connection.kind) ? [] : [reportPort(host, port, connection)]),
    ...notAsked.map(each => reportUnknown('cannot-ask', each, `cannot check ${host}`)),
  ]
  const rta = ping.ok && ping.value.rta !== undefined ? ` (${formatNumber(ping.value.rta)} ms)` : ''
  const [first, ...others] = problems
  if (first === undefined) return state('OK', `${host} answers ping${rta}, port ${port} is open`, { metrics })
  return others.length === 0 ? { ...first, metrics } : group(`${host} is up`, problems, { metrics })
}

function reportSilence(host: string, port: number, refuses: boolean, ping: RemoteFacts['ping']): Finding {
  const answer = refuses ? `refuses connections to port ${port}, so it is up` : `port ${port} is open`
  return state('WARNING', `${host} does not answer ping${ping.ok ? '' : ` (${ping.text})`}, but ${answer}`, {
    rule: 'no-ping-reply',
    hint: 'On the director, check the packet filter: nft list ruleset. Check the kernel: sysctl net.ipv4.icmp_echo_ignore_all',
  })
}

function reportPort(host: string, port: number, { kind, text }: Failure): Finding {
  const hint =
    kind === 'refused'
      ? `On the director, check what listens: ss -ltn sport = :${port}`
      : 'On the director, check the packet filter: nft list ruleset'
  return state('WARNING', `${host} is up, but port ${port} is not open: ${text}`, {
    rule: 'port-closed',
    hint: `${hint}. For another port, use -p PORT`,
  })
}

function metricsOf({ ping, connection }: RemoteFacts): Metric[] {
  const reply = ping.ok ? ping.value : undefined
  const loss =
    reply?.sent === undefined || reply.sent === 0 ? undefined : 100 - (reply.received / reply.sent) * 100
  return [
    { label: 'rta', value: reply?.rta, unit: 'ms', min: 0 },
    { label: 'pl', value: loss, unit: '%', min: 0, max: 100 },
    { label: 'connect', value: connection.ok ? connection.value.connectMs : undefined, unit: 'ms', min: 0 },
  ]
}
