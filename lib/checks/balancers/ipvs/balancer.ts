import { fix } from '#core/action.ts'
import { suggestCheck } from '#parsers/keepalived/virtual-server/suggest-check.ts'
import type { Balancer } from '../balancer.ts'

export const ipvs: Balancer = {
  name: 'IPVS',
  noun: 'real server',
  addHealthCheck: (_, services = []) => `Add ${suggestCheck(services)} to its real_server`,
  switchServers({ to, directors, subject }) {
    if (to === 'maintenance') return undefined
    if (to === 'ready') return fix(`Give ${subject} its weight back`)
    const text: string = `Set the weight of ${subject} to 0 in keepalived.conf of ${directors}, then run there`
    return fix(text, 'systemctl reload keepalived')
  },
}
