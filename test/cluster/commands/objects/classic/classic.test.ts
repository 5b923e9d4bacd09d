import { existsSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test, vi } from 'vitest'
import { failure, success } from '../../../../../lib/host/probes/outcome.ts'
import { makeDirectory } from '../../../../support/temporary.ts'
import { classic, copiesOf, objects, readFiles, root, withoutCommand } from './support.ts'

// The names of the directors have addresses, and no test asks a name server.
vi.mock(import('../../../../../lib/host/requests/resolve.ts'), async load => ({
  ...(await load()),
  resolve: async (host: string) =>
    host.startsWith('LVS_') ? failure('missing', 'no such name') : success(['192.0.2.2']),
}))

const shipped: string = join(root, 'nagios-cfg/classic')
const handbook: string[] = ['lvs1', 'lvs2'].map(name => join(shipped, `keepalived/${name}.conf`))
const pair: string[] = copiesOf('dr-handbook')

test.each([
  ['nagios', 'nagios'],
  ['naemon', 'nagios'],
  ['icinga2', 'icinga2'],
])('%s writes the files in nagios-cfg/classic', async (format, directory) => {
  const { files } = await classic(format, handbook)
  expect(withoutCommand(files)).toEqual(withoutCommand(readFiles(shipped, `{${directory},nrpe}/*`)))
})

test('the files have no alarms of the cluster tool, even if the site file asks for them', async () => {
  const directors = handbook.map(path => `{ config: ${path} }`)
  const { files } = await classic('nagios', [], `directors: [${directors}]\nalarms: cluster\ntransport: ssh`)
  expect(withoutCommand(files)).toEqual(withoutCommand(readFiles(shipped, '{nagios,nrpe}/*')))
  expect(Object.values(withoutCommand(files)).join('')).not.toMatch(
    /--about|check_lvs_failover|lvs\d\.conf|notifications_enabled/,
  )
})

test('only real servers behind NAT have parents, and no VIP has a host check', async () => {
  const { files } = await classic('nagios', copiesOf('nat-two-networks'))
  const hosts: string[] = files['nagios/lvs-checks.cfg']?.match(/define host \{\n +use[^}]*/g) ?? []
  const namesWith = (pattern: RegExp) =>
    new Set(hosts.flatMap(host => (pattern.test(host) ? /alias +(\w+)/.exec(host)?.[1] : [])))
  expect(namesWith(/parents/)).toEqual(new Set(['real']))
  expect(namesWith(/lvs-vip-up/)).toEqual(new Set(['VIP', 'LVS']))
  expect(namesWith(/-alive/)).toEqual(new Set(['director', 'real']))
})

test.each([
  ['tun-ipip', '--tunnel ipip'],
  ['tun-gre', '--tunnel gre'],
  ['tun-gue', '--tunnel gue:6080'],
])('the real servers of %s expect the tunnel of the directors', async (shape, option) => {
  const { files } = await classic('nrpe', copiesOf(shape))
  const ofServers = Object.entries(files).filter(([path]) => path.includes('-rs-'))
  expect(ofServers).toHaveLength(2)
  for (const [, text] of ofServers) expect(text).toContain(option)
})

test('each command of a real server has a shorter name, and the first one is check_lvs_realserver', async () => {
  const listCommands = async (...words: string[]) => {
    const { files } = await classic('nrpe', [...words, '--host', 'web1=192.0.2.21'])
    return files['nrpe/web1.cfg']?.match(/(?<=command\[check_lvs_realserver).*?(?=\])/g)
  }
  expect(await listCommands(...pair)).toEqual(['_DR_192.0.2.10_web1', '_DR_192.0.2.10', ''])
  expect(await listCommands(...pair, '--cluster', 'shop')).toEqual(['_DR_192.0.2.10_web1', '_DR_192.0.2.10'])
})

/** The output for one director, whose keepalived.conf is that of the handbook after a change. */
async function classicAfter(change: (config: string) => string, ...words: string[]) {
  using folder = makeDirectory()
  const config: string = change(readFileSync(handbook[0] ?? '', 'utf8'))
  const { files, stdout } = await classic('nagios', [folder.write('keepalived.conf', config), ...words])
  return { files, stdout, objects: files['nagios/lvs-checks.cfg'] }
}

test('two hosts that may be one machine share no file there, and no command with different options', async () => {
  const { objects, stdout } = await classicAfter(config =>
    config.replaceAll('DR', 'NAT').replace('.22 80', '.22 81'),
  )
  const commands = objects?.match(/(?<=-c )check_lvs_realserver.*/g)
  expect(new Set(commands).size).toBe(2)
  expect(new Set(stdout.match(/(?<=scp .*:).*/g)).size).toBe(3)
})

test('--host gives a director its address, and names real servers and VIPs', async () => {
  const rename = (config: string) => config.replace('router_id lvs1', 'router_id LVS_A')
  expect((await classicAfter(rename)).stdout).toContain('run this again with: --host LVS_A=ADDRESS\n')
  const hosts = ['LVS_A=192.0.2.21', 'web=192.0.2.22', 'www=192.0.2.10'].flatMap(each => ['--host', each])
  const { files, stdout, objects } = await classicAfter(rename, ...hosts)
  expect(stdout).not.toMatch(/Warning|Note/)
  expect(objects?.match(/(?<=host_name +)\S+(?=\n +alias)|(?<=address +)\S+/g)?.join(' ')).toBe(
    'LVS_A 192.0.2.21 web 192.0.2.22 www 192.0.2.10 lvs-cluster',
  )
  expect(files['nrpe/LVS_A.cfg']).toMatch(/check_lvs_director.*check_lvs_realserver/s)
  expect(objects).toContain(' www - VIP 192.0.2.10 of lvs\n')
  expect(stdout).toContain(' web:lvs-checks-192.0.2.22.cfg\n')
})

test.each([
  ['url { \n path /up \n }', 'lvs-vip-service!-p 80 --connections 4 -u /up'],
  ['url { \n path /up \n } \n connect_port 9000', 'lvs-vip-service-tcp!-p 80 --connections 4'],
  ['url { \n path /up?token=x \n }', 'lvs-vip-service-tcp!-p 80 --connections 4'],
])('the VIP only gets the page of a health check that it must serve too: %j', async (lines, command) => {
  const { objects } = await classicAfter(config => config.replaceAll('TCP_CHECK {', `HTTP_GET {\n${lines}`))
  expect(objects).toContain(` ${command}\n`)
})

test('--system sets the plugin directory, and the commands in the steps', async () => {
  const { files, stdout } = await classic('nagios', [...pair, '--system', 'redhat'])
  expect(files['nrpe/192.0.2.2.cfg']).toContain('=/usr/lib64/nagios/plugins/check_lvs_director ')
  expect(stdout).toContain('sudo "$(command -v lvs-checks)" permissions --no-door | sudo sh -e')
  expect(stdout).toContain('sudo install -m 644 lvs-checks-*.cfg /etc/nrpe.d/')
  expect(stdout).toContain('sudo nagios4 -v')
})

test('the service of a VIP only asks the real servers if the site file demands it', async () => {
  const site = 'services: { "192.0.2.10:80": { ask-real-servers: true } }'
  const { files } = await classic('nagios', pair, site)
  expect(files['nagios/lvs-checks.cfg']).toContain('--realserver 192.0.2.21:80')
})

test.each([
  ['nagios -o DIR', 'Add --monitoring'],
  ['nagios --monitoring 192.0.2.100', 'Use -o lvs'],
  ['nagios --monitoring 192.0.2.100 -o /etc/nagios4/conf.d', 'Use -o lvs'],
  ['icinga2 --monitoring 192.0.2.100 -o /etc/icinga2/conf.d', 'Use -o lvs'],
  ['nagios --monitoring 192.0.2.100/99 -o DIR', 'an address, a network or a host name'],
  ['nagios --monitoring 192.0.2.100 -o DIR --verify', 'excludes'],
  ['grafana -o DIR', 'is for nagios, icinga2 and nrpe'],
])('%s is refused, and creates nothing', async (call, reason) => {
  using folder = makeDirectory()
  const out: string = join(folder.path, 'lvs')
  const { exitCode, stdout } = await objects(...call.replace('DIR', out).split(' '), '--classic', ...pair)
  expect({ exitCode, stdout }).toEqual({ exitCode: 3, stdout: expect.stringContaining(reason) })
  expect(existsSync(out)).toBe(false)
})
