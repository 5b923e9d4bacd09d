/** The next steps that several findings of check_vip_conflict suggest. `elsewhere` marks a step for another host. */

import { type Action, elsewhere, inspect } from '@lvs/host/findings'
import { quoteWord } from '@lvs/plugin/text'

export function findByMac(device: string, mac: string | undefined): Action {
  return inspect('Find the host by its MAC', `tcpdump -nei ${quoteWord(device)} ether host ${mac}`)
}

export function checkRealServer(vip: string, text = 'Run on the real server'): Action {
  return elsewhere(inspect(text, `check_lvs_realserver --vip ${vip}`))
}

export function showAdverts(device: string): string {
  return `tcpdump -ni ${quoteWord(device)} vrrp`
}

export function adviseSplitBrain(device: string): Action[] {
  return [
    inspect('Run on both directors', 'check_lvs_director'),
    inspect(
      'If both are MASTER, check VRRP (protocol 112) between them',
      `${showAdverts(device)}; nft list ruleset`,
    ),
  ].map(elsewhere)
}
