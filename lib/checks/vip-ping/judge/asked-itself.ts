import { elsewhere, fix } from '../../../core/action.ts'
import type { About, Extras, Finding } from '../../../core/finding.ts'
import { askingHost, say } from '../../../core/phrase.ts'
import { joinWords } from '../../../core/text.ts'
import type { OwnAddress } from '../../../probe/host/own-address.ts'
import { report } from '../rules.ts'

/**
 * This host has the VIPs that it asked for: the answers do not show what clients get.
 * @param effect completes the sentence: `the ping did not leave it`
 */
export function reportAskedItself(
  own: readonly OwnAddress[],
  effect: string,
  extras: Extras & { readonly about: About },
): Finding {
  const devices = [...new Set(own.flatMap(each => each.interface ?? []))]
  const place = devices.length === 0 ? '' : ` (on ${joinWords(devices)})`
  const text = say`${askingHost} has ${joinWords(own.map(({ address }) => address))} itself${place}, so ${effect}`
  const actions = [
    elsewhere(fix('Run this check on the monitoring host, not on a director or a real server')),
  ]
  return report('asked-itself', text, { actions, ...extras })
}
