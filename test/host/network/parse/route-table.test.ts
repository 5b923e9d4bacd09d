import { expect, test } from 'vitest'
import { makeRouter, parseRoutes4, parseRoutes6 } from '../../../../lib/host/network/parse/route-table.ts'

/** Of Linux 6.1. */
const table4 = `Iface\tDestination\tGateway \tFlags\tRefCnt\tUse\tMetric\tMask\t\tMTU\tWindow\tIRTT                                                       
eth0\t000200C0\t00000000\t0001\t0\t0\t0\t00FFFFFF\t0\t0\t0                                                                               
*\t160200C0\t00000000\t0005\t0\t0\t0\tFFFFFFFF\t0\t0\t0                                                                                  
eth1\t00000000\t016433C6\t0003\t0\t0\t0\t00000000\t0\t0\t0                                                                               
`
const none = '0'.repeat(32)
const table6 = `20010db8000000000000000000000022 80 ${none} 00 ${none} 00000400 00000001 00000000 00200200       lo
20010db8000000000000000000000000 40 ${none} 00 ${none} 00000100 00000003 00000000 00000001     eth0
${none} 00 ${none} 00 ${none} ffffffff 00000001 00000000 00200200       lo
20010db8000000000000000000000002 80 ${none} 00 ${none} 00000000 00000006 00000000 80200001     eth0
ff000000000000000000000000000000 08 ${none} 00 ${none} 00000100 00000003 00000000 00000001     eth0
`

test('the most specific route counts, also if it drops packets', () => {
  const find = makeRouter([...parseRoutes4(table4), ...parseRoutes6(table6)])
  expect(find('192.0.2.21')).toEqual({
    network: '192.0.2.0/24',
    prefix: 24,
    device: 'eth0',
    hasGateway: false,
  })
  expect(find('192.0.2.22')).toMatchObject({ network: '192.0.2.22/32', device: undefined })
  expect(find('203.0.113.1')).toMatchObject({ device: 'eth1', hasGateway: true })
  expect(find('2001:db8::21')).toMatchObject({ network: '2001:db8::/64', device: 'eth0' })
  expect(find('2001:db8::22')).toMatchObject({ device: undefined })
  expect(find('2001:db8:9::1')).toBeUndefined()
})
