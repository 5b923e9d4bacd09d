import { fix } from '@lvs/host/findings'
import { suggestCheck } from '@lvs/host/keepalived-conf'
import type { Balancer } from '#pools/balancer.ts'

/** IPVS as a balancer: how to add a health check, and how to drain a real server. */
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
