import { describe, expect, test } from 'vitest'
import { listRealServers } from '../../../../lib/checks/shared/requests/real-servers/gather.ts'
import { newestVersion } from '../../../../lib/host/keepalived-conf/version.ts'
import { failure, success } from '../../../../lib/host/probes/outcome.ts'
import { sourcesOf } from '../../../support/config-sources.ts'
import { within } from '../../../support/deadline.ts'
import { probesThatAnswer } from '../../../support/probes.ts'

const text = `
virtual_server 192.0.2.10 80 {
    lb_algo rr
    lb_kind DR
    protocol TCP
    real_server 192.0.2.11 80 {
        weight 1
    }
    @lvs2 real_server 192.0.2.12 80 {
    @lvs2 }
}
virtual_server 192.0.2.10 443 {
    lb_algo rr
    lb_kind NAT
    protocol TCP
    real_server 192.0.2.11 8443 {
    }
    real_server 192.0.2.12 8443 {
    }
}
virtual_server 192.0.2.10 53 {
    lb_algo rr
    lb_kind DR
    protocol UDP
    real_server 192.0.2.13 53 {
    }
}
virtual_server_group WEB {
    192.0.2.20-25 80
}
virtual_server group WEB {
    lb_algo rr
    lb_kind TUN
    protocol TCP
    real_server 192.0.2.14 80 {
    }
}
`

async function list(host: string, port: number, options: { id?: string; realserver?: string[] } = {}) {
  const probes = {
    ...probesThatAnswer(failure('missing', 'not asked for')),
    configFiles: (_: string, id: string | undefined) =>
      Promise.resolve(
        success({
          sources: sourcesOf(text),
          configId: id ?? 'lvs1',
          version: newestVersion,
          diagnostics: [],
        }),
      ),
  }
  const realserver = (options.realserver ?? []).map(each => ({ host: each, port: undefined }))
  const given = { realserver, config: 'keepalived.conf', 'config-id': options.id }
  const found = await within(5, deadline => listRealServers(given, { host, port }, probes, deadline))
  return found.ok ? found.value.map(each => `${each.host} ${each.port ?? '-'}`) : found
}

describe('the real servers behind a VIP', () => {
  test.each([
    ['192.0.2.10', 80, ['192.0.2.11 80']],
    ['192.0.2.10', 443, ['192.0.2.11 8443', '192.0.2.12 8443']],
    ['192.0.2.20', 80, ['192.0.2.14 -']],
    ['192.0.2.23', 80, ['192.0.2.14 -']],
  ])('%s %i', async (host, port, expected) => {
    expect(await list(host, port)).toEqual(expected)
  })
  test('for the id of the director', async () => {
    expect(await list('192.0.2.10', 80, { id: 'lvs2' })).toEqual(['192.0.2.11 80', '192.0.2.12 80'])
  })
  test('after those of --realserver, without repetition', async () => {
    const expected = ['192.0.2.99 -', '192.0.2.11 80']
    expect(await list('192.0.2.10', 80, { realserver: ['192.0.2.99', '192.0.2.11'] })).toEqual(expected)
  })
  test.each([
    ['another port', '192.0.2.10', 8080],
    ['another protocol', '192.0.2.10', 53],
    ['another address', '192.0.2.26', 80],
    ['a name', 'www.example.com', 80],
  ])('unknown: %s', async (_, host, port) => {
    expect(await list(host, port)).toMatchObject({
      ok: false,
      kind: 'missing',
      text: expect.stringMatching(/'keepalived.conf'.* TCP$/),
    })
  })
  test('unknown: the file cannot be read', async () => {
    const denied = failure('denied', 'it cannot be read')
    const given = { realserver: [], config: 'keepalived.conf', 'config-id': undefined }
    const vip = { host: '192.0.2.10', port: 80 }
    const found = await within(5, deadline => listRealServers(given, vip, probesThatAnswer(denied), deadline))
    expect(found).toBe(denied)
  })
})
