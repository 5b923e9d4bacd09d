import { expect, test } from 'vitest'
import { listTableSettings } from '../../../lib/balancers/ipvs/settings.ts'
import type { TableService } from '../../../lib/host/ipvs/parse/table.ts'

const service = { kind: 'address', family: 4, protocol: 'TCP', address: '192.0.2.10', port: 80 } as const

test.each([
  [undefined, 'off'],
  [{ timeout: 300, granularity: 32 }, 'on'],
])('a virtual server with the persistence %j has the setting %s', (persistence, expected) => {
  const table = [{ service, scheduler: 'rr', persistence, servers: [] }] as unknown as TableService[]
  expect(JSON.stringify(listTableSettings(table, 1, undefined))).toContain(
    `"name":"persistence","value":"${expected}"`,
  )
})
