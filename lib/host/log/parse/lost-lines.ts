/** Detects that the rate limit of journald or rsyslog has dropped messages of keepalived. */

import { fix } from '#findings/action.ts'
import type { LogGap, LogLine } from './event.ts'

const ofJournald = /^Suppressed \d{1,10} messages from \S/
const ofRsyslog = /^im(?:uxsock|journal)\b.* due to rate-limiting/

/** Whether journald or rsyslog reports that it has dropped messages of any program. */
export function isLossNotice(tag: string, text: string): boolean {
  if (tag.startsWith('rsyslogd')) return ofRsyslog.test(text.slice(0, 400))
  return /^(?:systemd-journald?|journal)$/.test(tag) && ofJournald.test(text)
}

/**
 * Returns the last time that messages of keepalived were dropped, or may have been.
 * `pids` are the process ids of keepalived: older versions of rsyslog do not name the program.
 */
export function findLoss(lines: readonly LogLine[], pids: readonly number[]): LogGap | undefined {
  // imjournal has one limit for all programs. selectOwnLines has removed the notices of journald about other units.
  const isOfKeepalived = (text: string) =>
    !text.startsWith('imuxsock') ||
    /keepalived/i.test(text) ||
    pids.includes(Number(/\bpid:? (\d{1,10})/.exec(text)?.[1]))
  const last = lines.findLast(({ source, text }) => source === 'logger' && isOfKeepalived(text))
  return last?.time === undefined ? undefined : { ...explainLoss(last.text), until: last.time }
}

function explainLoss(notice: string): Pick<LogGap, 'text' | 'hint'> {
  if (notice.startsWith('imjournal'))
    return {
      text: 'the rate limit of rsyslog has dropped messages, which may be from keepalived',
      hint: [fix('Raise Ratelimit.Burst of imjournal in /etc/rsyslog.conf')],
    }
  if (notice.startsWith('imuxsock'))
    return {
      text: 'the rate limit of rsyslog has dropped messages of keepalived',
      hint: [fix('Raise SysSock.RateLimit.Burst of imuxsock in /etc/rsyslog.conf')],
    }
  return {
    text: 'the rate limit of journald has dropped messages of keepalived',
    hint: [fix('Raise RateLimitBurst in /etc/systemd/journald.conf')],
  }
}
