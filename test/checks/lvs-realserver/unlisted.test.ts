import { expect, test } from 'vitest'
import { isHeldByUnlistedHost } from '../../../lib/checks/lvs-realserver/also-director/gather/own-table.ts'

const [vip, server] = ['192.0.2.10', '192.0.2.21']
const [one, other] = ['02:00:00:00:00:01', '02:00:00:00:00:02']

test.each<
  [title: string, ofVip: string | undefined, ofServer: string | undefined, device: string, expected: boolean]
>([
  ['another host has the VIP', one, other, 'eth0', true],
  ['the real server is dead', one, undefined, 'eth0', true],
  ['the real server has the VIP', one, one, 'eth0', false],
  ['nobody has the VIP', undefined, other, 'eth0', false],
  ['the VIP has a virtual MAC address', '00:00:5e:00:01:33', other, 'eth0', false],
  ['the real server is in another network', one, other, 'eth1', false],
])('the active director is not a real server: %s', (_, ofVip, ofServer, device, expected) => {
  const neighbours = [
    { address: vip, device: 'eth0', mac: ofVip },
    { address: server, device, mac: ofServer },
  ]
  expect(isHeldByUnlistedHost(vip, [server], neighbours)).toBe(expected)
})
