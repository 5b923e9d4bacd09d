import { formatEndpoint } from '../../../../core/endpoint.ts'
import { type Finding, state } from '../../../../core/finding.ts'
import { joinWords } from '../../../../core/text.ts'
import { followMark } from '../../../../parsers/firewall/follow.ts'
import { type Ruleset, removalOf } from '../../../../parsers/firewall/ruleset.ts'
import type { MarkFacts, PacketFilterFacts } from '../facts.ts'
import type { DirectorJourney } from '../packets-to-follow.ts'

/** Some rule must set the mark of a virtual server, before the packets reach IPVS. */
export function judgeMarks({ marks = [] }: PacketFilterFacts): Finding[] {
  const missing = marks.filter(({ isSet }) => !isSet)
  const [first] = missing
  const replaced = marks.flatMap(({ mark, replaced: end }) => {
    if (end === undefined) return []
    const text = `a rule of the packet filter replaces mark ${mark} with ${end.mark}: virtual server fwmark ${mark} gets no packets (${end.rule})`
    const hint = `Give this rule a mask or another place, or remove it: ${end.removal}`
    return [state('CRITICAL', text, { rule: 'mark-missing', hint })]
  })
  const refused = marks.flatMap(each => {
    if (each.foreign !== undefined) {
      const text = `the packet filter sets mark ${each.mark} only for the ${each.foreign}, which this host does not have`
      return [state('CRITICAL', text, { rule: 'mark-missing', hint: hintToMark(each) })]
    }
    if (each.refused === undefined) return []
    const text = `the packet filter sets mark ${each.mark} for port ${each.refused}, which real servers refuse, but health checks use port ${each.checked}`
    return [state('CRITICAL', text, { rule: 'mark-missing', hint: hintToMark(each) })]
  })
  if (first === undefined) return [...replaced, ...refused]
  const names = missing.map(({ mark, family }) => `fwmark ${mark}${family === 6 ? ' (IPv6)' : ''}`)
  const shown = joinWords([...new Set(missing.map(({ mark }) => String(mark)))])
  const [servers, get] = missing.length === 1 ? ['server', 'gets'] : ['servers', 'get']
  const marksWord = new Set(missing.map(({ mark }) => mark)).size === 1 ? 'mark' : 'marks'
  const text = `no rule of the packet filter sets ${marksWord} ${shown}: virtual ${servers} ${joinWords(names)} ${get} no packets`
  return [state('CRITICAL', text, { rule: 'mark-missing', hint: hintToMark(first) }), ...replaced, ...refused]
}

/** IPVS prefers the virtual server of a mark to that of an address and port. */
export function judgeWideMarks(
  ruleset: Ruleset,
  journeys: readonly DirectorJourney[],
  { services }: PacketFilterFacts,
): Finding[] {
  const marked = services.filter(({ mark }) => mark !== undefined)
  if (marked.length === 0) return []
  const taken = journeys.flatMap(({ kind, service, hooks, packet }) => {
    const end =
      kind === 'first' && service.mark === undefined ? followMark(ruleset, hooks, packet) : undefined
    const other = end && marked.find(({ family, mark }) => family === service.family && mark === end.mark)
    const isForeign = other?.servers.some(({ address }) =>
      service.servers.every(own => own.address !== address),
    )
    return end !== undefined && isForeign
      ? { ...end, name: formatEndpoint(service.address ?? '', service.port) }
      : []
  })
  return taken.slice(0, 1).map(({ mark, chain, rule }) => {
    const names = joinWords(
      taken.flatMap(each => (each.rule === rule ? each.name : [])),
      3,
    )
    const text = `the packet filter also sets mark ${mark} for ${names}, so IPVS sends these clients to the real servers of fwmark ${mark}`
    return state('CRITICAL', text, {
      rule: 'firewall-refuses',
      hint: `Replace this rule with a narrower one: ${removalOf(chain, rule)}`,
    })
  })
}

function hintToMark({ family, mark, checked }: MarkFacts): string {
  const program = family === 6 ? 'ip6tables' : 'iptables'
  return `Run, with the VIP: ${program} -t mangle -A PREROUTING -d VIP -p tcp --dport ${checked ?? 'PORT'} -j MARK --set-mark ${mark}`
}
