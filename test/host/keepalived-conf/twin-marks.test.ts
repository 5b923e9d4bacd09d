import { expect, test } from 'vitest'
import { readConfig } from '../../../lib/host/keepalived-conf/read.ts'
import { findTwinMarks } from '../../../lib/host/keepalived-conf/twin-marks.ts'
import { sourcesOf } from '../../support/config-sources.ts'

/** Each server is `MARK METHOD ADDRESS PORT`. */
function read(servers: string) {
  const blocks = servers.split(', ').map(each => {
    const [mark, method, address, port] = each.split(' ')
    return `virtual_server fwmark ${mark} {\nlb_kind ${method}\nreal_server 192.0.2.${address} ${port} {\n}\n}\n`
  })
  return readConfig(sourcesOf(blocks.join('')), { configId: 'lvs1' }).model
}

test.each([
  ['3 DR 21 80', '4 DR 21 80', ['3 4']],
  ['3 DR 21 80', '4 NAT 21 80', ['3 4']],
  ['3 DR 21 80', '4 DR 22 80', []],
  ['3 NAT 21 80', '4 NAT 21 443', []],
  ['3 NAT 21 80, 5 NAT 21 443', '4 NAT 21 443, 6 NAT 21 80', ['3 6', '5 4']],
  ['3 NAT 21 80, 5 NAT 21 443', '4 DR 21 80', []],
])('the twins of %s and %s are %j', (here, there, twins) => {
  expect(findTwinMarks(read(here), read(there)).map(({ own, peer }) => `${own} ${peer}`)).toEqual(twins)
})
