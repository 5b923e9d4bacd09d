import { describe, expect, test } from 'vitest'
import { hasUnicast, lintUnicast } from '../../../lib/checks/keepalived-config/host/gather/gather.ts'
import { thisHost } from '../../../lib/host/findings/phrase.ts'
import { parseInterfaces } from '../../../lib/host/network/parse/parse-interfaces.ts'
import { failure, success } from '../../../lib/host/probes/outcome.ts'
import { formatHint } from '../../../lib/plugin/result/action.ts'
import { say } from '../../../lib/plugin/result/phrase.ts'
import { goodConfig, modelOf } from '../../support/keepalived-config.ts'

function hostWith(...addresses: readonly string[]) {
  const info = addresses.map(local => ({
    family: local.includes(':') ? 'inet6' : 'inet',
    local,
    prefixlen: 24,
    scope: local.startsWith('fe80') ? 'link' : 'global',
  }))
  const lo = { ifname: 'lo', ifindex: 1, flags: ['LOOPBACK', 'UP'], addr_info: [] }
  const eth0 = { ifname: 'eth0', ifindex: 2, flags: ['BROADCAST', 'UP'], addr_info: info }
  return success(parseInterfaces(JSON.stringify([lo, eth0])) ?? [])
}

const unicast = (source: string | undefined, ...peers: readonly string[]) =>
  goodConfig.replace(
    '    virtual_ipaddress {',
    `${source === undefined ? '' : `unicast_src_ip ${source}`}\nunicast_peer {\n${peers.join('\n')}\n}\n    virtual_ipaddress {`,
  )
const lint = (text: string, here = hostWith('192.0.2.2', 'fe80::2')) =>
  lintUnicast(modelOf(text), here).map(({ rule, mark }) => `${rule} ${mark?.line}`)

// Tested with keepalived 2.2.7: it logs "bind unicast_src … failed 99", or becomes MASTER beside the other one.
describe('unicast addresses beside those of the host', () => {
  test.each<[string, string, string[]]>([
    ['its own and the other director', unicast('192.0.2.2', '192.0.2.3'), []],
    ['no source, the other director', unicast(undefined, '192.0.2.3'), []],
    ['the source of the other director', unicast('192.0.2.3', '192.0.2.4'), ['unicast-source-elsewhere 15']],
    [
      'a copy of its file',
      unicast('192.0.2.3', '192.0.2.2'),
      ['unicast-source-elsewhere 15', 'unicast-peer-here 17'],
    ],
    ['itself as the only peer', unicast('192.0.2.2', '192.0.2.2'), ['unicast-peer-here 17']],
    ['itself among others, which keepalived accepts', unicast('192.0.2.2', '192.0.2.2', '192.0.2.3'), []],
  ])('%s', (_, text, expected) => {
    expect(lint(text)).toEqual(expected)
  })

  test('only a host that is its own peer is told to edit the file first', () => {
    const hintFor = (peer: string) =>
      formatHint(lintUnicast(modelOf(unicast('192.0.2.3', peer)), hostWith('192.0.2.2'))[0]?.hint)
    expect(hintFor('192.0.2.2')).toMatch(/^Write the address of this host into unicast_src_ip/)
    expect(hintFor('192.0.2.4')).toMatch(/^Restore 192\.0\.2\.3 /)
  })

  test('addresses that cannot be read are not reported as missing', () => {
    const answer = lintUnicast(
      modelOf(unicast('192.0.2.3', '192.0.2.2')),
      failure('missing', 'there is no ip'),
    )
    expect(answer).toEqual([
      { rule: 'interface-unseen', text: say`the addresses of ${thisHost} are unknown: there is no ip` },
    ])
  })

  test('only instances with unicast peers need the addresses', () => {
    expect(hasUnicast(modelOf(goodConfig))).toBe(false)
    expect(hasUnicast(modelOf(unicast('192.0.2.2', '192.0.2.3')))).toBe(true)
    expect(hasUnicast(modelOf(`net_namespace lb\n${unicast('192.0.2.2', '192.0.2.3')}`))).toBe(false)
  })
})
