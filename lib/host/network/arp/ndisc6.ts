import { sumBy } from 'es-toolkit/math'
import { parseMac } from './mac.ts'
import { type ArpRound, makeRound } from './round.ts'

/** Returns the arguments of ndisc6: it sends one solicitation and collects all responses for `wait` milliseconds. */
export function ndiscArguments(address: string, device: string, wait: number): string[] {
  return ['-m', '-n', '-r', '1', '-w', String(wait), address, device]
}

/** Reads the output of one call of ndisc6; undefined if it does not show that a solicitation was sent. */
export function parseNdisc(stdout: string): ArpRound | undefined {
  const lines = stdout.matchAll(/^Target link-layer address: ([0-9A-Fa-f:]{17})\s*$/gm)
  const macs = [...lines].flatMap(([, text = '']) => parseMac(text) ?? [])
  if (macs.length === 0 && !/^(?:Timed out|No response)\.$/m.test(stdout)) return undefined
  const round = makeRound(
    macs.map(mac => ({ mac })),
    1,
  )
  // Each response has two lines, and the second one names its sender.
  const senders = stdout.match(/^ from \S{1,100}\n/gm)?.length ?? 0
  return senders === macs.length && stdout.endsWith('\n') ? round : { ...round, gap: 'output' }
}

/** Merges consecutive calls of ndisc6, with one solicitation each, into one round. */
export function joinRounds(rounds: readonly ArpRound[]): ArpRound {
  const answers = rounds.flatMap((round, request) => round.answers.map(answer => ({ ...answer, request })))
  const total = (field: 'sent' | 'replies') => sumBy(rounds, round => round[field] ?? 0)
  const gap = rounds.find(round => round.gap !== undefined)?.gap
  return { ...makeRound(answers, total('sent')), replies: total('replies'), ...(gap && { gap }) }
}
