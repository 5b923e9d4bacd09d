/** Reads a time as mails, logs and `date` write it. Date.parse() would guess the year, the zone, and the order of day and month. */

export interface PastedTime {
  /** Milliseconds since midnight. */
  readonly clock: number
  readonly hasSeconds: boolean
  /** Milliseconds by which its zone is ahead of UTC. undefined for local time. */
  readonly offset: number | undefined
  /** undefined for the latest day with this time. */
  readonly day: 'today' | 'yesterday' | CalendarDay | undefined
}

export interface CalendarDay {
  readonly year: number | undefined
  /** From 1. */
  readonly month: number
  readonly date: number
}

/** The reason if the text has several meanings, and undefined if it has none. */
export type Reading = PastedTime | string | undefined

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

/** Hours ahead of UTC. Some names have several meanings. */
const zones: Readonly<Record<string, readonly number[]>> = {
  ...{ z: [0], utc: [0], gmt: [0], wet: [0], west: [1], bst: [1], cet: [1], cest: [2], eet: [2], eest: [3] },
  ...{ est: [-5], edt: [-4], cst: [-6, 8], cdt: [-5], mst: [-7], mdt: [-6], pst: [-8], pdt: [-7] },
  ...{ msk: [3], ist: [1, 2, 5.5], hkt: [8], jst: [9], kst: [9], aest: [10], aedt: [11] },
}
const hourMs: number = 3_600_000
const maxTextLength: number = 100

export function readPastedTime(written: string): Reading {
  const text: string = written.slice(0, maxTextLength).trim().toLowerCase().replace(/\s+/g, ' ')
  const [whole = '', hours, minutes, seconds, half, zone] = clockPattern.exec(text) ?? []
  const [hour = 0, minute = 0, second = 0] = [hours, minutes, seconds ?? 0].map(Number)
  if (!(hour <= (half ? 12 : 23) && minute < 60 && second < 60)) return undefined
  const rest: string = text.replace(whole, '').replace(/^(?:mon|tue|wed|thu|fri|sat|sun),? /, '')
  const days: PastedTime['day'][] = listDays(rest)
  if (days.length === 0) return undefined
  if (days.length > 1) return 'because the day and the month may be swapped. Write the date as in 2026-12-28'
  const offset: number | undefined = zone === undefined ? undefined : readZone(zone)
  if (Number.isNaN(offset))
    return 'because its time zone is unknown or ambiguous. Omit it, or write it as in +08:00'
  const ofDay: number = half ? (hour % 12) + (half === 'pm' ? 12 : 0) : hour
  const clock: number = ((ofDay * 60 + minute) * 60 + second) * 1000
  return { clock, hasSeconds: seconds !== undefined, offset, day: days[0] }
}

function listDays(text: string): PastedTime['day'][] {
  if (text === '' || text === 'today' || text === 'yesterday') return [text || undefined]
  const found = dayPatterns.flatMap((pattern): CalendarDay | [] => {
    const { year, month = '', date } = pattern.exec(text)?.groups ?? {}
    const day: CalendarDay = {
      year: year === undefined ? undefined : Number(year),
      month: months.indexOf(month) + 1 || Number(month),
      date: Number(date),
    }
    return findMidnight(day, day.year ?? 2000) === undefined ? [] : day
  })
  return found[0]?.month === found[1]?.month ? found.slice(0, 1) : found
}

/** In UTC. undefined if that year lacks the day. */
export function findMidnight({ month, date }: CalendarDay, year: number): number | undefined {
  const time: number = Date.UTC(year, month - 1, date)
  return year >= 1970 && new Date(time).getUTCMonth() === month - 1 ? time : undefined
}

/** NaN unless it has one meaning, or one that this host has in winter or in summer. */
function readZone(zone: string): number {
  const [, sign, hours, minutes = 0] = /([+-])(\d\d):?(\d\d)?/.exec(zone) ?? []
  if (sign !== undefined) return (sign === '-' ? -1 : 1) * (Number(hours) * 60 + Number(minutes)) * 60_000
  const all: readonly number[] = zones[zone] ?? []
  const local: number[] = [0, 6].map(month => -new Date(2026, month).getTimezoneOffset() / 60)
  const [only, other] = all.length > 1 ? all.filter(each => local.includes(each)) : all
  return other === undefined ? Number(only) * hourMs : Number.NaN
}
