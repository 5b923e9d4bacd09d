import { familyOf, formatEndpoint, formatService, vipsOf } from '@lvs/host/addresses'
import {
  type Action,
  disruptiveStep,
  fix,
  joinAbout,
  joinCommands,
  type ProblemSubjects,
  thisHost,
  type Values,
} from '@lvs/host/findings'
import { followMark, type Ruleset, removalOf } from '@lvs/host/firewall'
import { joinWords, type Phrase, plural, say, withVerb } from '@lvs/plugin/text'
import { uniq } from 'es-toolkit/array'
import { keepFilterRule } from '#advice/persistent-fixes.ts'
import type { Finding } from '#findings.ts'
import { isFullyRead } from '#shared/firewall/facts.ts'
import { mayBeSetUp, reportAwaited } from '#shared/takeover/judge.ts'
import { type DirectorView, holdsVips } from '../../director-view.ts'
import type { BalancedService, DirectorFirewallFacts, MarkFacts } from '../facts.ts'
import type { DirectorJourney } from '../packets-to-follow.ts'
import { report } from '../rules.ts'
import { aboutService } from '../services.ts'

interface WrongMark {
  readonly rule: 'mark-missing' | 'firewall-refuses'
  readonly text: Phrase
  /** Set if a notify script may add the rule: what the firewall lacks. */
  readonly lack?: string
  readonly about: ProblemSubjects
  readonly values: Values
  readonly actions: readonly Action[]
}

/**
 * Reports firewall marks that are missing, or set for the wrong packets.
 * @param journeys those of clients that pass the firewall
 */
export function judgeMarks(
  view: DirectorView,
  ruleset: Ruleset,
  journeys: readonly DirectorJourney[],
  filter: DirectorFirewallFacts,
): Finding[] {
  const isServing = holdsVips(view)
  if (!isServing && view.expected === undefined) return []
  const evidence = view.facts.takeover?.marks
  // The rule that sets the mark may be among those that the check has not read.
  const isWhole = isFullyRead(filter.firewall)
  return [
    ...(isWhole ? findMissing(filter, vipsOf(view.expected?.instances ?? [])) : []),
    ...findTooWideMark(ruleset, journeys, filter),
  ].map(({ rule, text, lack, ...facts }) => {
    if (isServing) return report(rule, text, facts)
    // On a standby, a notify script may add the missing rule at a failover.
    if (lack !== undefined && mayBeSetUp(evidence)) return reportAwaited(lack, evidence, facts)
    return report(rule, say`${text}; clients will notice it after a failover`, {
      ...facts,
      case: 'on a standby',
      clients: 'nothing yet',
    })
  })
}

/** Finds the marks that no rule sets correctly. Some rule must set the mark of a virtual server before the packets reach IPVS. */
function findMissing(
  { marks = [], services: all }: DirectorFirewallFacts,
  vips: readonly string[],
): WrongMark[] {
  const hintToMark = (...some: readonly MarkFacts[]) => adviseMarks(some, all, vips)
  const describe = (some: readonly MarkFacts[], text: Phrase, values: Values, action: Action): WrongMark => {
    const services = some.map(({ family, mark }) => formatService({ kind: 'fwmark', family, mark }))
    return { rule: 'mark-missing', text, about: { services }, values, actions: [action] }
  }
  const replaced = marks.flatMap(each => {
    const { mark, replaced: end } = each
    if (end === undefined) return []
    const text = `a rule of the firewall replaces mark ${mark} with ${end.mark}: virtual server fwmark ${mark} gets no packets (${end.rule})`
    const action = keepFilterRule(
      fix(
        'Give this rule a mask or another place, or remove it',
        end.removal && disruptiveStep(end.removal, `any virtual server with fwmark ${end.mark}`),
      ),
    )
    return describe([each], text, { replacedWith: end.mark, filterRule: end.rule }, action)
  })
  const misplaced = marks.flatMap(each => {
    const { mark, foreign, refused, checked } = each
    if (foreign !== undefined) {
      const text = say`the firewall sets mark ${mark} only for the ${foreign}, which ${thisHost} does not have`
      return describe([each], text, { onlyFor: foreign }, hintToMark(each))
    }
    if (refused === undefined) return []
    const text = `the firewall sets mark ${mark} for port ${refused}, which real servers refuse, but health checks use port ${checked}`
    return describe([each], text, { port: refused, checkedPort: checked }, hintToMark(each))
  })
  const missing = marks.filter(({ isSet }) => !isSet)
  if (missing.length === 0) return [...replaced, ...misplaced]
  const names = missing.map(({ mark, family }) => `fwmark ${mark}${family === 6 ? ' (IPv6)' : ''}`)
  const numbers = uniq(missing.map(({ mark }) => String(mark)))
  const lack = `no rule of the firewall sets ${plural(numbers.length, 'mark', 'marks')} ${joinWords(numbers)}`
  const text = `${lack}: virtual ${plural(names.length, 'server', 'servers')} ${withVerb(names, 'gets', 'get')} no packets`
  return [{ ...describe(missing, text, {}, hintToMark(...missing)), lack }, ...replaced, ...misplaced]
}

/**
 * Finds a rule that also marks the packets of another virtual server.
 * IPVS prefers the virtual server of a mark to that of an address and port.
 */
function findTooWideMark(
  ruleset: Ruleset,
  journeys: readonly DirectorJourney[],
  { services }: DirectorFirewallFacts,
): WrongMark[] {
  const marked = services.filter(({ mark }) => mark !== undefined)
  if (marked.length === 0) return []
  const taken = journeys.flatMap(({ kind, service, hooks, packet }) => {
    const end =
      kind === 'first' && service.mark === undefined ? followMark(ruleset, hooks, packet) : undefined
    const other = end && marked.find(({ family, mark }) => family === service.family && mark === end.mark)
    const isForeign = other?.servers.some(({ address }) =>
      service.servers.every(server => server.address !== address),
    )
    return end !== undefined && isForeign ? { ...end, service } : []
  })
  return taken.slice(0, 1).map(({ mark, chain, rule }) => {
    const services = taken.flatMap(each => (each.rule === rule ? each.service : []))
    const endpoints = services.map(({ address = '', port }) => formatEndpoint(address, port))
    const removal = removalOf(chain, rule)
    return {
      rule: 'firewall-refuses',
      text: `the firewall also sets mark ${mark} for ${joinWords(endpoints, 3)}, so IPVS sends these clients to the real servers of fwmark ${mark}`,
      about: joinAbout(services.map(aboutService)),
      values: { mark },
      actions: [
        keepFilterRule(
          fix(
            'Replace this rule with a narrower one',
            removal && disruptiveStep(removal, `fwmark ${mark} meanwhile`),
          ),
        ),
      ],
    }
  })
}

/**
 * Returns the action that sets these marks.
 * keepalived.conf does not name the VIP of a mark, so it may be each one that has no other service on this port.
 */
function adviseMarks(
  marks: readonly MarkFacts[],
  services: readonly BalancedService[],
  vips: readonly string[],
): Action {
  // A mark has neither a protocol nor a port. Only a health check over TCP shows them.
  const rules = marks.map(({ family, mark, checked: port }) => {
    const isTaken = (vip: string) =>
      services.some(service => service.mark !== mark && service.address === vip && service.port === port)
    const free = vips.filter(vip => familyOf(vip) === family && !isTaken(vip))
    const match = `-d ${free.join()} -p tcp --dport ${port}`
    const command = `${family === 6 ? 'ip6tables' : 'iptables'} -t mangle -A PREROUTING ${match} -j MARK --set-mark ${mark}`
    return { free, match, command, isKnown: port !== undefined && free.length > 0 && free.length <= maxVips }
  })
  if (!rules.every(({ isKnown }) => isKnown) || new Set(rules.map(({ match }) => match)).size < rules.length)
    return fix(
      'Load the saved rules again, or add a rule that sets the mark for the VIP and the port of the service',
    )
  const hasChoice: boolean = rules.some(({ free }) => free.length > 1)
  const text = `Load the saved rules again if they were lost. Otherwise set the mark for each port of the service${hasChoice ? '. Omit the VIPs that it does not use' : ''}`
  return keepFilterRule(fix(text, joinCommands(rules.map(({ command }) => command))))
}

/** The maximum number of VIPs in a suggested command. With more, the hint has no command. */
const maxVips = 5
