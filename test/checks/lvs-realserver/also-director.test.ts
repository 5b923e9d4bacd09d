import { expect, test } from 'vitest'
import { gatherOwnTable } from '../../../lib/checks/lvs-realserver/also-director/gather/gather.ts'
import { listUnsharedVips } from '../../../lib/checks/lvs-realserver/expected/targets.ts'
import type { DescribedVirtualServer } from '../../../lib/host/keepalived-conf/configuration.ts'
import type { Interface } from '../../../lib/host/network/parse/interface.ts'
import { within } from '../../support/deadline.ts'
import { makeHost } from '../../support/drift.ts'

const vip = '192.0.2.10'

const title = `IP Virtual Server version 1.2.1 (size=4096)
Prot LocalAddress:Port Scheduler Flags
  -> RemoteAddress:Port Forward Weight ActiveConn InActConn
`
const table = (service: string): string => `${title}${service}
  -> C0000202:0050      Route   1      0          0         
  -> C0000203:0050      Route   1      0          0         
`
const sockets = (...bound: readonly string[]): string =>
  `   sl  local_address rem_address   st tx_queue rx_queue tr tm->when retrnsmt   uid  timeout inode ref pointer drops
${bound.map(each => `  1: ${each} 00000000:0000 07 00000000:00000000 00:00000000 00000000     0        0 1 2 0000000000000000 0\n`).join('')}`
const connections = (server: string, state: string): string =>
  `Pro FromIP   FPrt ToIP     TPrt DestIP   DPrt State       Origin Expires
${[1, 2, 3].map(at => `TCP C0000264 961${at} C000020A 0050 ${server} 0050 ${state.padEnd(11)} LOCAL       58\n`).join('')}`

const link = (name: string, flags: readonly string[], ...addresses: readonly string[]) =>
  ({ name, flags, addresses: addresses.map(address => ({ address })) }) as unknown as Interface

/** The director 192.0.2.3, which has the VIP on lo. */
function look(
  files: Readonly<Record<string, string>>,
  more: readonly Interface[] = [],
  ofDirector: string[] = [],
) {
  const { probes } = makeHost({
    files: {
      '/proc/net/ip_vs': table('TCP  C000020A:0050 rr  '),
      '/proc/net/ip_vs_conn_sync': connections('C0000203', 'TIME_WAIT'),
      '/proc/sys/net/ipv4/vs/backup_only': '0\n',
      '/proc/net/udp': sockets(),
      ...files,
    },
  })
  const interfaces = [link('lo', ['LOOPBACK'], vip), link('eth0', [], '192.0.2.3'), ...more]
  return within(20, deadline =>
    gatherOwnTable({ vips: [vip], ofDirector, interfaces, mayBeUnlisted: false }, probes, deadline),
  )
}

test('a standby has sent requests back to the active director', async () => {
  const files = { '/proc/net/ip_vs_conn_sync': connections('C0000202', 'SYN_RECV') }
  const loop = { vips: [vip], director: '192.0.2.2', connections: 3 }
  expect((await look(files))?.loop).toEqual(loop)
  expect((await look({ ...files, '/proc/net/ip_vs': table('FWM  00000003 rr  ') }))?.loop).toEqual(loop)
  expect((await look(files, [link('vrrp.51', [], vip)]))?.loop).toBeUndefined()
  expect(
    (await look({ '/proc/net/ip_vs_conn_sync': connections('C0000202', 'FIN_WAIT') }))?.loop,
  ).toBeUndefined()
})

test('with a hash, the standby chooses itself again', async () => {
  expect((await look({}))?.shared).toEqual([vip])
  expect((await look({ '/proc/net/ip_vs': table('TCP  C000020A:0050 sh  ') }))?.shared).toEqual([])
})

test('backup_only needs the sync daemon, with any group and port', async () => {
  const lookWith = async (bound: string) =>
    (await look({ '/proc/sys/net/ipv4/vs/backup_only': '1\n', '/proc/net/udp': sockets(bound) }))
      ?.lacksBackupDaemon
  expect(await lookWith('00000000:007B')).toBe(true)
  expect(await lookWith('510000E0:2290')).toBeUndefined()
  expect(await lookWith('010101EF:2328')).toBeUndefined()
})

test('a host stays a director after notify_down has stopped its keepalived', async () => {
  expect((await look({ '/proc/net/ip_vs': title }, [], [vip]))?.vips).toEqual([vip])
  expect(await look({ '/proc/net/ip_vs': title })).toBeUndefined()
})

test.each<[string, readonly (readonly string[])[], ReturnType<typeof listUnsharedVips>]>([
  ['its only real server', [['192.0.2.3']], { unshared: [vip] }],
  ['its sorry server', [['192.0.2.21', '192.0.2.22']], { unshared: [vip] }],
  ['on the loopback', [['127.0.0.1', '192.0.2.22']], { unshared: [vip], ofDirector: [vip] }],
  ['one of two', [['192.0.2.2', '192.0.2.3']], {}],
  ['one of two for another port', [['192.0.2.3'], ['192.0.2.2', '192.0.2.3']], {}],
])('which VIPs a standby does without, if it is %s', (_, blocks, expected) => {
  const uses = blocks.map(addresses => ({
    block: { realServers: addresses.map(address => ({ address })) } as unknown as DescribedVirtualServer,
    vips: [vip],
  }))
  expect(listUnsharedVips(uses, new Set(['127.0.0.1', '192.0.2.3']))).toEqual(expected)
})
