/**
 * The responses to a series of ARP requests or neighbour solicitations for one address, and what they show about the hosts
 * that have it.
 */

import { uniq } from 'es-toolkit/array'

/** A response to an ARP request or to a neighbour solicitation. */
export interface ArpAnswer {
  /** Lower case with colons. */
  readonly mac: string
  /** Milliseconds since the last request, if the program prints them. */
  readonly time?: number
  /** The index of the request that this response followed, counted from 0, if known. */
  readonly request?: number
}

/** Several requests for one address, and the responses in the order in which they arrived. */
export interface ArpRound {
  /** The number of requests; undefined if the program was killed before it printed that. */
  readonly sent: number | undefined
  /** The responses: at most `answerLimit`, but at least one for each MAC. */
  readonly answers: readonly ArpAnswer[]
  /** The number of all responses. */
  readonly replies: number
  /** Why responses may be missing: the program ends at the first one, or a part of its output is cut or unknown. */
  readonly gap?: 'first-answer' | 'output'
}

const answerLimit = 100
const macLimit = 20

/** Builds a round. It truncates a flood of responses, without losing a MAC that responds late. */
export function makeRound(answers: readonly ArpAnswer[], sent: number | undefined): ArpRound {
  const known = new Set<string>()
  const kept = answers.filter(({ mac }, at) => {
    const isNew = !known.has(mac) && known.size < macLimit
    if (isNew) known.add(mac)
    return isNew || (at < answerLimit && known.has(mac))
  })
  return { sent, answers: kept, replies: answers.length }
}

/**
 * Merges the rounds of several programs that have each sent one request at the same time.
 * Each receives the responses to the others too.
 * So the result has those of the program that received the most, plus those of hosts that it has missed.
 */
export function joinSimultaneous(rounds: readonly ArpRound[]): ArpRound {
  const [best, ...others] = rounds.toSorted((one, other) => other.replies - one.replies)
  const answers = [...(best?.answers ?? [])]
  for (const answer of others.flatMap(other => other.answers))
    if (!answers.some(({ mac }) => mac === answer.mac)) answers.push(answer)
  return makeRound(answers, rounds.length)
}

/** The MACs that answered, each once, in the order of their first answers. */
export function macsOf({ answers }: ArpRound): string[] {
  return uniq(answers.map(({ mac }) => mac))
}
