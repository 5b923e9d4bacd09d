/** Formats a time as `03:12:04` in the time zone of this host, with the date if it is not that of `now`. */
export function formatTime(time: number, now?: number): string {
  const local = (at: number) => new Date(at - new Date(at).getTimezoneOffset() * 60_000).toISOString()
  const [day, clock] = [local(time).slice(0, 10), local(time).slice(11, 19)]
  return now !== undefined && local(now).startsWith(day) ? clock : `${day} ${clock}`
}

/** Formats a day as `14 March` in the time zone of this host. */
export function formatDay(time: number): string {
  const names: string =
    'January February March April May June July August September October November December'
  const date = new Date(time)
  return `${date.getDate()} ${names.split(' ')[date.getMonth()]}`
}
