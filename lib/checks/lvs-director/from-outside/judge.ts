import { parseAddress } from '@lvs/host/addresses'
import { elsewhere, fix, hostAt, inspect, type ProblemSubjects } from '@lvs/host/findings'
import { type Failure, valueIfOk } from '@lvs/host/probes'
import { group, type Metric, state } from '@lvs/plugin'
import { formatNumber, type Phrase, quoteWord, say } from '@lvs/plugin/text'
import type { Finding } from '#findings.ts'
import { findOwnHostFault, judgeProbeOfOwnVip } from '#shared/ping/judge-own-host.ts'
import { isPeersFault } from '#shared/requests/facts.ts'
import type { DirectorOptions } from '../options.ts'
import type { RemoteDirectorFacts } from './facts.ts'
import { report } from './rules.ts'

/** Judges a host check. Any response shows that the host is up, even a refused connection. */
export function judgeRemote(
  facts: RemoteDirectorFacts,
  { hostname = 'the director' }: DirectorOptions,
): Finding {
  const finding: Finding = judgeProbeOfOwnVip(judgeHost(facts, hostname), facts.own, 'check_lvs_director')
  const answersPing = facts.ping.ok ? facts.ping.value.received > 0 : undefined
  const isUnresolved: boolean = [facts.ping, facts.connection].every(
    each => each === undefined || (!each.ok && each.kind === 'unresolved'),
  )
  return {
    ...finding,
    metrics: metricsOf(facts),
    observed: { ...finding.observed, answersPing, isUnresolved },
  }
}

function judgeHost(facts: RemoteDirectorFacts, host: string): Finding {
  const { ping, connection, port, firstHop } = facts
  const rta = ping.ok && ping.value.rta !== undefined ? ` (${formatNumber(ping.value.rta)} ms)` : ''
  // With --ping-first, there is no connection if ping was answered.
  if (connection === undefined) return state('OK', `${host} answers ping${rta}`)
  const about = { host: parseAddress(host)?.text ?? host }
  const name = hostAt(about.host, host)
  const answersPing = ping.ok && ping.value.received > 0
  const refuses = !connection.ok && connection.kind === 'refused'
  // Probes that failed on this host, for example without a permission or an address. They say nothing about the director.
  const localFailures = [ping, connection].flatMap(each => {
    if (each.ok || isPeersFault(each.kind)) return []
    const facts = { about, values: { reason: each.kind }, actions: each.hint }
    return report('cannot-ask', say`cannot check ${name}: ${each.text}`, facts)
  })
  if (!answersPing && !connection.ok && !refuses) {
    if (localFailures[0] !== undefined) return localFailures[0]
    const blame =
      !ping.ok && ping.kind === 'unreachable'
        ? { text: say`${name} could not be pinged: ${ping.text}`, hint: ping.hint }
        : findOwnHostFault(firstHop)
    if (blame !== undefined)
      return report('cannot-ask', blame.text, { variant: 'own-network', about, actions: blame.hint })
    const silence = { about, values: { port, reason: connection.kind } }
    if (firstHop?.answersArp === true) {
      const text = say`${name} answers ARP, but neither ping nor port ${port} (${connection.text})`
      const actions = [
        elsewhere(
          inspect('On its console, find what drops packets from here', 'check_lvs_director --firewall'),
        ),
      ]
      return report('host-silent', text, { ...silence, actions })
    }
    const text = say`${name} is down or cut off: it answers neither ping nor port ${port} (${connection.text})`
    const ask = `ping ${quoteWord(host)}; arping ${quoteWord(host)}`
    const actions = [
      inspect('From a host of its network, run', ask),
      inspect('Check its console and its power'),
    ].map(elsewhere)
    return report('host-down', text, { ...silence, actions, observed: { isUp: false } })
  }
  const problems = [
    ...(answersPing || (!ping.ok && !isPeersFault(ping.kind))
      ? []
      : [reportSilence(name, about, facts, refuses)]),
    ...(connection.ok || !isPeersFault(connection.kind) ? [] : [reportPort(name, about, port, connection)]),
    ...localFailures,
  ]
  const [first, ...others] = problems
  if (first === undefined) return state('OK', `${host} answers ping${rta}, port ${port} is open`)
  return others.length === 0 ? first : group(`${host} is up`, problems)
}

const checkFilter = elsewhere(inspect('On the director, check the firewall', 'nft list ruleset'))

function reportSilence(
  name: Phrase,
  about: ProblemSubjects,
  { ping, port }: RemoteDirectorFacts,
  refuses: boolean,
): Finding {
  const answer = refuses ? `refuses connections to port ${port}, so it is up` : `port ${port} is open`
  const text = say`${name} does not answer ping${ping.ok ? '' : ` (${ping.text})`}, but ${answer}`
  const actions = [checkFilter, inspect('Check the kernel', 'sysctl net.ipv4.icmp_echo_ignore_all')]
  return report('no-ping-reply', text, { about, values: { port }, actions })
}

function reportPort(name: Phrase, about: ProblemSubjects, port: number, { kind, text }: Failure): Finding {
  const checkListeners = elsewhere(inspect('On the director, check what listens', `ss -ltn sport = :${port}`))
  return report('port-closed', say`${name} is up, but port ${port} is not open: ${text}`, {
    about,
    values: { port, reason: kind },
    actions: [
      kind === 'refused' ? checkListeners : checkFilter,
      elsewhere(fix('For another port, use -p PORT')),
    ],
  })
}

function metricsOf({ ping, connection }: RemoteDirectorFacts): Metric[] {
  const reply = valueIfOk(ping)
  const loss =
    reply?.sent === undefined || reply.sent === 0 ? undefined : 100 - (reply.received / reply.sent) * 100
  return [
    { label: 'rta', value: reply?.rta, unit: 'ms', min: 0 },
    { label: 'pl', value: loss, unit: '%', min: 0, max: 100 },
    { label: 'connect', value: connection?.ok ? connection.value.connectMs : undefined, unit: 'ms', min: 0 },
  ]
}
