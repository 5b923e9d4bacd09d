/**
 * Writes the sentences that say how clients are affected.
 * The `target` of an impact is a service or a VIP. `clients` of its problem is `all fail`, `some fail` or `slow`.
 */

import { groupAlike, type NonEmpty, orderBy } from '@lvs/host/data'
import { joinAbout, type Trait } from '@lvs/host/findings'
import { type State, severity } from '@lvs/plugin'
import { count, formatPhrase, joinWords, plural } from '@lvs/plugin/text'
import { uniq } from 'es-toolkit/array'
import type { ClientImpact, ClientTarget } from '#model/fault.ts'
import { emptiesPool, type Problem } from '#model/problem.ts'
import { listTargets, nounOf } from '#model/target-names.ts'
import { findRule, hasTrait } from '#rules/rule-index.ts'

/** A list of services with more characters also gets a brief form, which only counts them. */
const maxShortListLength = 23

/** A sentence about clients. */
export interface ClientSentence {
  readonly state: State
  readonly text: string
  /** A shorter form, which counts the services instead of naming them. */
  readonly brief?: string
}

/**
 * Describes what clients get, in one sentence for each kind of impact. The worst comes first. An impact `isSeen` if a request
 * through the VIP has shown it. It has a `part` if only some websites or pools of its service fail.
 */
export function describeImpacts(impacts: readonly ClientImpact[]): ClientSentence[] {
  const ranked = impacts.toSorted(
    orderBy(
      each => severity(each.state),
      each => !each.isSeen,
    ),
  )
  // Impacts with the same words share a sentence.
  // So do the total outages of one shared cause, which have the same `allWebsites` object.
  const identify = (impact: ClientImpact) =>
    isTotalAndShared(impact) ? impact.allWebsites : `${describeEffect(impact)} ${impact.part === undefined}`
  return groupAlike(ranked, identify).map(impacts => {
    // If only whole services fail, all in the same way, a shared cause needs no special sentence.
    const isPlain: boolean = impacts.every(
      impact => !impact.part && describeEffect(impact) === describeEffect(impacts[0]),
    )
    if (impacts.length > 1 && isTotalAndShared(impacts[0]) && !isPlain) return describeSharedImpacts(impacts)
    const targets: ClientTarget[] = uniq(impacts.map(({ target }) => target))
    const effect: string = describeEffect(impacts[0])
    const { websites = [], pools = [] } = joinAbout(impacts.map(({ part }) => part))
    const { state, problem } = impacts[0]
    if (isMeasured(problem)) return { state, text: effect }
    if (websites.length > 0) {
      // The brief form prefers a real name to a wildcard.
      const first: string | undefined = websites.find(website => !website.includes('*')) ?? websites[0]
      const brief = websites.length > 1 ? `${effect} ${first} and ${websites.length - 1} more` : undefined
      return { state, text: `${effect} ${joinWords(websites, 2)}`, brief }
    }
    const names: string = listTargets(targets)
    if (pools.length > 0) {
      const part: string = `the ${plural(pools.length, 'pool', 'pools')} ${joinWords(pools, 2)}`
      // The brief form drops the pools and the last word (`from`), because the sentence about the cause names the pools.
      const brief: string = effect.replace(/^Clients/, 'Some clients').replace(/ \w+$/, '')
      return { state, text: `${effect} ${part} of ${names}`, brief }
    }
    const isLong: boolean = targets.length > 1 && names.length > maxShortListLength
    return {
      state,
      text: `${effect} ${names}`,
      brief: isLong ? `${effect} ${count(targets.length, nounOf(targets))}` : undefined,
    }
  })
}

/**
 * True if a cause that several faults share takes down a whole service, website or pool.
 * Only the impacts of merged faults have `allWebsites`. Their other impacts, such as a sorry server, keep their own sentences.
 */
function isTotalAndShared({ allWebsites, state, part, problem }: ClientImpact): boolean {
  return (
    allWebsites !== undefined &&
    state === 'CRITICAL' &&
    (part !== undefined || problem.clients === 'all fail')
  )
}

/**
 * Describes the impacts of a shared cause in one sentence: `Clients get errors from all 5 websites and 192.0.2.11:6379`.
 * A pool without a website of its own serves the unknown names.
 */
function describeSharedImpacts(impacts: NonEmpty<ClientImpact>): ClientSentence {
  const [{ state, allWebsites = new Set() }] = impacts
  const pools: string[] = impacts.flatMap(({ part }) => (part?.websites ? [] : (part?.pools ?? [])))
  const names = new Set([
    ...impacts.flatMap(({ part }) => part?.websites ?? []),
    ...pools.map(name => `the pool ${name}`),
  ])
  const isAll: boolean = allWebsites.size > 0 && allWebsites.isSubsetOf(names)
  // If all websites fail, their service needs no mention of its own.
  const covered = new Set(impacts.flatMap(({ part, target }) => (isAll && part?.websites ? target : [])))
  const targets: ClientTarget[] = uniq(
    impacts.flatMap(({ part, target }) => (part || covered.has(target) ? [] : target)),
  )
  // `shop.example.com/api` needs no mention if `shop.example.com` fails too.
  const isPathOfOther = (name: string): boolean =>
    name.includes('/') && names.has(name.split('/', 1)[0] ?? '')
  const parts: string[] = [...names].filter(name => !isPathOfOther(name))
  const counted: string = `${isAll && parts.length > 2 ? 'all ' : ''}${count(parts.length, allWebsites.size > 0 ? 'website' : 'pool')}`
  const partTexts: string[] = parts.length <= 2 ? parts : [isAll ? counted : joinWords(parts, 2)]
  // A measured impact is a whole sentence, so its words cannot stand before a list. Mixed effects on websites get general words.
  const unmeasured: ClientImpact | undefined = impacts.find(({ problem }) => !isMeasured(problem))
  const isUniform: boolean = new Set(impacts.map(describeEffect)).size === 1
  const effect: string =
    (parts.length === 0 || isUniform) && unmeasured ? describeEffect(unmeasured) : 'Clients get errors from'
  const write = (ofParts: readonly string[], ofTargets: () => string): string =>
    `${effect} ${joinWords([...(parts.length > 0 ? ofParts : []), ...(targets.length > 0 ? [ofTargets()] : [])])}`
  return {
    state,
    text: write(partTexts, () => listTargets(targets)),
    brief: write(parts.length > 1 ? [counted] : parts, () => count(targets.length, nounOf(targets))),
  }
}

/** True if the problem was measured in client traffic. Its own text then has the share or the time. */
export function isMeasured({ rule, place }: Problem): boolean {
  return place === 'service' && hasTrait(rule, 'of traffic')
}

/**
 * Returns the words before the name of a service, such as `Clients get errors from`. A measured impact is a whole sentence.
 * If other evidence contradicts a failed request or ping (`isDoubted`), the words claim nothing about clients.
 * Next come the words that the rule declares (`effects`). An impact that is not seen says "may", unless a pool is empty.
 * For a seen one, the rule of most failed connections (`values.reason`) decides.
 */
function describeEffect({ problem, isSeen, part }: ClientImpact): string {
  const { rule, check, clients, values, state } = problem
  if (isMeasured(problem)) return formatPhrase(problem.text)
  if (problem.isDoubted && (isSeen || problem.shows === 'VIP')) return 'The test request fails for'
  const wordsOfRule: string | undefined = findRule(check, rule)?.effects?.[clients]
  if (wordsOfRule !== undefined) return wordsOfRule
  if (part !== undefined && !isSeen && emptiesPool(problem))
    return state === 'WARNING' ? 'Some clients may get no answer from' : 'Clients get errors from'
  if (clients === 'slow') return isSeen ? 'Clients wait too long for' : 'Clients may wait too long for'
  const who = clients === 'some fail' ? 'Some clients' : 'Clients'
  if (!isSeen) return `${who} may get no answer from`
  const hasReason = (trait: Trait) => hasTrait(values.reason, trait)
  if (hasReason('certificate')) return `${who} reject the certificate of`
  if (hasReason('error answer')) return `${who} get errors from`
  return `${who} get ${hasReason('no connection') || hasReason('no answer') ? 'no answer' : 'wrong answers'} from`
}
