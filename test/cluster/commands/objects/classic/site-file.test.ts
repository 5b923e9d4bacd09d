import { expect, test, vi } from 'vitest'
import { parse } from 'yaml'
import { readOwnConfiguration } from '../../../../../lib/cluster/commands/objects/publish/earlier-output.ts'
import { success } from '../../../../../lib/host/probes/outcome.ts'
import { siteOf } from '../../../../support/plan.ts'
import { makeWorkplace, objects, readFiles } from './support.ts'

// No test asks a name server.
vi.mock(import('../../../../../lib/host/requests/resolve.ts'), async load => ({
  ...(await load()),
  resolve: async () => success(['192.0.2.2']),
}))
vi.mock(import('../../../../../lib/cluster/commands/objects/publish/earlier-output.ts'), async load => ({
  ...(await load()),
  readOwnConfiguration: vi.fn(() => []),
}))

const unknown = ['fwmark 1 {\nprotocol TCP', '192.0.2.10 5000 {\nprotocol UDP']
  .map(head => `virtual_server ${head}\nlb_algo rr\nlb_kind DR\nreal_server 192.0.2.21 0 {\n}\n}\n`)
  .join('')
const example: RegExp = /^( *)#(?=\S)/gm

test('each example and each question is valid alone, and all together', async () => {
  using place = makeWorkplace()
  place.save({ '192.0.2.10 80': [21, 22] }, unknown)
  await place.run('--anyway')
  const text: string = place.read('site.yaml')
  const places: number[] = [...text.matchAll(example)].map(({ 0: found, index }) => index + found.length - 1)
  expect(places).toHaveLength(10)
  for (const at of places) expect(siteOf(text.slice(0, at) + text.slice(at + 1)).notes).toBeUndefined()
  place.edit('site.yaml', old => old.replace(example, '$1'))
  expect(parse(place.read('site.yaml')).directors[0]).toEqual({ name: 'lb1', address: 'lb1' })
  const { exitCode, stdout } = await place.run('--anyway')
  expect({ exitCode, stdout }).toEqual({ exitCode: 0, stdout: expect.not.stringMatching(/Note|To monitor/) })
  expect(place.read('nagios/lvs-checks.cfg')).toContain('-w 75: -c 50: --pool 192.0.2.10:80')
  expect(place.read('nrpe/lvs-rs-192.0.2.21.cfg')).toContain('-w 2 -c 4')
  expect(place.read('nrpe/lvs-rs-192.0.2.22.cfg')).not.toContain('-w')
})

test('the printed questions can be appended to the site file', async () => {
  using place = makeWorkplace()
  place.save({ '192.0.2.10 80': [21, 22] }, unknown)
  const [lines] = /^services:\n(?: .*\n)+/m.exec((await place.run('--anyway')).stdout) ?? []
  place.edit('site.yaml', old => old + lines)
  expect((await place.run('--anyway')).stdout).toContain('UDP 5000')
})

test('the site file stays, and its names win over the copies, but not over --host', async () => {
  using place = makeWorkplace()
  await place.run('--host', 'web1=192.0.2.21')
  place.edit('site.yaml', old =>
    old.replace('name: lb1', 'name: front1').replace('.100 ]', '.100, 192.0.2.101 ]'),
  )
  const edited: string = place.read('site.yaml')
  await place.run()
  expect(place.read('nrpe/web1.cfg')).toContain('allowed_hosts=192.0.2.100,192.0.2.101\n')
  const files = readFiles(place.out)
  expect(Object.keys(files)).toContain('nrpe/front1.cfg')
  const { stdout } = await place.run('--host', 'app1=192.0.2.21', '--monitoring', '192.0.2.200')
  expect(stdout).toContain('--host app1=192.0.2.21 overrides the name web1')
  expect(place.read('nrpe/app1.cfg')).toContain('allowed_hosts=192.0.2.100,192.0.2.200\n')
  expect(place.read('site.yaml')).toBe(edited)
})

test('the mode of a site file decides', async () => {
  using place = makeWorkplace()
  await place.run()
  const words = ['nagios', ...place.copies, '--site', `${place.out}/site.yaml`, '-o', place.out]
  expect((await objects(...words)).stdout).toContain('nagios/lvs-checks.cfg')
  place.edit('site.yaml', old => old.replace('mode: classic', 'mode: cluster'))
  expect((await place.run()).stdout).toMatch(/UNKNOWN - .*is for the cluster tool/)
})

test('directors keep the names of their router_id if earlier files have them', async () => {
  using place = makeWorkplace()
  const site: string = place.write('own.yaml', 'cluster: lvs')
  await place.run('--site', site, '--host', 'R150=192.0.2.2')
  await place.run()
  expect(place.read('site.yaml')).toContain('{ name: R100, address: R100 }')
})

test('an entry for something that is gone is a note, and changes no file', async () => {
  using place = makeWorkplace()
  await place.run()
  const files = readFiles(place.out)
  const entries: string[] = [
    'real-servers: { old: [192.0.2.99] }',
    'hosts: { old: { options: { check_lvs_realserver: { warning: 2 } } } }',
    'existing-hosts: [old]',
    'existing-services: { old: [NRPE] }',
    'unreachable-hosts: [old]',
    'systems: { old: redhat }',
    'vips: { 192.0.2.19: { name: www } }',
    'services: { "192.0.2.19:80": {}, "192.0.2.10:81": { check: tcp, pool: {} }, fwmark 7: { address: 192.0.2.18, port: 80 } }',
  ]
  place.edit('site.yaml', old => old + entries.join('\n'))
  const { exitCode, stdout } = await place.run()
  expect(stdout.match(/^Note: .* does not have/gm), stdout).toHaveLength(entries.length)
  expect({ exitCode, files: readFiles(place.out) }).toEqual({ exitCode: 0, files })
})

test('a section may be repeated, but a key cannot have two values', () => {
  const site = siteOf(
    'check: { retry: 5 }\nexisting-hosts: [a]\ncheck: { attempts: 2, retry: 5 }\nexisting-hosts: [b]',
  )
  expect(site).toMatchObject({ check: { retry: 5, attempts: 2 }, 'existing-hosts': ['a', 'b'] })
  expect(() => siteOf('check: { retry: 5 }\ncheck: { retry: 6 }')).toThrow('must be unique')
})

test('hosts that Nagios has already are a warning, whose lines can be appended', async () => {
  using place = makeWorkplace()
  const own = `define host{\nhost_name lb1\n}\ndefine host {\nhost_name app ; mine\naddress 192.0.2.21\n}
define service {\nhost_name app\nservice_description NRPE\n}`
  vi.mocked(readOwnConfiguration).mockReturnValueOnce([own]).mockReturnValueOnce([own])
  const [, lines] = /has lb1 and app already.\n.*\n\n((?:.+\n)+)/.exec((await place.run()).stdout) ?? []
  place.edit('site.yaml', old => old + lines)
  expect(siteOf(place.read('site.yaml'))).toMatchObject({
    'existing-hosts': ['lb1', 'app'],
    'existing-services': { app: ['NRPE'] },
    'real-servers': { app: ['192.0.2.21'] },
  })
  expect((await place.run()).stdout).not.toContain('Warning')
})
