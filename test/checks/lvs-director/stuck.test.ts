import { expect, test } from 'vitest'
import type { ExpectedInstance } from '../../../lib/checks/lvs-director/facts.ts'
import { summarizeDirectorLog } from '../../../lib/checks/lvs-director/log/summarize.ts'
import { findStuckInstances } from '../../../lib/checks/lvs-director/roles/gather/log-errors.ts'
import { failure, success } from '../../../lib/host/probes/outcome.ts'
import { line } from '../../host/log/parse/support.ts'
import { probesThatAnswer } from '../../support/probes.ts'

// The lines and the sockets are those of keepalived 2.2.7, after `ip link del eth0` and a new eth0.
const created = [
  '(WEB) Entering BACKUP STATE (init)',
  'Netlink reports eth0 down',
  '(WEB) Entering FAULT STATE',
  'Interface eth0 deleted',
  'Netlink reports eth0 up',
  '(WEB) Entering BACKUP STATE',
]
const title =
  '  sl  local_address rem_address   st tx_queue rx_queue tr tm->when retrnsmt   uid  timeout inode ref pointer drops\n'
const socket = (local: string): string =>
  `  12: ${local} 00000000:0000 07 00000000:00000000 00:00000000 00000000     0        0 35617 2 000000001b967b5f 0\n`
const [sending, own, other, ofPing] = ['00000000:0070', '020200C0:0070', '026433C6:0070', '00000000:0001']

const now = 1_800_000_000_000
const instance: ExpectedInstance = {
  name: 'WEB',
  interface: 'eth0',
  vips: [],
  source: '192.0.2.2',
  peers: ['192.0.2.1'],
}

test.each<[string, boolean, readonly string[], readonly string[], number?]>([
  ['it has no socket', true, created, []],
  ['only ping has a socket', true, created, [ofPing]],
  ['only an instance on another interface has sockets', true, created, [sending, other]],
  ['it has opened its sockets again', false, created, [sending, own]],
  ['it has just become BACKUP', false, created, [], 1],
  ['the interface is still missing', false, created.slice(0, 4), []],
  ['keepalived was reloaded since', false, [...created, 'Reloading ...'], []],
  ['another interface was deleted', false, created.map(each => each.replace('eth0', 'veth7')), []],
])('%s: stuck is %s', async (_, isStuck, texts, sockets, seconds = 7200) => {
  const lines = texts.map(text => line(text, { time: now - seconds * 1000 }))
  const reading = { from: 'the journal', lines, completeSince: 0, knowsKeepalived: true, unread: [] }
  const probes = {
    ...probesThatAnswer(failure('missing', 'it does not exist')),
    readFile: async () => success(Buffer.from(title + sockets.map(socket).join(''))),
  }
  const found = await findStuckInstances(
    [instance],
    summarizeDirectorLog(reading, now - 900_000, 0, { now }),
    now,
    probes,
  )
  expect(found.map(({ device }) => device)).toEqual(isStuck ? ['eth0'] : [])
})
