/** Writes the next step for hosts that are running, but that the monitoring host or another host cannot reach. */

import { type Action, elsewhere, inspect } from '@lvs/host/findings'
import { joinWords } from '@lvs/plugin/text'
import type { CutOff } from '#diagnose/details.ts'

/**
 * Returns the advice to check firewalls and routes, instead of whether these hosts are running. `from` is the director that
 * cannot reach them, with its `addresses`; undefined for the monitoring host. `sign` is what shows that they are running.
 */
export function adviseCutOff({ hosts, from, sign }: CutOff, addresses: readonly string[] = []): Action {
  const [first = ''] = hosts
  const path = `the firewalls and routes between ${from ?? 'the monitoring host'} and ${joinWords(hosts, 3)}`
  const packets: string =
    from === undefined || addresses[0] === undefined ? 'icmp or icmp6' : `host ${addresses[0]}`
  const text = `Check ${path}. ${first} is running: ${sign}. On ${first}, watch what arrives`
  return elsewhere(inspect(text, `tcpdump -c 20 -ni any ${packets}`))
}
