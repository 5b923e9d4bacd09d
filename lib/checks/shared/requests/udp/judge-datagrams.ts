/** Evaluates what --udp and --dns have in common: the source of a response, its time, and lost datagrams. */

import { formatEndpoint, parseEndpoint } from '@lvs/host/addresses'
import { type Action, elsewhere, fix, hostAt, inspect } from '@lvs/host/findings'
import { statementsOf } from '@lvs/plugin'
import { joinWords, type Phrase, plural, quoteWord, say } from '@lvs/plugin/text'
import { listPhrases } from '#core/phrase.ts'
import type { Finding } from '#findings.ts'
import {
  type AttemptVerdict,
  formatSeconds,
  hasFailed,
  hostOf,
  judgeAnswer,
  judgeTime,
  type ProbedServer,
  type ResponseProblem,
  toSeconds,
} from '../connection/judge.ts'
import type { ServiceOptions } from '../options.ts'
import { report } from '../rules.ts'
import type { TestedService } from '../vip/judge/connections.ts'
import type { DatagramAttempt } from './facts.ts'

/** Evaluates a response: its source, its content and its time. `answers` describes it, such as `answers 'pong'`. */
export function judgeReply(
  server: ProbedServer,
  { endpoint, connection, answeredFrom, lost, totalMs, lostMs }: DatagramAttempt,
  options: ServiceOptions,
  answers: string,
  content: ResponseProblem | undefined,
): AttemptVerdict {
  const seconds: number | undefined = toSeconds(totalMs)
  const repeated: string = lost ? `, after ${lost} lost ${plural(lost, 'datagram', 'datagrams')}` : ''
  const text: Phrase = say`${server.name} ${answers} in ${formatSeconds(seconds)}${repeated}`
  const slow: Finding = judgeTime(server, text, { totalMs, lostMs }, options, { lost: lost || undefined })
  const asked: string = connection ? formatEndpoint(connection.address, connection.port) : endpoint
  const source = answeredFrom === undefined ? undefined : reportSource(server, asked, answeredFrom)
  const judged: Finding[] = [source, content?.finding, slow].filter(finding => finding !== undefined)
  const reasons = {
    'wrong-source': `answer from ${answeredFrom}`,
    [content?.finding.rule ?? '']: content?.reason,
    slow: 'too slow',
  }
  const well: Finding = { ...slow, details: content?.finding.details ?? [] }
  return { ...judgeAnswer(well, judged, reasons), seconds, lost, answeredFrom }
}

function reportSource({ name, report }: ProbedServer, asked: string, answeredFrom: string): Finding {
  const text: Phrase = say`${name}: the answer comes from ${nameSources([answeredFrom])}, so clients ignore it`
  const finding: Finding = report('wrong-source', text, { values: { answeredFrom } })
  // `host` is set if the request went directly to a real server.
  if (finding.about?.host !== undefined)
    return {
      ...finding,
      actions: [elsewhere(fix(`Let the service listen on ${asked}, and answer from there`))],
    }
  return {
    ...finding,
    about: { ...finding.about, realServers: findSenders(asked, [answeredFrom]) },
    actions: adviseOnSource(asked, [answeredFrom]),
  }
}

function nameSources(sources: readonly string[]): Phrase {
  return listPhrases(sources.map(source => hostAt(hostOf(source), source)))
}

/** The addresses of the real servers; undefined if only the port differs. */
function findSenders(asked: string, sources: readonly string[]): string[] | undefined {
  const others: string[] = [...new Set(sources.map(hostOf))].filter(each => each !== hostOf(asked))
  return others.length === 0 ? undefined : others
}

function adviseOnSource(asked: string, sources: readonly string[]): Action[] {
  const { host, port } = parseEndpoint(asked) ?? { host: asked }
  const senders: string[] | undefined = findSenders(asked, sources)
  if (senders === undefined)
    return [
      elsewhere(fix(`Let the service answer from port ${port}`)),
      elsewhere(fix('If its protocol uses a new port, as TFTP does, add --state wrong-source=ok')),
    ]
  const wildcard: string = senders.some(sender => sender.includes(':')) ? '::' : '0.0.0.0'
  const command: string = `check_lvs_realserver --vip ${quoteWord(host)} -p ${port}/udp --method NAT`
  return [
    fix(
      `On ${joinWords(senders)}, let the service listen on ${host} and on its own address, instead of ${wildcard}`,
    ),
    inspect('With NAT, the answers must pass the director. Run on the real server', command),
  ].map(elsewhere)
}

/** Loss is reported if this many connections, and more than `toleratedShare` of all, had to repeat their datagram. */
const minLosses: number = 2
const toleratedShare: number = 0.1

/**
 * Replaces the result of several connections if it would hide what they have in common, such as a wrong source address or
 * lost datagrams. `connected` is that result, and `verdicts` are those of the single connections.
 */
export function nameCommonCause(
  { name, endpoint, about }: TestedService,
  connected: Finding,
  verdicts: readonly AttemptVerdict[],
): Finding {
  if (connected.rule !== 'connections-failed') return connected
  const failed: AttemptVerdict[] = verdicts.filter(({ finding }) => hasFailed(finding))
  const { metrics, clients, values } = connected
  // The name of the VIP may be a host name.
  const [host, port] = [about.vips?.[0] ?? endpoint, parseEndpoint(endpoint)?.port]
  const asked: string = formatEndpoint(host, port)
  const share = (part: readonly AttemptVerdict[]): string => `${part.length} of ${verdicts.length}`
  if (hasFailed(connected)) {
    if (!failed.every(({ finding }) => statementsOf(finding).some(isWrongSource))) return connected
    const sources: string[] = [...new Set(failed.flatMap(verdict => verdict.answeredFrom ?? []))].sort()
    const [come, them] = failed.length === 1 ? ['comes', 'it'] : ['come', 'them']
    const text = say`${name}: ${share(failed)} answers ${come} from ${nameSources(sources)}, so clients ignore ${them}`
    return report('wrong-source', text, {
      case: connected.state === 'WARNING' ? 'if few connections fail' : undefined,
      about: { ...about, realServers: findSenders(asked, sources) },
      actions: adviseOnSource(asked, sources),
      metrics,
      clients,
      values,
    })
  }
  const silent: AttemptVerdict | undefined = verdicts.find(({ isSilent }) => isSilent)
  if (silent !== undefined && failed.length === 0) return { ...silent.finding, metrics }
  const repeated: AttemptVerdict[] = verdicts.filter(({ lost }) => lost)
  if (repeated.length < minLosses || repeated.length <= toleratedShare * verdicts.length) return connected
  const command: string = `check_lvs_realserver --firewall --vip ${quoteWord(host)} -p ${port}/udp`
  return report(
    'datagrams-lost',
    `${name}: ${share(repeated)} connections had to send their datagram again`,
    {
      about,
      values: { connections: verdicts.length, repeated: repeated.length },
      actions: [
        inspect('Look for loss in the network', `check_vip_ping -H ${quoteWord(host)}`),
        inspect('Run on each real server', command),
      ].map(elsewhere),
      metrics,
    },
  )
}

function isWrongSource(finding: Finding): boolean {
  return finding.rule === 'wrong-source' && hasFailed(finding)
}
