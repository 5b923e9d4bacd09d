import { type Extras, type Finding, state } from '../../../core/finding.ts'
import { joinWords } from '../../../core/text.ts'
import type { OwnAddress } from '../../../probe/host/own-address.ts'

/**
 * This host has the VIPs that it asked for: the answers do not show what clients get.
 * @param effect completes the sentence: `the ping did not leave it`
 */
export function reportAskedItself(own: readonly OwnAddress[], effect: string, extras: Extras): Finding {
  const devices = [...new Set(own.flatMap(each => each.interface ?? []))]
  const place = devices.length === 0 ? '' : ` (on ${joinWords(devices)})`
  const text = `this host has ${joinWords(own.map(({ address }) => address))} itself${place}, so ${effect}`
  const hint = 'Run this check on the monitoring host, not on a director or a real server'
  return state('UNKNOWN', text, { rule: 'asked-itself', hint, ...extras })
}
