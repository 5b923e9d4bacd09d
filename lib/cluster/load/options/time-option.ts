/** Parses and formats the times that people type or paste for `--at`. */

import { readZone } from '@lvs/host/data'
import type { OptionValueType } from '@lvs/plugin'

/** A minute or a second, in milliseconds since the epoch. `to` is not a part of it. */
export interface TypedTimeSpan {
  readonly from: number
  readonly to: number
}

/** A parsed time: returns the latest matching span that is not after `now`. With a date, it may lie in the future. */
export type TimeResolver = (now: number) => TypedTimeSpan

/** The value of `--at`. `advise` explains why an ambiguous time is refused. */
export const moment: OptionValueType<TimeResolver> = {
  placeholder: 'TIME',
  expected: "a time such as 03:12, '20 min ago', 'yesterday 23:50' or '2026-12-28 23:50'",
  example: '03:12',
  parse(text) {
    const read: TimeParseResult = readPastedTime(text)
    return typeof read === 'object' ? now => findSpan(read, now) : readAge(text)
  },
  advise(text) {
    const read: TimeParseResult = readPastedTime(text)
    return typeof read === 'string' ? read : undefined
  },
}

const dayMs: number = 86_400_000
const units: Readonly<Record<string, number>> = { s: 1_000, m: 60_000, h: 3_600_000, d: dayMs }

/** Parses a relative time such as `20 min ago`. It stands for a whole minute, or for a second if that is its unit. */
function readAge(text: string): TimeResolver | undefined {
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

/**
 * Returns the latest span with this time that is not after `now`, or else the earliest one.
 * A midnight and a `wall` time are local times, counted as if they were UTC. Subtracting the offset gives the instant.
 */
function findSpan({ clock, hasSeconds, offset, day: named }: PastedTime, now: number): TypedTimeSpan {
  const offsetAt = offset === undefined ? localOffset : () => offset
  const today: number = Math.floor((now + offsetAt(now)) / dayMs) * dayMs
  const times: number[] = listMidnights(named, today).flatMap(midnight =>
    listInstants(midnight + clock, offsetAt),
  )
  const from: number = times.findLast(time => time <= now) ?? Math.min(...times)
  return { from, to: from + (hasSeconds ? 1000 : 60_000) }
}

/** Lists the midnights of the days that may be meant, the oldest first. */
function listMidnights(named: PastedTime['day'], today: number): number[] {
  if (named === undefined) return [today - dayMs, today]
  if (typeof named === 'string') return [named === 'today' ? today : today - dayMs]
  // The last 29 February may be years ago.
  const year: number = new Date(today).getUTCFullYear()
  const years: number[] = named.year === undefined ? [4, 3, 2, 1, 0].map(ago => year - ago) : [named.year]
  return years.flatMap(year => findMidnight(named, year) ?? [])
}

function localOffset(time: number): number {
  return -new Date(time).getTimezoneOffset() * 60_000
}

/**
 * Lists the instants at which a wall clock shows this time. That happens twice when summer time ends.
 * A time that is skipped when it begins gets the offset of the day before.
 */
function listInstants(wall: number, offsetAt: (time: number) => number): number[] {
  const guesses = [wall - offsetAt(wall - dayMs), wall - offsetAt(wall + dayMs)]
  const right = guesses.filter(guess => guess + offsetAt(guess) === wall)
  return right.length > 0 ? right : guesses.slice(0, 1)
}

/** Formats a time as one word for `--at`: `2026-12-29T03:12:10`. It is in UTC if the local time occurs twice. */
export function writeMoment(time: number): string {
  const wall = time + localOffset(time)
  const isUnique = listInstants(wall, localOffset).every(instant => instant === time)
  return new Date(isUnique ? wall : time).toISOString().slice(0, 19) + (isUnique ? '' : 'Z')
}

/** Formats a span as `2026-12-29 03:12`, with the seconds if they were typed. */
export function formatSpan({ from, to }: TypedTimeSpan): string {
  const local = new Date(from + localOffset(from)).toISOString().replace('T', ' ')
  return local.slice(0, to - from > 1000 ? 16 : 19)
}

/** Joins the words of an unquoted time, as in `--at yesterday 23:50`. Otherwise the second word would be the name of a director. */
export function joinMoment(words: readonly string[], name: string = '--at'): readonly string[] {
  const option = words.findIndex(word => word === name || word.startsWith(`${name}=`))
  if (option < 0) return words
  const at = words[option] === name ? option + 1 : option
  // The longest time wins. A time has at most 7 words.
  for (const length of [7, 6, 5, 4, 3, 2]) {
    const joined = words.slice(at, at + length).join(' ')
    const text: string = joined.replace(`${name}=`, '')
    // A director may have a name that looks like a zone.
    const isName: boolean = /^(?!utc$)[a-z]{3,}$/.test(text.split(' ').at(-1) ?? '')
    if (readAge(text) || (readPastedTime(text) && !isName)) return words.toSpliced(at, length, joined)
  }
  return words
}

/**
 * A time as e-mails, logs and `date` write it.
 * Date.parse() is not used, because it would guess the year, the zone, and the order of day and month.
 */
interface PastedTime {
  /** Milliseconds since midnight. */
  readonly clock: number
  readonly hasSeconds: boolean
  /** Milliseconds by which its zone is ahead of UTC. undefined for local time. */
  readonly offset: number | undefined
  /** undefined for the latest day with this time. */
  readonly day: 'today' | 'yesterday' | CalendarDay | undefined
}

interface CalendarDay {
  readonly year: number | undefined
  /** From 1. */
  readonly month: number
  readonly date: number
}

/** The parsed time; or the reason if the text has several meanings; or undefined if it is not a time. */
type TimeParseResult = PastedTime | string | undefined

/**
 * Matches the time of day in a lower-case text. It follows a space, `_`, the `t` of ISO 8601, or the colon in
 * `28/dec/2026:23:50`. The groups are hours, minutes, seconds (without a fraction), am or pm, and the zone.
 */
const clockPattern: RegExp =
  /(?:^|[ _]|(?<=\d|day)t|(?<=\/\d{4}):)(\d\d?):(\d\d)(?::(\d\d)(?:[.,]\d{1,9})?)?(?: ?([ap]m))?(?: ?([+-]\d\d(?::?\d\d)?|z|utc|msk|[a-z]{2,3}t))?(?= |$)/
const months: readonly string[] = 'jan feb mar apr may jun jul aug sep oct nov dec'.split(' ')
const dayPatterns: readonly RegExp[] = [
  /^(?<year>\d{4})[-/](?<month>\d\d)[-/](?<date>\d\d)$/,
  /^(?<month>[a-z]{3}) (?<date>\d\d?),?(?: (?<year>\d{4}))?$/,
  /^(?<date>\d\d?)[ /-](?<month>[a-z]{3})(?:[ /-](?<year>\d{4}))?$/,
  /^(?<date>\d\d?)\.(?<month>\d\d?)\.(?<year>\d{4})$/,
  // Nagios writes these two in the same way, with date_format us and euro.
  /^(?<month>\d\d?)[-/](?<date>\d\d?)[-/](?<year>\d{4})$/,
  /^(?<date>\d\d?)[-/](?<month>\d\d?)[-/](?<year>\d{4})$/,
]

const maxTextLength: number = 100

/** Parses the time of day, and then the rest of the text as the day, without a leading weekday. */
function readPastedTime(written: string): TimeParseResult {
  const text: string = written.slice(0, maxTextLength).trim().toLowerCase().replace(/\s+/g, ' ')
  const [whole = '', hours, minutes, seconds, amOrPm, zone] = clockPattern.exec(text) ?? []
  const [hour = 0, minute = 0, second = 0] = [hours, minutes, seconds ?? 0].map(Number)
  // Without a match, the numbers are NaN, which fails too.
  if (!(hour <= (amOrPm ? 12 : 23) && minute < 60 && second < 60)) return undefined
  const rest: string = text.replace(whole, '').replace(/^(?:mon|tue|wed|thu|fri|sat|sun),? /, '')
  const days: PastedTime['day'][] = listDays(rest)
  if (days.length === 0) return undefined
  if (days.length > 1) return 'because the day and the month may be swapped. Write the date as in 2026-12-28'
  const offset: number | undefined = zone === undefined ? undefined : findOffset(zone)
  if (Number.isNaN(offset))
    return 'because its time zone is unknown or ambiguous. Omit it, or write it as in +08:00'
  const ofDay: number = amOrPm ? (hour % 12) + (amOrPm === 'pm' ? 12 : 0) : hour
  const clock: number = ((ofDay * 60 + minute) * 60 + second) * 1000
  return { clock, hasSeconds: seconds !== undefined, offset, day: days[0] }
}

/** Lists the days that a text may mean: none if it is invalid, and two for `01/02/2026`. An empty text gives `[undefined]`. */
function listDays(text: string): PastedTime['day'][] {
  if (text === '' || text === 'today' || text === 'yesterday') return [text || undefined]
  const found = dayPatterns.flatMap((pattern): CalendarDay | [] => {
    const { year, month = '', date } = pattern.exec(text)?.groups ?? {}
    const day: CalendarDay = {
      year: year === undefined ? undefined : Number(year),
      month: months.indexOf(month) + 1 || Number(month),
      date: Number(date),
    }
    // 2000 is a leap year, so 29 February passes without a year.
    return findMidnight(day, day.year ?? 2000) === undefined ? [] : day
  })
  return found[0]?.month === found[1]?.month ? found.slice(0, 1) : found
}

/** Returns the midnight of a day in UTC, or undefined if that year lacks the day. */
function findMidnight({ month, date }: CalendarDay, year: number): number | undefined {
  const time: number = Date.UTC(year, month - 1, date)
  return year >= 1970 && new Date(time).getUTCMonth() === month - 1 ? time : undefined
}

/**
 * Returns the offset of a time zone in milliseconds.
 * NaN unless the zone has one meaning, or one that this host has in winter or in summer.
 */
function findOffset(zone: string): number {
  // The offsets of this host in January and in July.
  const local: number[] = [0, 6].map(month => -new Date(2026, month).getTimezoneOffset())
  const [only, other] = readZone(zone.toUpperCase(), local)
  return other === undefined ? Number(only) * 60_000 : NaN
}
