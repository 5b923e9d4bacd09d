import { copyFileSync } from 'node:fs'
import { afterAll, beforeAll, beforeEach, expect, test } from 'vitest'
import type { Basket } from '../../../scripts/generate/icinga-director/basket.ts'
import { Network } from '../../support/hosts/network.ts'
import { bootNeeds, systemd } from '../../support/hosts/systemd.ts'
import { icingaDirectorRootOf } from '../../support/icinga-director-root.ts'
import { need } from '../../support/need.ts'
import { Master, readBasket, readBlock } from './master.ts'

const timeout = 900_000

/** `copies` counts the data fields that an import adds if the help of one has changed. */
const variants = [
  { version: '1.10', system: 'debian-12', needs: 'icingaDirector12', file: 'basket.json', copies: 1 },
  { version: '1.11', system: 'debian-13', needs: 'icingaDirector13', file: 'basket.json', copies: 1 },
  { version: '1.11', system: 'debian-13', needs: 'icingaDirector13', file: 'basket-1.11.json', copies: 0 },
] as const

/** The rows that an import must neither copy nor replace, without the data fields. */
const listObjects = `SELECT id, object_name FROM icinga_command UNION ALL SELECT id, object_name FROM icinga_host
  UNION ALL SELECT id, object_name FROM icinga_service UNION ALL SELECT id, CONCAT_WS(' ', object_name, assign_filter) FROM icinga_service_set
  UNION ALL SELECT id, category_name FROM director_datafield_category UNION ALL SELECT host_id, service_id FROM icinga_host_service_blacklist
  UNION ALL SELECT host_id, COUNT(*) FROM icinga_host_field GROUP BY 1 UNION ALL SELECT service_id, COUNT(*) FROM icinga_service_field GROUP BY 1
  UNION ALL SELECT command_id, COUNT(*) FROM icinga_command_field GROUP BY 1 ORDER BY 1, 2`
const listFields = 'SELECT id, varname FROM director_datafield ORDER BY 1'

/** The basket of a later release: another help, another argument, and a change of a service in a set. */
function change(text: string): string {
  const basket: Basket = JSON.parse(text)
  const field = Object.values(basket.Datafield).find(each => each.varname === 'vip_ping_packets')
  Object.assign(field ?? {}, { description: 'A new help.' })
  Object.assign(basket.Command.lvs_basket_vip_ping?.arguments ?? {}, {
    '--packets': undefined,
    '-p': { value: '$vip_ping_packets$' },
  })
  Object.assign(basket.ServiceSet['LVS VIP']?.services.Ping ?? {}, { vars: { vip_ping_timeout: '20' } })
  return JSON.stringify(basket)
}

for (const { version, system, needs, file, copies } of variants)
  need(...bootNeeds, needs)(`${file} in Director ${version}, with the binary but not the package`, () => {
    const network = new Network(systemd, { monitor: '192.0.2.100' })
    const basket: string = readBasket(file)
    let master: Master

    afterAll(() => network[Symbol.asyncDispose]())
    beforeAll(async () => {
      const host = await network.boot('monitor', { isStock: true, root: icingaDirectorRootOf(system).path })
      copyFileSync(
        new URL('../../../dist/lvs-checks', import.meta.url),
        host.path('/usr/local/bin/lvs-checks'),
      )
      await host.shell(`${readBlock('On each host without the package')}systemctl start nginx`)
      master = await Master.setUp(host)
      await master.restore(basket)
      await host.shell(readBlock('On the host with Icinga Web'))
      const imports: string[] = ['site', 'LVS VIP host']
      await master.create('host', 'vip', { imports, address: '127.0.0.1', vars: { vip_ping_packets: '2' } })
      await master.create('host', 'vip6', { imports, address6: '::1' })
      await master.create('host', 'nowhere', { imports })
      await master.create('host', 'single', { imports: ['site'], address: '127.0.0.1' })
      await master.create('serviceset', 'LVS VIP', { host: 'single', imports: ['LVS VIP'] })
      // The button "Deactivate" of a service adds this row.
      await master.query(`INSERT INTO icinga_host_service_blacklist (host_id, service_id)
        SELECT h.id, s.id FROM icinga_host h, icinga_service s WHERE h.object_name = 'single' AND s.object_name = 'HTTP'`)
      await host.shell('mysqldump director >/root/director.sql')
    }, timeout)
    beforeEach(() => master.host.shell('mysql director </root/director.sql').then(() => undefined))

    /** A host without an address must not check the master. */
    const states: Readonly<Record<string, number>> = {
      'vip!Ping': 0,
      'vip!HTTP': 0,
      'vip6!Ping': 0,
      'vip6!HTTP': 0,
      'single!Ping': 0,
      'nowhere!Ping': 3,
      'nowhere!HTTP': 3,
    }

    test('a second import changes nothing', { timeout }, async () => {
      expect(await master.host.shell('icingacli module list')).toMatch(
        new RegExp(`^director +${version}\\.`, 'm'),
      )
      const before: string[][] = [await master.query(listObjects), await master.query(listFields)]
      await master.restore(basket)
      expect([await master.query(listObjects), await master.query(listFields)]).toEqual(before)
    })

    test('a later basket updates the objects, and keeps what the user has set', { timeout }, async () => {
      const [objects, fields] = [await master.query(listObjects), await master.query(listFields)]
      for (const _ of [1, 2]) await master.restore(change(basket))
      expect(await master.query(listObjects)).toEqual(objects)
      expect(await master.query(listFields)).toHaveLength(fields.length + copies)
      expect(await master.readPage('host/edit', 'name=vip')).toContain('A new help.')
      expect(await master.deploy()).toBeUndefined()
      const results = await master.expectStates(states)
      expect(results['vip!Ping']?.argv).toEqual(['--hostname', '127.0.0.1', '--timeout', '20', '-p', '2'])
    })

    test('each template for a VIP passes its values to its mode of the check', { timeout }, async () => {
      const add = (name: string, template: string, vars: object, host = 'vip') =>
        master.create('service', name, { host, imports: [template], vars })
      await add('text', 'LVS HTTP', {
        vip_service_string: ['nginx', '<h1>Welcome to'],
        vip_service_ssl: false,
      })
      await add('tls', 'LVS HTTP', { vip_service_ssl: true })
      await add('tls12', 'LVS HTTP', { vip_service_ssl: true, vip_service_ssl_version: '1.2' })
      await add('tcp', 'LVS TCP', { vip_service_tcp_port: '22', vip_service_tcp_expect: ['SSH'] })
      await add('dns', 'LVS DNS', { vip_service_dns_query: 'www.example.com' })
      await add('udp', 'LVS UDP', { vip_service_udp_port: '7', vip_service_udp_send: 'ping' })
      await add('nrpe', 'LVS Director by NRPE', {}, 'nowhere')
      expect(await master.deploy()).toBeUndefined()
      // Nothing listens on the ports 7, 53 and 443.
      const closed = { 'vip!tls': 2, 'vip!tls12': 2, 'vip!dns': 2, 'vip!udp': 2 }
      const results = await master.expectStates({
        ...states,
        ...closed,
        'vip!text': 0,
        'vip!tcp': 0,
        'nowhere!nrpe': 3,
      })
      expect(results['vip!text']?.argv.slice(2)).toEqual(['--string', 'nginx', '--string', '<h1>Welcome to'])
      expect(results['vip!tls']?.argv.slice(2)).toEqual(['--ssl'])
      expect(results['vip!tls12']?.argv.slice(2)).toEqual(['--ssl=1.2'])
      expect(results['vip6!HTTP']?.argv).toEqual(['--IP-address', '::1'])
      expect(results['nowhere!nrpe']?.output).toContain('The host has no address.')
    })

    test('only a service can replace the IPVS table with a file', { timeout }, async () => {
      await master.create('host', 'lvs1', { imports: ['site'], vars: { lvs_ipvs_drift_table: '/of/host' } })
      const service = { host: 'lvs1', imports: ['LVS IPVS table'], use_agent: false }
      await master.create('service', 'kernel', service)
      await master.create('service', 'copy', { ...service, vars: { lvs_ipvs_drift_table: '/of/service' } })
      expect(await master.deploy()).toBeUndefined()
      const results = await master.checkAll()
      // Neither service runs on the agent.
      expect(results['lvs1!kernel']?.argv).toEqual(['--service-of', 'lvs1'])
      expect(results['lvs1!copy']?.argv).toEqual(['--service-of', 'lvs1', '--table', '/of/service'])
    })

    test('the form of a real server requires its VIP and its port', { timeout }, async () => {
      await master.create('host', 'web1', { imports: ['site', 'LVS real server host'] })
      const form: string = await master.readPage('host/edit', 'name=web1')
      const required = [...form.matchAll(/<label for="var_(\w+)" class="required"/g)].map(([, name]) => name)
      expect(required).toEqual(['lvs_realserver_port', 'lvs_realserver_vip'])
    })

    test.each(['director', 'real server'])(
      'Icinga refuses a %s without an agent',
      { timeout },
      async role => {
        await master.create('host', 'bare', { imports: ['site', `LVS ${role} host`], address: '192.0.2.2' })
        expect(await master.deploy()).toContain("Object 'bare' of type 'Endpoint' does not exist")
      },
    )
  })
