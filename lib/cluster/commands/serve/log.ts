import { clean } from '@lvs/plugin/text'

/** The log of `lvs-checks serve`: one line for each event, to stderr. systemd adds the time. */
export interface Log {
  event(text: string): void
  /** Logs the same line once an hour at most. For events that may happen with every check. */
  seldom(text: string): void
}

export function openLog(): Log {
  const lastTimes = new Map<string, number>()
  const event = (text: string) => void process.stderr.write(`${clean(text)}\n`)
  process.stderr.on('error', () => undefined)
  return {
    event,
    seldom(text) {
      if (Date.now() - (lastTimes.get(text) ?? 0) < 3_600_000) return
      if (lastTimes.size > 1_000) lastTimes.clear()
      lastTimes.set(text, Date.now())
      event(text)
    },
  }
}
