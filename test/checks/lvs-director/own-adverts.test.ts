import { expect, test } from 'vitest'
import { listSelfAddressed } from '../../../lib/checks/lvs-director/log/gather.ts'
import { findLogErrors, line } from '../../host/log/parse/support.ts'

const [own, other] = ['192.0.2.2', '192.0.2.3']
const logged = line('(VI_1) WARNING - equal priority advert received from remote host with our IP address.')

test.each([
  ['all directors are peers', { source: own, peers: [own, other] }, []],
  ['the same without unicast_src_ip', { peers: [own, other] }, []],
  ['only the other director is a peer', { source: own, peers: [other] }, ['own-address']],
  ['this director is its only peer', { source: own, peers: [own] }, ['own-address']],
  ['the file is that of the other director', { source: other, peers: [own, other] }, ['own-address']],
  ['another instance lists all directors', { name: 'VI_2', peers: [own, other] }, ['own-address']],
  ['multicast', {}, ['own-address']],
])('adverts from the own address: %s', (_, instance, expected) => {
  const interfaces = [{ addresses: [{ address: own, prefix: 24 }] }]
  const selfAddressed = listSelfAddressed([{ name: 'VI_1', ...instance }], interfaces)
  const troubles = findLogErrors([logged], { now: logged.time ?? 0, selfAddressed })
  expect(troubles.map(({ id }) => id)).toEqual(expected)
})
