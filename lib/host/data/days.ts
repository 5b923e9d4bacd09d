import { count } from '@lvs/plugin/text'

/** The month names, as logs and certificates write them. */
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

/** Describes the end of a certificate: `expired 3 days ago`, `expires in 4 days`. */
export function describeDaysLeft(days: number): string {
  return days < 0 ? `expired ${describeDays(-days)} ago` : `expires in ${describeDays(days)}`
}
