import type { Finding } from '../../../core/finding.ts'
import type { Failure } from '../../../probe/outcome.ts'
import { report } from './rules.ts'

/** @param subject comes before the reason: `the ARP settings are unknown` */
export function reportUnreadableSetting(subject: string, { text, hint }: Failure): Finding {
  return report('settings-unreadable', `${subject}: ${text}`, { actions: hint })
}
