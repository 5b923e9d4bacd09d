import { fitToDirectors } from '../../../checks/fit-hints.ts'
import { type Action, daemon, elsewhere, type Hint, look, runAfter } from '../../../core/action.ts'
import { groupAlike } from '../../../core/group-alike.ts'
import { joinWords } from '../../../core/text.ts'
import { findLinks } from '../../rules/rule-index.ts'
import type { Parts, Vip } from '../parts.ts'
import type { Problem } from '../problem.ts'

const check = 'check_vip_conflict'

export const checkAdverts: Action = elsewhere(
  look('On each director, check that the adverts of the other one arrive', 'tcpdump -c 20 -ni any vrrp'),
)

/**
 * What only the whole cluster shows. Each director hears who answers for a VIP, but it cannot tell the other director from
 * a stranger. Their agents know which of them has the VIP.
 */
export function addOwnership(problems: readonly Problem[], parts: Parts): Problem[] {
  const { findVip, isOneHost } = parts
  const directors = parts.directors.map(({ name, manager }) => ({ host: name, manager }))
  const hasManager = directors.some(({ manager }) => manager !== undefined)
  const isOwnOnly = isOneHost && hasManager
  const showStatus = fitToDirectors(directors, (names, isAll) =>
    runAfter(`On ${isAll && !isOwnOnly ? 'each director' : names},`, daemon.status, 'look'),
  )
  const doubled = parts.vips.filter(
    ({ floating, holders, instances }) => floating === undefined && instances.size > 0 && holders.length > 1,
  )
  const isDoubled = ({ vips: own = new Set() }: Problem) =>
    [...own].some(vip => findVip(vip).instances.size > 0 && findVip(vip).holders.length > 1)
  const isDuplicate = ({ rule }: Problem) => rule === 'split-brain' || rule === 'duplicate-on-holder'
  const kept = problems.flatMap((each): Problem | Problem[] => {
    if (each.rule === 'address-conflict' && isAboutHolder(each, problems, findVip)) return []
    // check_vip_conflict does not know how the other directors run keepalived.
    if (each.rule === 'vip-unanswered' && hasManager) return { ...each, actions: showStatus }
    if (!isDuplicate(each)) return each
    if (isDoubled(each)) return []
    const [vip = ''] = each.vips ?? []
    const [holder] = findVip(vip).holders
    if (!findVip(vip).isCertain || holder === undefined) return each
    const rule =
      each.servers !== undefined || each.values.isRealServer ? 'realserver-answers' : 'address-conflict'
    // The holder describes it best: to the others, it is one of two unknown hosts.
    const isToldBetter = problems.some(
      other => other.host === holder && isDuplicate(other) && other.vips?.has(vip),
    )
    if (each.host !== holder && isToldBetter) return []
    // Unless the kernel has disabled the VIP, the second action is for two directors.
    const actions = each.values.dadFailed ? each.actions : each.actions.slice(0, 1)
    return { ...each, rule, ...findLinks(check, { rule }), actions }
  })
  return [...kept, ...reportDoubled(doubled), ...reportOrphans(problems, findVip, showStatus)]
}

/** A BACKUP may not know the MASTER on a second network. If the MASTER hears no other host, it is the unknown one itself. */
function isAboutHolder(
  { host, vips = new Set() }: Problem,
  problems: readonly Problem[],
  findVip: Parts['findVip'],
): boolean {
  const isContent = (name: string) =>
    name !== host && !problems.some(other => other.host === name && other.check === check)
  return vips.size > 0 && [...vips].every(vip => findVip(vip).holders.some(isContent))
}

function reportDoubled(vips: readonly Vip[]): Problem[] {
  return groupAlike(vips, ({ holders }) => joinWords(holders)).map(same => {
    const [{ holders: hosts }] = same
    const own: string[] = same.map(({ address }) => address)
    const text = `${joinWords(hosts)} ${hosts.length === 2 ? 'both' : 'all'} answer for ${joinWords(own, 2)}`
    return report('split-brain', text, [checkAdverts], hosts[0] ?? '', own)
  })
}

/** For directors that cannot send ARP requests. */
function reportOrphans(problems: readonly Problem[], findVip: Parts['findVip'], actions: Hint): Problem[] {
  if (problems.some(({ rule }) => rule === 'vip-unanswered')) return []
  const failing = problems.flatMap(({ place, state, vips = [] }) =>
    (place === 'VIP' || place === 'service') && state === 'CRITICAL' ? [...vips] : [],
  )
  const orphans = [...new Set(failing)].filter(
    vip => findVip(vip).instances.size > 0 && !findVip(vip).hasMaster.or(true),
  )
  if (orphans.length === 0) return []
  return [
    report('vip-unanswered', `no director has ${joinWords(orphans, 2)}`, actions, orphans[0] ?? '', orphans),
  ]
}

function report(
  rule: 'split-brain' | 'vip-unanswered',
  text: string,
  actions: Hint,
  host: string,
  vips: readonly string[],
): Problem {
  const clients = rule === 'split-brain' ? 'some fail' : 'all fail'
  const data = { about: { vips }, vips: new Set(vips), clients, values: {}, actions } as const
  return { rule, state: 'CRITICAL', text, host, check, place: 'VIP', ...data, ...findLinks(check, { rule }) }
}
