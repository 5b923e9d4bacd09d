import { elsewhere, look, orElse } from '../../../../core/action.ts'
import { parseEndpoint } from '../../../../core/endpoint.ts'
import { type About, type Finding, joinAbout } from '../../../../core/finding.ts'
import { hostAt, listPhrases, say, thisHost } from '../../../../core/phrase.ts'
import { count, joinWords, plural } from '../../../../core/text.ts'
import type { DirectorView } from '../../director-view.ts'
import type { LocalFacts } from '../../facts.ts'
import { enough, enoughWitnessed, type ServerAnswers, type VirtualAnswers } from '../facts.ts'
import { report } from '../rules.ts'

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
  const { host: vip = 'VIP', port = 'PORT' } = parseEndpoint(first?.virtual ?? '') ?? {}
  const method = first?.method === 'TUN' ? '--method TUN ' : ''
  const service = first?.method === 'NAT' ? '--method NAT -p PORT' : `${method}--vip ${vip} -p ${port}`
  return `check_lvs_realserver --firewall ${service}`
}

/** Without a method, the table has no virtual server with this address: a firewall mark selects its packets. */
function aboutVirtuals(virtuals: readonly VirtualAnswers[]): About {
  const isMarked = virtuals.some(({ method }) => method === undefined)
  const vips = virtuals.flatMap(({ virtual }) => parseEndpoint(virtual)?.host ?? [])
  return joinAbout([{ vips, services: isMarked ? [] : virtuals.map(({ virtual }) => `TCP ${virtual}`) }])
}

function reportServers(silent: ReadonlyMap<string, readonly VirtualAnswers[]>): Finding[] {
  const realServers = [...silent.keys()]
  const [first] = realServers
  if (first === undefined) return []
  const lost = [...silent].flatMap(([address, virtuals]) =>
    virtuals.flatMap(({ virtual, servers }) =>
      servers.flatMap(each => (each.address === address ? [{ virtual, ...each }] : [])),
    ),
  )
  const busiest = lost.toSorted((one, other) => other.unanswered - one.unanswered)
  const names = joinWords([...new Set(busiest.map(({ virtual }) => virtual))], 2)
  const subject = plural(realServers.length, 'real server', 'real servers')
  const number = sum(lost, each => each.unanswered)
  const virtuals = [...silent.values()].flat()
  const isTunnel = virtuals.every(({ method }) => method === 'TUN')
  const text = say`clients of ${names} get no answer${isTunnel ? ' through the tunnel' : ''} from ${subject} ${listPhrases(realServers.map(each => hostAt(each)))}, but other real servers answer (${count(number, 'connection')})`
  const dropped = isTunnel ? 'packets of the tunnel (IP-in-IP)' : 'its answers from the VIP'
  const actions = [
    elsewhere(look(`Run on ${first}`, realServerCommand(silent.get(first) ?? []))),
    elsewhere(look(`If it finds nothing, check whether the switch drops ${dropped}`)),
  ]
  const details = lost.map(
    ({ virtual, address, unanswered, clients }) =>
      `${virtual}: ${address} has not answered ${count(unanswered, 'connection')} of ${count(clients, 'client')}`,
  )
  const about = { ...aboutVirtuals(virtuals), realServers }
  return [report('clients-unanswered', text, { about, values: { connections: number }, actions, details })]
}

/** The packet filter is the most frequent cause, but only root may read it. */
const findRule = look('Run as root', 'check_lvs_director --firewall')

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
  const facts = { about: aboutVirtuals(others), details }
  if (others.some(({ cut }) => cut >= enough)) {
    const text = say`${thisHost} drops packets of clients to ${names}: IPVS gets only the first one of each connection`
    const actions = [
      findRule,
      orElse(look('Look for rules with NEW or INVALID', 'iptables-save; nft list ruleset')),
    ]
    const values = { connections: number, onlyFirstPacket: true }
    return [report('clients-unanswered', text, { ...facts, clients: 'all fail', values, actions })]
  }
  // A single client may have lost its own network.
  const isOne = others.every(each => each.regulars === 1 && each.answeredElsewhere === 0)
  const text = `${isOne ? 'the only client' : 'no client'} of ${names} gets ${isOne ? 'no' : 'an'} answer any more (${count(number, 'connection')})`
  const firewall = packetFilter?.firewall ?? 'not asked'
  const isKnown = firewall !== 'not asked' && firewall.ok
  return [
    report('clients-unanswered', text, {
      ...facts,
      case: isOne ? 'for a single client' : undefined,
      clients: isOne ? 'some fail' : 'all fail',
      values: { connections: number },
      actions: [
        ...(isKnown ? [] : [findRule]),
        elsewhere(look('Run on a real server', realServerCommand(others))),
      ],
    }),
  ]
}
