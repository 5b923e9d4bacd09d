/** The times that people type for `--at`. */

import type { Kind } from '@lvs/plugin'
import { findMidnight, type PastedTime, type Reading, readPastedTime } from './pasted-time.ts'

/** A minute or a second, in milliseconds since the epoch. `to` is not a part of it. */
export interface Span {
  readonly from: number
  readonly to: number
}

/** Finds the latest such time that is not after `now`. With a date, it may lie in the future. */
export type Moment = (now: number) => Span

export const moment: Kind<Moment> = {
  placeholder: 'TIME',
  expected: "a time such as 03:12, '20 min ago', 'yesterday 23:50' or '2026-12-28 23:50'",
  example: '03:12',
  parse(text) {
    const read: Reading = readPastedTime(text)
    return typeof read === 'object' ? now => findSpan(read, now) : readAge(text)
  },
  advise(text) {
    const read: Reading = readPastedTime(text)
    return typeof read === 'string' ? read : undefined
  },
}

const day: number = 86_400_000
const units: Readonly<Record<string, number>> = { s: 1_000, m: 60_000, h: 3_600_000, d: day }

/** `20 min ago` */
function readAge(text: string): Moment | undefined {
  const pattern: RegExp = /^(\d{1,4}) ?([smhd]|(?:sec|second|min|minute|hour|day)s?) ago$/
  const [, number, name = ''] = pattern.exec(text.trim().toLowerCase()) ?? []
  const unit: number | undefined = units[name.charAt(0)]
  if (unit === undefined) return undefined
  const length: number = Math.min(unit, 60_000)
  return now => {
    const from: number = Math.floor((now - Number(number) * unit) / length) * length
    return { from, to: from + length }
  }
}

function findSpan({ clock, hasSeconds, offset, day: named }: PastedTime, now: number): Span {
  const offsetAt = offset === undefined ? localOffset : () => offset
  const today: number = Math.floor((now + offsetAt(now)) / day) * day
  const times: number[] = listMidnights(named, today).flatMap(each => listInstants(each + clock, offsetAt))
  const from: number = times.findLast(each => each <= now) ?? Math.min(...times)
  return { from, to: from + (hasSeconds ? 1000 : 60_000) }
}

/** The oldest first. */
function listMidnights(named: PastedTime['day'], today: number): number[] {
  if (named === undefined) return [today - day, today]
  if (typeof named === 'string') return [named === 'today' ? today : today - day]
  // The last 29 February may be years ago.
  const year: number = new Date(today).getUTCFullYear()
  const years: number[] = named.year === undefined ? [4, 3, 2, 1, 0].map(ago => year - ago) : [named.year]
  return years.flatMap(each => findMidnight(named, each) ?? [])
}

function localOffset(time: number): number {
  return -new Date(time).getTimezoneOffset() * 60_000
}

/** When a clock on the wall shows this time. That happens twice when summer time ends, or never when it begins. */
function listInstants(wall: number, offsetAt: (time: number) => number): number[] {
  const guesses = [wall - offsetAt(wall - day), wall - offsetAt(wall + day)]
  const right = guesses.filter(each => each + offsetAt(each) === wall)
  return right.length > 0 ? right : guesses.slice(0, 1)
}

/** `2026-12-29T03:12:10`, as one word for `--at`. It is in UTC if the local time occurs twice. */
export function writeMoment(time: number): string {
  const wall = time + localOffset(time)
  const isUnique = listInstants(wall, localOffset).every(each => each === time)
  return new Date(isUnique ? wall : time).toISOString().slice(0, 19) + (isUnique ? '' : 'Z')
}

/** `2026-12-29 03:12`, with the seconds if they were typed. */
export function formatSpan({ from, to }: Span): string {
  const local = new Date(from + localOffset(from)).toISOString().replace('T', ' ')
  return local.slice(0, to - from > 1000 ? 16 : 19)
}

/** People forget the quotes in `--at yesterday 23:50`. The second word would be the name of a director. */
export function joinMoment(words: readonly string[], name: string = '--at'): readonly string[] {
  const option = words.findIndex(each => each === name || each.startsWith(`${name}=`))
  if (option < 0) return words
  const at = words[option] === name ? option + 1 : option
  for (const length of [7, 6, 5, 4, 3, 2]) {
    const joined = words.slice(at, at + length).join(' ')
    const text: string = joined.replace(`${name}=`, '')
    // A director may have a name that looks like a zone.
    const isName: boolean = /^(?!utc$)[a-z]{3,}$/.test(text.split(' ').at(-1) ?? '')
    if (readAge(text) || (readPastedTime(text) && !isName)) return words.toSpliced(at, length, joined)
  }
  return words
}
