import { describe, expect, test } from 'vitest'
import { readSiteFile } from '../../../lib/cluster/load/file/read-cluster.ts'
import { readSite } from '../../../lib/cluster/load/file/read-site.ts'
import { success } from '../../../lib/host/probes/outcome.ts'
import { deafProbes } from '../../support/probes.ts'

const read = (yaml: string) => readSite(yaml, '/etc/lvs/site.yaml')
const readBytes = (bytes: Buffer) =>
  readSiteFile('/etc/lvs/site.yaml', { ...deafProbes, readFile: async () => success(bytes) })
const optionsOf = (yaml: string, check = 'check_vip_service') =>
  read(`options: { ${check}: { ${yaml} } }`).options[check]

describe('a text stays as it was typed', () => {
  test.each(['1.10', '01', '0x1F', '1e3', '010', '0o17', '12345678901234567890', 'true', 'no'])(
    '%s',
    text => {
      const site = read(`directors: [{ name: ${text} }]\nreal-servers: { ${text}: 192.0.2.21 }`)
      expect([site.directors?.[0]?.name, ...Object.keys(site['real-servers'])]).toEqual([text, text])
      expect(optionsOf(`string: ${text}, not-string: [a, ${text}]`)).toEqual({
        string: text,
        'not-string': ['a', text],
      })
    },
  )
  test('versions too', () => {
    expect(optionsOf('ssl: 1.2, warning: 0.50, timeout: 1e1')).toEqual({
      ssl: '1.2',
      warning: '0.5',
      timeout: '10',
    })
    expect(optionsOf('config-id: 07', 'check_lvs_director')).toEqual({ 'config-id': '07' })
  })
  test('a port with a leading zero is decimal', () => {
    expect(read('nrpe: { port: 010 }').nrpe.port).toBe(10)
  })
})

test.each([
  ['30s', 30],
  ['30 s', 30],
  ['"0.5"', 0.5],
  ['500ms', 0.5],
  ['5m', 300],
  ['1.5 min', 90],
  ['1m30s', 90],
  ['2 minutes', 120],
])('the time %s has %d seconds', (text, seconds) => {
  expect(read(`check: { interval: ${text} }`).check.interval).toBe(seconds)
  expect(optionsOf(`timeout: ${text}`)).toEqual({ timeout: `${seconds}` })
})

test.each([
  ['yes', 'no'],
  ['On', 'OFF'],
  ['y', 'N'],
  ['1', '0'],
  ['"true"', 'False'],
])('%s and %s', (yes, no) => {
  expect([yes, no].map(word => read(`firewall: ${word}`).firewall)).toEqual([true, false])
  expect(optionsOf(`no-verify: ${yes}`)).toEqual({ 'no-verify': true })
  expect(optionsOf(`no-verify: ${no}`)).toEqual({ 'no-verify': false })
})

test('lists may be typed with commas, and words in capitals', () => {
  expect(
    read(
      'monitoring: 192.0.2.1, 192.0.2.5\ncontacts:\n  groups: a, b\ntransport: SSH\nssh:\n  options: Ciphers=a,b',
    ),
  ).toMatchObject({
    monitoring: ['192.0.2.1', '192.0.2.5'],
    contacts: { groups: ['a', 'b'] },
    transport: 'ssh',
    ssh: { options: ['Ciphers=a,b'] },
  })
})

test('each path of the monitoring host is relative to the site file', () => {
  const site = read(`directors: [{ name: a, copy: a.conf }]
ssh: { key: ../key, known-hosts: hosts }
services: { 192.0.2.10:80: { options: { auth-file: secret } } }
options: { check_vip_service: { ca-cert: ca.pem }, check_lvs_cluster: { check-nrpe: bin/check_nrpe } }`)
  expect(site).toMatchObject({
    directors: [{ copy: '/etc/lvs/a.conf' }],
    ssh: { key: '/etc/key', 'known-hosts': '/etc/lvs/hosts' },
    services: { '192.0.2.10:80': { options: { 'auth-file': '/etc/lvs/secret' } } },
    options: {
      check_vip_service: { 'ca-cert': '/etc/lvs/ca.pem' },
      check_lvs_cluster: { 'check-nrpe': '/etc/lvs/bin/check_nrpe' },
    },
  })
})

test.each([
  ['cluster: \u201cshop\u201d', ':1:10: this text has typographic quotes'],
  ['options: { check_vip_service: { url: false } }', 'only a flag can be switched off'],
  ['options: { check_vip_service: { string: a,b } }', 'the value is missing'],
  ['directors: [{name:a}]', 'write a space after the colon'],
  ['check: { interval: 1M }', 'such as 30, 30s or 5m'],
  ['nrpe: { timeout: 1.5s }', 'whole seconds'],
  [
    'icinga2: { zone: a, satellites: [{ name: b, address: "192.0.2.9,0.0.0.0/0" }] }',
    'expected an address or a host name',
  ],
  ['ssh: { options: [-o User=a] }', 'without -o'],
])('%s is refused with its cause', (yaml, cause) => {
  expect(() => read(yaml)).toThrow(cause)
})

test.each([
  ['directors: [{ config: ~/a.conf }]', ':1:23: directors[0].config: write the full path'],
  ['options: { check_vip_service: { auth-file: ~/a } }', 'auth-file: write the full path'],
  ['options: { check_lvs_director: { log: a.log } }', 'this check runs on another host'],
  ['options: { check_vip_service: { string: \u201cok\u201d } }', ':1:41: this text has typographic quotes'],
  ['options: { check_vip_service: { string: !very important } }', 'begins with !'],
  ['monitoring: 192.0.2.1:5666', 'NRPE skips this item'],
  ['notes-url: https://wiki.example.com/LVS rules', ':1:12: notes-url: write %20'],
])('%s is used, with advice', (yaml, advice) => {
  expect(read(yaml).notes).toEqual([expect.stringContaining(advice)])
})

test.each(['```yaml\ncluster: a\n```\n', '$ cat site.yaml\ncluster: a\n', 'cluster: a\nEND\n'])(
  '%j has a copied line',
  yaml => {
    expect(() => read(yaml)).toThrow(
      expect.objectContaining({
        hint: [expect.objectContaining({ text: expect.stringContaining('copied') })],
      }),
    )
  },
)

describe('a saved file', () => {
  const clean =
    '# B\u00fcro\ncluster: shop\ndirectors:\n  - { name: a, address: 192.0.2.2 }\nperiod: t\u00e4glich\n'
  const utf16 = (text: string) => Buffer.from(text, 'utf16le')
  test.each([
    ['a byte order mark', Buffer.from(`\ufeff${clean}`)],
    ['UTF-16', utf16(`\ufeff${clean.replaceAll('\n', '\r\n')}`)],
    ['UTF-16 without a mark', utf16(clean)],
    ['big-endian UTF-16', utf16(`\ufeff${clean}`).swap16()],
    ['CR', Buffer.from(clean.replaceAll('\n', '\r'))],
    ['empty lines and blanks', Buffer.from(clean.replaceAll('\n', ' \t\n\n'))],
    ['no-break spaces', Buffer.from(clean.replaceAll(' ', '\u00a0'))],
    ['a comment in Latin-1', Buffer.concat([Buffer.from('# B\u00fcro\n', 'latin1'), Buffer.from(clean)])],
  ])('with %s gives the same site', async (_, bytes) => {
    expect(await readBytes(bytes)).toEqual(read(clean))
  })
  test('with a value in Latin-1 gets advice', async () => {
    const { notes } = await readBytes(Buffer.from(clean, 'latin1'))
    expect(notes).toEqual([expect.stringContaining(':5:9: this text is not UTF-8')])
  })
  test('keeps a no-break space within a text', () => {
    expect(optionsOf('string: [10\u00a0EUR, "a:\u00a0b"]')).toEqual({ string: ['10\u00a0EUR', 'a:\u00a0b'] })
  })
})
