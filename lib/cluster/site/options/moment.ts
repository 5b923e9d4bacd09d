/** The times that people type for `--at`. */

import type { Kind } from '../../../runtime/cli/option.ts'

/** A minute or a second, in milliseconds since the epoch. `to` is not a part of it. */
export interface Span {
  readonly from: number
  readonly to: number
}

/** Finds the latest such time that is not after `now`. With a date, it may lie in the future. */
export type Moment = (now: number) => Span

const pattern: RegExp =
  /^(?:(?:(today|yesterday)|(\d{4}-\d\d-\d\d))(?: +|t|_))?(\d\d?):(\d\d)(?::(\d\d)(?:[.,]\d{1,9})?)? ?(am|pm)? ?(z|utc|[+-]\d\d(?::?\d\d)?)?$/

export const moment: Kind<Moment> = {
  placeholder: 'TIME',
  expected: "a time such as 03:12, 03:12:40, 'yesterday 23:50' or '2026-12-28 23:50'",
  example: '03:12',
  parse(text) {
    const [, word, date, hours, minutes, seconds, half, zone] = pattern.exec(text.trim().toLowerCase()) ?? []
    const [hour, minute, second] = [Number(hours), Number(minutes), Number(seconds ?? 0)]
    if (!(hour <= (half ? 12 : 23) && minute < 60 && second < 60)) return undefined
    const named = date === undefined ? undefined : Date.parse(date)
    if (named !== undefined && (!(named > 0) || !new Date(named).toISOString().startsWith(`${date}`)))
      return undefined
    const clock =
      (((half ? (hour % 12) + (half === 'pm' ? 12 : 0) : hour) * 60 + minute) * 60 + second) * 1000
    const offsetAt = zone === undefined ? localOffset : () => readOffset(zone)
    return now => {
      const today = Math.floor((now + offsetAt(now)) / day) * day
      const days = word ? [word === 'today' ? today : today - day] : named ? [named] : [today - day, today]
      const times = days.flatMap(each => listInstants(each + clock, offsetAt))
      const from = times.findLast(each => each <= now) ?? Math.min(...times)
      return { from, to: from + (seconds === undefined ? 60_000 : 1000) }
    }
  },
}

const day: number = 86_400_000

function localOffset(time: number): number {
  return -new Date(time).getTimezoneOffset() * 60_000
}

function readOffset(zone: string): number {
  const [, sign, hours = 0, minutes = 0] = /([+-])(\d\d):?(\d\d)?/.exec(zone) ?? []
  return (sign === '-' ? -1 : 1) * (Number(hours) * 60 + Number(minutes)) * 60_000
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
  for (const length of [4, 3, 2]) {
    const joined = words.slice(at, at + length).join(' ')
    if (moment.parse(joined.replace(`${name}=`, ''))) return words.toSpliced(at, length, joined)
  }
  return words
}
