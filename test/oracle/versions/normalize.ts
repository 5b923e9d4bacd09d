/** Lines of keepalived in the syslog of BusyBox. */
const logged = /^\w{3} [ \d]\d (\d\d):(\d\d):(\d\d) (\S+ \S+ Keepalived.*)$/
const daySeconds = 86_400

/**
 * Joins the logs of several hosts. The first line becomes `Jan  1 00:00:00`. Lines of other programs disappear, and so does
 * everything that differs between two machines: the clock, the kernel, the processor.
 */
export function normalize(logs: readonly string[]): string {
  const lines = logs.flatMap(log =>
    log.split('\n').flatMap(line => {
      const [, hours, minutes, seconds, text] = logged.exec(line) ?? []
      if (text === undefined) return []
      return [
        { at: Number(hours) * 3600 + Number(minutes) * 60 + Number(seconds), text: withoutMachine(text) },
      ]
    }),
  )
  // A scene takes less than a minute. If it began just before midnight, its small times are the later ones.
  const isOverMidnight = lines.some(({ at }) => at > daySeconds - 60)
  const after = (at: number) => (isOverMidnight && at < 60 ? at + daySeconds : at)
  const began = Math.min(...lines.map(({ at }) => after(at)))
  return lines
    .map(({ at, text }) => ({ after: after(at) - began, text }))
    .toSorted((one, another) => one.after - another.after)
    .map(({ after, text }) => `Jan  1 ${new Date(after * 1000).toISOString().slice(11, 19)} ${text}\n`)
    .join('')
}

function withoutMachine(text: string): string {
  return text
    .replace(
      /: +(?:Running on|WARNING - keepalived was buil[dt] for newer) Linux .*/,
      ': Running on Linux 6.1.0 #1 SMP PREEMPT_DYNAMIC (built for Linux 6.1.0)',
    )
    .replace(/(?:CPU usage|Stopped - used) .*/, usage => usage.replace(/\d+\.\d{6}/g, '0.001000'))
}
