import { expect, test } from 'vitest'
import { renderIcingaCommands } from '../../lib/cluster/commands/objects/write/icinga2-commands.ts'
import { registry } from '../../lib/cluster/registry.ts'
import { addUuids, type IcingaObject, makeBasket } from '../../scripts/generate/icinga-director/basket.ts'
import { listServices } from '../../scripts/generate/icinga-director/services.ts'

const checks = await Promise.all(Object.values(registry).map(load => load()))
const basket = makeBasket(checks)
const packaged: string = renderIcingaCommands(checks)
const fields = Object.values(basket.Datafield)

const findField = (name: string) => fields.find(({ varname }) => varname === name)
const listVariables = (value: unknown): string[] =>
  [...JSON.stringify(value).matchAll(/\$(?:service\.vars\.)?((?:lvs|vip)_\w+)\$/g)].map(
    ([, name = '']) => name,
  )

function listLinked(object: Pick<IcingaObject, 'fields'> | undefined, onlyRequired = false): unknown[] {
  return (object?.fields ?? [])
    .filter(link => !onlyRequired || link.is_required === 'y')
    .map(link => basket.Datafield[link.datafield_id]?.varname)
}

test('the commands have names of their own, and the variables of the package', () => {
  for (const [name, command] of Object.entries(basket.Command)) {
    expect(name).toMatch(/^lvs_basket_/)
    expect(packaged).not.toContain(`"${name}"`)
    for (const variable of listVariables(command.arguments)) expect(packaged).toContain(`$${variable}$`)
  }
})

test('each field sets an argument of its command', () => {
  const commands = Object.values(basket.Command)
  for (const command of commands)
    expect(listVariables(command.arguments)).toEqual(expect.arrayContaining(listLinked(command)))
  expect(commands.flatMap(command => listLinked(command))).toEqual(fields.map(({ varname }) => varname))
})

test.each([
  ['lvs_director_since', 'String', 'Default: 15m.'],
  ['lvs_ipvs_drift_per_real_server', 'Boolean', '--per-real-server: '],
  ['lvs_realserver_vip', 'Array', '--vip=ADDRESS: '],
  ['vip_conflict_config', 'String', 'If this field is empty: /etc/keepalived/keepalived.conf.'],
  ['vip_service_ssl', 'Boolean', 'TLS'],
  ['vip_service_tcp_expect', 'Array', '-e, --expect'],
])('%s is a field of the type %s, with its help', (name, type, help) => {
  expect(findField(name)?.datatype).toBe(`Icinga\\Module\\Director\\DataType\\DataType${type}`)
  expect(findField(name)?.description).toContain(help)
})

test('each special option of a service exists', () => {
  for (const {
    address,
    required = [],
    serviceOnly = [],
    notInHostForm = [],
    defaults = {},
    commonOptions,
  } of listServices(checks))
    for (const name of [address ?? [], required, serviceOnly, notInHostForm, Object.keys(defaults)].flat())
      expect(Object.keys(commonOptions)).toContain(name)
})

test('the forms require what a check cannot work without', () => {
  expect(listLinked(basket.HostTemplate['LVS real server host'], true)).toEqual([
    'lvs_realserver_port',
    'lvs_realserver_vip',
  ])
  expect(listLinked(basket.ServiceTemplate['LVS TCP'], true)).toEqual(['vip_service_tcp_port'])
  expect(listLinked(basket.ServiceTemplate['LVS Real server'], true)).toEqual([])
})

test('no variable of a host makes a local check read something else', () => {
  const { lvs_basket_director, lvs_basket_realserver, lvs_basket_ipvs_drift, lvs_basket_vip_conflict } =
    basket.Command
  expect(Object.keys(lvs_basket_director?.arguments ?? expect.fail())).not.toContain('--hostname')
  expect(Object.keys(lvs_basket_realserver?.arguments ?? expect.fail())).not.toContain('--hostname')
  expect(lvs_basket_ipvs_drift?.arguments['--table']?.value).toBe('$service.vars.lvs_ipvs_drift_table$')
  expect(lvs_basket_vip_conflict?.arguments['--hostname']?.value).toBe('$service.vars.vip_conflict_hostname$')
})

test('the sets run the local checks on the agent, and leave their assignment to the user', () => {
  const sets = Object.entries(basket.ServiceSet).map(([set, { services, ...properties }]) => {
    expect(properties).not.toHaveProperty('assign_filter')
    const usesAgent = ({ imports }: IcingaObject) => basket.ServiceTemplate[String(imports)]?.use_agent
    return [
      set,
      Object.fromEntries(Object.entries(services).map(([name, service]) => [name, usesAgent(service)])),
    ]
  })
  expect(Object.fromEntries(sets)).toEqual({
    'LVS director': { Director: true, 'IPVS table': true, 'VIP holders': true },
    'LVS real server': { 'Real server': true },
    'LVS VIP': { Ping: false, HTTP: false },
  })
})

test('only the basket for Director 1.11 has UUIDs, and they never change', () => {
  expect(JSON.stringify(basket)).not.toContain('"uuid"')
  const withUuids = Object.values(addUuids(basket).Datafield)
  expect(new Set(withUuids.map(({ uuid }) => uuid)).size).toBe(fields.length)
  expect(withUuids.find(({ varname }) => varname === 'lvs_realserver_vip')?.uuid).toBe(
    '63c7314f-cc00-502d-b528-30fe72b52347',
  )
})
