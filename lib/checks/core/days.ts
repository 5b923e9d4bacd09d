import { count } from '@lvs/plugin/text'

/** As logs and certificates write them. */
export const months = ['Jan', 'Feb', 'Mar', 'Apr', 'May', 'Jun', 'Jul', 'Aug', 'Sep', 'Oct', 'Nov', 'Dec']

/** `3 days`, or hours if there are less than two days. */
export function describeDays(days: number): string {
  return days >= 2 ? count(Math.floor(days), 'day') : count(Math.max(1, Math.floor(days * 24)), 'hour')
}

/** `1 s`, `90 s`, `12 min`, `3 h`, `5 days`. */
export function describeAge(seconds: number): string {
  const whole = Math.max(0, Math.round(seconds))
  if (whole < 120) return `${whole} s`
  if (whole < 7_200) return `${Math.round(whole / 60)} min`
  if (whole < 172_800) return `${Math.round(whole / 3_600)} h`
  return `${Math.floor(whole / 86_400)} days`
}

/** `03:12:04` in the time zone of this host, with the date if it is not that of `now`. */
export function formatTime(time: number, now?: number): string {
  const local = (at: number) => new Date(at - new Date(at).getTimezoneOffset() * 60_000).toISOString()
  const [day, clock] = [local(time).slice(0, 10), local(time).slice(11, 19)]
  return now !== undefined && local(now).startsWith(day) ? clock : `${day} ${clock}`
}

/** `14 March` in the time zone of this host. */
export function formatDay(time: number): string {
  const names: string =
    'January February March April May June July August September October November December'
  const date = new Date(time)
  return `${date.getDate()} ${names.split(' ')[date.getMonth()]}`
}
