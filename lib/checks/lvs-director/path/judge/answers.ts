import { type Finding, state } from '../../../../core/finding.ts'
import { count, joinWords } from '../../../../core/text.ts'
import type { DirectorView } from '../../director-view.ts'
import type { LocalFacts } from '../../facts.ts'
import { enough, enoughWitnessed, type ServerAnswers, type VirtualAnswers } from '../facts.ts'

const rule = 'clients-unanswered'

/** Health checks go to the address of the real server. Only the connections of clients show whether its VIP works. */
export function judgeAnswers({ facts }: DirectorView): Finding[] {
  const answers = facts.path?.answers?.ok === true ? facts.path.answers.value : []
  const silent = findSilentServers(answers)
  const reported = new Set(silent.keys())
  return [...reportServers(silent), ...reportVirtualServers(answers.filter(isSilent), reported, facts)]
}

/** Real servers that do not answer clients, although others do, with the virtual servers concerned. */
function findSilentServers(
  answers: readonly VirtualAnswers[],
): ReadonlyMap<string, readonly VirtualAnswers[]> {
  const lost = answers.flatMap(virtual =>
    virtual.servers.flatMap(server => (server.unanswered > 0 ? [{ virtual, server }] : [])),
  )
  const byAddress = Map.groupBy(lost, ({ server }) => server.address)
  return new Map(
    [...byAddress].flatMap(([address, own]): [string, readonly VirtualAnswers[]][] => {
      const witnessed = own.reduce((total, { server }) => total + server.witnessed, 0)
      const isSilent =
        witnessed >= enoughWitnessed || own.some(({ virtual, server }) => isOdd(server, virtual))
      return isSilent ? [[address, own.map(({ virtual }) => virtual)]] : []
    }),
  )
}

/** Fewer clients are no sample. */
const fewest = 5
/** One false alarm in so many cases would be too many. */
const chance = 1e-6

/**
 * With persistence, each client only knows one real server. Some clients never answer: those of a scan or a flood. But they
 * are spread over all real servers.
 */
function isOdd(own: ServerAnswers, { servers }: VirtualAnswers): boolean {
  const others = servers.filter(each => each !== own)
  const answered = sum(others, each => each.answeredClients)
  const lost = sum(others, each => each.lostClients)
  if (own.clients < fewest || answered < fewest) return false
  return ((lost + 1) / (answered + lost + 1)) ** own.clients < chance
}

function sum(servers: readonly ServerAnswers[], read: (server: ServerAnswers) => number): number {
  return servers.reduce((total, each) => total + read(each), 0)
}

/** No real server answers any more, not even clients that had answers before. */
function isSilent({ regulars, cut, servers }: VirtualAnswers): boolean {
  return (
    (regulars > 0 || cut >= enough) &&
    sum(servers, each => each.unanswered) >= enough &&
    servers.every(each => each.unanswered + each.pending > 0)
  )
}

/** The check of a real server needs its service. With NAT or a firewall mark, these facts do not contain it. */
function realServerCommand([first]: readonly VirtualAnswers[]): string {
  const [, vip = 'VIP', port = 'PORT'] = /^\[?([\da-f.:]+?)\]?:([1-9]\d*)$/.exec(first?.virtual ?? '') ?? []
  const method = first?.method === 'TUN' ? '--method TUN ' : ''
  const service = first?.method === 'NAT' ? '--method NAT -p PORT' : `${method}--vip ${vip} -p ${port}`
  return `check_lvs_realserver --firewall ${service}`
}

function reportServers(silent: ReadonlyMap<string, readonly VirtualAnswers[]>): Finding[] {
  const [first, ...others] = silent.keys()
  if (first === undefined) return []
  const lost = [...silent].flatMap(([address, virtuals]) =>
    virtuals.flatMap(({ virtual, servers }) =>
      servers.flatMap(each => (each.address === address ? [{ virtual, ...each }] : [])),
    ),
  )
  const busiest = lost.toSorted((one, other) => other.unanswered - one.unanswered)
  const names = joinWords([...new Set(busiest.map(({ virtual }) => virtual))], 2)
  const subject = others.length === 0 ? 'real server' : 'real servers'
  const number = sum(lost, each => each.unanswered)
  const isTunnel = [...silent.values()].flat().every(({ method }) => method === 'TUN')
  const text = `clients of ${names} get no answer${isTunnel ? ' through the tunnel' : ''} from ${subject} ${joinWords([first, ...others])}, but other real servers answer (${count(number, 'connection')})`
  const dropped = isTunnel ? 'packets of the tunnel (IP-in-IP)' : 'its answers from the VIP'
  const hint = `Run on ${first}: ${realServerCommand(silent.get(first) ?? [])}. If it finds nothing, check whether the switch drops ${dropped}`
  const details = lost.map(
    ({ virtual, address, unanswered, clients }) =>
      `${virtual}: ${address} has not answered ${count(unanswered, 'connection')} of ${count(clients, 'client')}`,
  )
  return [state('CRITICAL', text, { rule, hint, details })]
}

/** The packet filter is the most frequent cause, but only root may read it. */
const findRule = 'Run as root: check_lvs_director --firewall'

function reportVirtualServers(
  silent: readonly VirtualAnswers[],
  reported: ReadonlySet<string>,
  { packetFilter }: LocalFacts,
): Finding[] {
  const others = silent.filter(({ servers }) => servers.some(({ address }) => !reported.has(address)))
  if (others.length === 0) return []
  const names = joinWords(
    others.map(({ virtual }) => virtual),
    2,
  )
  const number = others.reduce((total, { servers }) => total + sum(servers, each => each.unanswered), 0)
  const details = others.map(
    ({ virtual, servers }) =>
      `${virtual}: no answer from ${joinWords(servers.map(({ address }) => address))}`,
  )
  if (others.some(({ cut }) => cut >= enough)) {
    const text = `this host drops packets of clients to ${names}: IPVS gets only the first one of each connection`
    const hint = `${findRule}. Or look for rules with NEW or INVALID: iptables-save; nft list ruleset`
    return [state('CRITICAL', text, { rule, hint, details })]
  }
  // A single client may have lost its own network.
  const isOne = others.every(each => each.regulars === 1 && each.answeredElsewhere === 0)
  const text = `${isOne ? 'the only client' : 'no client'} of ${names} gets ${isOne ? 'no' : 'an'} answer any more (${count(number, 'connection')})`
  const firewall = packetFilter?.firewall ?? 'not asked'
  const isKnown = firewall !== 'not asked' && firewall.ok
  const hint = `${isKnown ? '' : `${findRule}. `}Run on a real server: ${realServerCommand(others)}`
  return [state(isOne ? 'WARNING' : 'CRITICAL', text, { rule, hint, details })]
}
