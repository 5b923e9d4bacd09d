import { expect, test } from 'vitest'
import { listOffers } from '../../../../lib/cluster/commands/init/offers.ts'
import { siteOf, sourceOf } from '../../../support/plan.ts'

const offer = (line: string, method: string, path: string): string[] => {
  const instance = `vrrp_instance VI {\ninterface eth0\nvirtual_router_id 1\n${line}\nvirtual_ipaddress {\n192.0.2.10\n}\n}\n`
  const server = `real_server 192.0.2.21 80 {\nHTTP_GET {\nurl {\npath ${path}\n}\n}\n}`
  const virtual = `virtual_server 192.0.2.10 80 {\nprotocol TCP\nlb_kind ${method}\n${server}\n}\n`
  return listOffers([sourceOf(instance + virtual)], [])
}

test('a cluster that cannot need a declaration gets no offer', () => {
  expect(offer('', 'NAT', '/health')).toEqual([])
})

test('the offers are comments, and valid without their first characters', () => {
  const lines: string[] = offer('notify_master /bin/start', 'DR', '/primary')
  expect(siteOf(`${lines.join('\n')}\ncluster: shop`).options).toEqual({})
  const active = siteOf(
    lines
      .slice(1)
      .map(line => line.slice(2))
      .join('\n'),
  )
  expect(active).toMatchObject({
    'set-up-at-failover': true,
    options: {
      check_ipvs_drift: { 'role-checks': true },
      check_lvs_realserver: { 'assume-rule': ['redirect'] },
    },
  })
})
