/** An answer to an ARP request or to a neighbour solicitation. */
export interface ArpAnswer {
  /** Lower case with colons. */
  readonly mac: string
  /** Milliseconds since the last request, if the program prints them. */
  readonly time?: number
  /** The request that it followed, counted from 0, if known. */
  readonly request?: number
}

/** Several requests for one address, and the answers in the order in which they arrived. */
export interface Round {
  /** Requests; undefined if the program was killed before it printed their number. */
  readonly sent: number | undefined
  /** At most `answerLimit`, but at least one for each MAC. */
  readonly answers: readonly ArpAnswer[]
  /** The number of all answers. */
  readonly replies: number
  /** Why answers may be missing: the program ends at the first one, or a part of its output is cut or unknown. */
  readonly gap?: 'first-answer' | 'output'
}

const answerLimit = 100
const macLimit = 20

/** Keeps a flood of answers small, without losing a MAC that answers late. */
export function makeRound(answers: readonly ArpAnswer[], sent: number | undefined): Round {
  const known = new Set<string>()
  const kept = answers.filter(({ mac }, at) => {
    const isNew = !known.has(mac) && known.size < macLimit
    if (isNew) known.add(mac)
    return isNew || (at < answerLimit && known.has(mac))
  })
  return { sent, answers: kept, replies: answers.length }
}

/**
 * One round from several programs that have each sent one request at the same time. Each hears the answers to the others too,
 * so the answers are those of the best listener, and those of hosts that it has missed.
 */
export function joinSimultaneous(rounds: readonly Round[]): Round {
  const [best, ...others] = rounds.toSorted((one, other) => other.replies - one.replies)
  const answers = [...(best?.answers ?? [])]
  for (const answer of others.flatMap(each => each.answers))
    if (!answers.some(({ mac }) => mac === answer.mac)) answers.push(answer)
  return makeRound(answers, rounds.length)
}

/** The MACs that answered, each once, in the order of their first answers. */
export function macsOf({ answers }: Round): string[] {
  return [...new Set(answers.map(({ mac }) => mac))]
}

/**
 * True if the address may have moved from one host to another during the round, and perhaps back: one host stopped
 * answering before another began, or there are no more answers than requests. Two hosts that both hold the address
 * both answer each request.
 */
export function mayHaveMoved({ answers, sent, replies }: Round): boolean {
  const order = answers.map(({ mac }) => mac)
  const macs = [...new Set(order)]
  if (macs.length < 2) return false
  if (sent !== undefined && replies <= sent) return true
  return macs.some(one => macs.some(other => other !== one && order.lastIndexOf(one) < order.indexOf(other)))
}

/** True if two hosts answered with the same MAC, as two MASTERs of one virtual router do: each request got two answers. */
export function isAnsweredTwice({ answers, sent }: Round, mac: string): boolean {
  if (sent === undefined || sent < 2) return false
  const own = answers.filter(each => each.mac === mac)
  if (own.some(({ request }) => request === undefined)) return own.length >= 2 * sent
  // At a failover the new MASTER sends several packets without a request. They all follow one request.
  const requests = Array.from({ length: sent }, (_, at) => at)
  return requests.every(at => own.filter(({ request }) => request === at).length >= 2)
}
