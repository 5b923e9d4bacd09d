import { describe, expect, test } from 'vitest'
import { findOffLink } from '../../../lib/checks/lvs-director/path/gather/off-link.ts'
import { listRealServers } from '../../../lib/checks/lvs-director/path/gather/real-servers.ts'
import { parseInterfaces } from '../../../lib/host/network/parse/parse-interfaces.ts'
import { failure, success } from '../../../lib/host/probes/outcome.ts'
import type { Probes } from '../../../lib/host/probes/probes.ts'
import { within } from '../../support/deadline.ts'
import { goodConfig, modelOf } from '../../support/keepalived-config.ts'
import { probesThatAnswer } from '../../support/probes.ts'

describe('real servers', () => {
  const listed = (text: string) => listRealServers(modelOf(text).virtualServers).map(({ address }) => address)

  test('are listed once, with the sorry server', () => {
    expect(listed(goodConfig)).toEqual(['192.0.2.11', '192.0.2.12'])
    expect(listed(goodConfig.replace('protocol TCP', 'protocol TCP\nsorry_server 192.0.2.13 80'))).toEqual([
      '192.0.2.11',
      '192.0.2.12',
      '192.0.2.13',
    ])
  })
})

describe('real servers whose route is read', () => {
  const eth0 = { ifname: 'eth0', ifindex: 2, flags: ['UP'] }
  const own = [
    { family: 'inet', local: '192.0.2.2', prefixlen: 24, scope: 'global' },
    { family: 'inet6', local: '2001:db8::2', prefixlen: 64, scope: 'global' },
  ]
  const interfaces = parseInterfaces(JSON.stringify([{ ...eth0, addr_info: own }])) ?? []

  async function look(
    addresses: readonly string[],
    ping: Awaited<ReturnType<Probes['ping']>>,
    method: 'DR' | 'NAT' | 'TUN' = 'DR',
    routes = '',
  ) {
    const asked: string[] = []
    const probes: Probes = {
      ...probesThatAnswer(failure('missing', 'not asked')),
      ping: () => Promise.resolve(ping),
      readFileStart: path => Promise.resolve(success(Buffer.from(path.endsWith('/route') ? routes : ''))),
      command: (_program, argv) => {
        asked.push(argv.at(-1) ?? '')
        const stdout = JSON.stringify([{ dst: argv.at(-1), gateway: '192.0.2.254', dev: 'eth0' }])
        return Promise.resolve(success({ exitCode: 0, signal: undefined, stdout, stderr: '', cut: false }))
      },
    }
    const servers = addresses.map(address => ({ address, method, of: '192.0.2.10 80' }))
    const found = await within(5, deadline => findOffLink(servers, interfaces, probes, deadline))
    return { asked, found }
  }
  const silent = success({ received: 0, duplicates: 0, damaged: 0, notices: [], redirects: [], times: [] })

  test('none that is in the network of an interface', async () => {
    expect(await look(['192.0.2.77', '2001:db8::77'], silent)).toEqual({ asked: [], found: [] })
  })
  test.each(['NAT', 'TUN'] as const)('none with %s, because it may be behind a router', async method => {
    expect(await look(['198.51.100.5'], silent, method)).toEqual({ asked: [], found: [] })
  })
  test('one in the network of an interface, if its own route leads to a router', async () => {
    const routes = `Iface\tDestination\tGateway
eth0\t000200C0\t00000000\t0001\t0\t0\t0\t00FFFFFF\t0\t0\t0
eth0\t4D0200C0\tFE0200C0\t0007\t0\t0\t0\tFFFFFFFF\t0\t0\t0
`
    const { asked } = await look(['192.0.2.77', '192.0.2.78'], silent, 'DR', routes)
    expect(asked).toEqual(['192.0.2.77'])
  })
  test('at most eight, but the others with the same route are listed', async () => {
    const many = Array.from({ length: 250 }, (_, at) => `198.51.100.${at}`)
    const { asked, found } = await look(many, silent)
    expect(asked).toHaveLength(8)
    expect(found.flatMap(({ address, alike = [] }) => [address, ...alike]).toSorted()).toEqual(
      many.toSorted(),
    )
  })
  test('one whose router does not answer is reported as uncertain', async () => {
    expect((await look(['198.51.100.5'], silent)).found).toMatchObject([
      { gateway: '192.0.2.254', seen: false },
    ])
    const { found } = await look(['198.51.100.5'], failure('missing', 'there is no ping'))
    expect(found).toMatchObject([{ seen: false }])
  })
})
