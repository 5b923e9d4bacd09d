import { quoteWord } from '@lvs/plugin/text'
import { type Action, elsewhere, look } from '#core/action.ts'

export function findByMac(device: string, mac: string | undefined): Action {
  return look('Find the host by its MAC', `tcpdump -nei ${quoteWord(device)} ether host ${mac}`)
}

export function checkRealServer(vip: string, text = 'Run on the real server'): Action {
  return elsewhere(look(text, `check_lvs_realserver --vip ${vip}`))
}

export function showAdverts(device: string): string {
  return `tcpdump -ni ${quoteWord(device)} vrrp`
}

export function adviseSplitBrain(device: string): Action[] {
  return [
    look('Run on both directors', 'check_lvs_director'),
    look(
      'If both are MASTER, check VRRP (protocol 112) between them',
      `${showAdverts(device)}; nft list ruleset`,
    ),
  ].map(elsewhere)
}
