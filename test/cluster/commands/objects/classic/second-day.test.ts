import { expect, test, vi } from 'vitest'
import { success } from '../../../../../lib/host/probes/outcome.ts'
import { makeWorkplace, readFiles, withoutCommand } from './support.ts'

// No test asks a name server.
vi.mock(import('../../../../../lib/host/requests/resolve.ts'), async load => ({
  ...(await load()),
  resolve: async () => success(['192.0.2.2']),
}))

test('a second run names what it adds and removes, and has steps only for those hosts', async () => {
  using place = makeWorkplace()
  await place.run()
  expect((await place.run()).stdout).toContain('No file needs to be installed again')
  place.save({ '192.0.2.10 80': [21, 23] })
  expect((await place.run('--check')).exitCode).toBe(1)
  const { stdout } = await place.run()
  expect(stdout).toMatch(/^Added the host lvs-rs-192.0.2.23, .*\nRemoved the host lvs-rs-192.0.2.22, /m)
  expect(stdout.match(/(?<=scp .* ).*(?=:)/g)).toEqual(['192.0.2.23'])
  expect(stdout).toMatch(/On lvs-rs-192.0.2.22, remove.*\n.*nrpe.d\/lvs-checks-192.0.2.22.cfg/)
  expect((await place.run('--all-steps')).stdout.match(/ scp /g)).toHaveLength(4)
  expect((await place.run('--host', 'lb1=192.0.2.2')).stdout).toContain('rm -f lvs-checks-lb1.cfg')
})

test('after random changes, each file and each command only depends on its own host', async () => {
  using place = makeWorkplace()
  const services = ['192.0.2.10 80', '192.0.2.10 443', '192.0.2.11 80']
  const servers = [21, 22, 23]
  const members = new Set<string>()
  const [texts, commands] = [new Map<string, string>(), new Map<string, string>()]
  let seed: number = 1
  for (let round = 0; round < 15; round++) {
    seed = (seed * 48_271) % 2_147_483_647
    const member = `${services[seed % 3]} ${servers[Math.floor(seed / 3) % 3]}`
    if (!members.delete(member)) members.add(member)
    const pools = services.map(each => [each, servers.filter(end => members.has(`${each} ${end}`))] as const)
    place.save(Object.fromEntries(pools.filter(([, own]) => own.length > 0)))
    expect((await place.run()).exitCode).toBe(0)
    const files = readFiles(place.out)
    for (const end of servers) {
      const text: string = files[`nrpe/lvs-rs-192.0.2.${end}.cfg`] ?? ''
      const own = `${end} ${services.filter(each => members.has(`${each} ${end}`))}`
      expect(text).toBe(texts.getOrInsert(own, text))
    }
    const calls = /host_name +(\S+)\n +service_description +(Real server .*)\n.*-c (\S+)/g
    for (const [, host, name, command = ''] of place.read('nagios/lvs-checks.cfg').matchAll(calls)) {
      expect(command).toBe(commands.getOrInsert(`${host} ${name}`, command))
      expect(files[`nrpe/${host}.cfg`]).toContain(`command[${command}]=`)
    }
  }
  expect(commands.size).toBeGreaterThan(3)
})

const [nagios, icinga, server] = [
  'nagios/lvs-checks.cfg',
  'icinga2/lvs-checks.conf',
  'nrpe/lvs-rs-192.0.2.21.cfg',
]

test.each<[string, RegExp, string, string]>([
  [server, /-p 80/, '$& -w 3', 'check_lvs_realserver: { warning: "3" }'],
  [server, /192.0.2.100/, '$&,192.0.2.7', 'monitoring: [ 192.0.2.7 ]'],
  ['nrpe/lb1.cfg', / --counters/, '', 'check_ipvs_drift: { counters: false }'],
  [nagios, /--pool/, '-w 75: $&', 'pool: { warning: "75:" }'],
  [nagios, /(?<=-p 80 --connections )4/, '8', '192.0.2.10:80: { options: { connections: "8" } }'],
  [nagios, /(?<=check_interval +)1/g, '5', 'interval: 300s'],
  [nagios, /contact_groups/g, 'contacts bob\n$&', 'contacts: { users: [ bob ], groups: [ admins ] }'],
  [nagios, /define host \{[^}]*lb1[^}]*\}/, '', 'existing-hosts: [ lb1 ]'],
  [nagios, /define service \{[^}]*real-servers[^}]*NRPE[^}]*\}/, '', 'lvs-rs-192.0.2.21: [ NRPE ]'],
  [icinga, /"icingaadmins"/g, '"ops"', 'groups: [ ops ]'],
  [icinga, /(?<=^ {2}retry_interval = )20s/gm, '1m', 'retry: 1m'],
  [icinga, /object Host "lb1" \{[^}]*\}/, '', 'existing-hosts: [ lb1 ]'],
  [
    icinga,
    /vars.lvs_ipvs_drift_remote_pool/,
    'vars.lvs_ipvs_drift_remote_critical = "50:"\n$&',
    'critical: "50:"',
  ],
])('an edit of %s is kept, and the printed keys replace it: %s', async (path, old, text, key) => {
  using place = makeWorkplace(path === icinga ? 'icinga2' : 'nagios')
  await place.run()
  const before = withoutCommand(readFiles(place.out))[path]
  place.edit(path, content => content.replace(old, text))
  const edited: string = place.read(path)
  const { exitCode, stdout } = await place.run()
  expect({ exitCode, text: place.read(path) }, stdout).toEqual({ exitCode: 0, text: edited })
  const [, keys = ''] = /values that it has:\n\n(.*?\n)\n/s.exec(stdout) ?? []
  expect(keys, stdout).toContain(key)
  place.edit('site.yaml', content => content + keys)
  expect((await place.run('--replace')).stdout).toMatch(/^LVS OBJECTS OK(?!.*Note)/s)
  expect(withoutCommand(readFiles(place.out))[path]).not.toBe(before)
})

test.each([
  [nagios, { '192.0.2.10 80': [21, 22, 23] }, 'Health checks on lvs-rs-192.0.2.23'],
  [icinga, { '192.0.2.10 80': [21, 22], '192.0.2.10 81': [21] }, 'TCP 81 on lvs-vip-192.0.2.10'],
  [nagios, { '192.0.2.10 80': [22] }, 'on lvs-rs-192.0.2.21 (its NRPE command is gone)'],
  [
    server,
    { '192.0.2.10 80': [21], '192.0.2.11 80': [21] },
    'call check_lvs_realserver_DR_192.0.2.11_lvs-rs-192.0.2.21',
  ],
  [server, { '192.0.2.10 80': [21], '192.0.2.10 81': [21] }, '--port 81 of check_lvs_realserver'],
])('an edited %s that lacks a change is a WARNING: %j', async (path, pools, lost) => {
  using place = makeWorkplace(path === icinga ? 'icinga2' : 'nagios')
  await place.run()
  place.edit(path, content => `${content}# mine\n`)
  place.save(pools)
  const { exitCode, stdout } = await place.run()
  expect({ exitCode, line: stdout.split('\n')[0] }).toEqual({
    exitCode: 1,
    line: expect.stringContaining(lost),
  })
  expect(stdout).not.toContain('keys of the site file')
})
