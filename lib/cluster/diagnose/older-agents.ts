import { type Action, elsewhere, fix, look, runCommand } from '../../core/action.ts'
import { formatEndpoint } from '../../core/endpoint.ts'
import type { Problem, ProblemData } from '../facts.ts'
import type { Graph } from './graph.ts'
import { findRule } from './rule-index.ts'

/** The holders are unknown until all agents have answered. */
export type Cluster = Pick<Graph, 'layout' | 'index'> & Partial<Pick<Graph, 'holders'>>

/** Agents before 0.4.0 send sentences, and the addresses in them. Only this file reads such sentences. */
export function adaptOlder(
  { rule, state, text, hint, mentions }: Problem,
  check: string,
  cluster: Cluster,
): ProblemData {
  const { index } = cluster
  const endpoints = mentions.map(each => each.split(' '))
  const addresses = endpoints.map(([address = '']) => address)
  const keys = endpoints.flatMap(([address = '', port], at) =>
    address === 'FWM'
      ? mentions.slice(at, at + 1)
      : port === undefined
        ? []
        : ['TCP', 'UDP', 'SCTP'].map(protocol => `${protocol} ${formatEndpoint(address, Number(port))}`),
  )
  return {
    about: {
      vips: completeVips(
        addresses.filter(each => index.isVip(each)),
        text,
        cluster,
      ),
      services: keys.filter(key => index.findServices(key).length > 0),
      realServers: addresses.filter(each => index.isRealServer(each)),
    },
    clients: state === 'UNKNOWN' ? 'unknown' : (findRule(check, rule)?.clients ?? 'nothing yet'),
    // Nothing else shows whether two hosts report the same.
    values: { text },
    actions: splitOlderHint(hint),
  }
}

/** "and 2 more" are the other VIPs with the same wrong holders. Any other list stays incomplete, so that it hides no fault. */
function completeVips(
  named: readonly string[],
  text: string,
  { layout, holders }: Cluster,
): readonly string[] {
  const holdersOf = (vip: string) =>
    holders?.isManaged(vip) && holders.of(vip).length !== 1 ? holders.of(vip).join() : undefined
  const [wrong, ...others] = new Set(named.map(holdersOf))
  if (wrong === undefined || others.length > 0 || !/ and \d+ more/.test(text)) return named
  return layout.vips.filter(vip => holdersOf(vip) === wrong)
}

export function splitOlderHint(hint: string | undefined): Action[] {
  return (hint?.split(/\. (?=[A-Z])/) ?? []).map(text => {
    if (text.startsWith('Run: ')) return runCommand(text.slice('Run: '.length))
    const action = (
      /^(?:On|From|Check|Find|Read|Look|Ask|See|Compare|Show|List|Watch) /.test(text) ? look : fix
    )(text)
    return /^(?:On|From|Run on) /.test(text) ? elsewhere(action) : action
  })
}
