import { expect, test } from 'vitest'
import { nameRealServers } from '../../../../lib/cluster/commands/init/real-servers.ts'

/** @param names of DNS, by address */
function name(names: Readonly<Record<string, string>>): string[] {
  const servers = Object.keys(names).map(each => ({
    name: `lvs-rs-${each}`,
    addresses: [each],
    isDirector: false,
  }))
  const known = new Map(Object.entries(names).filter(([, each]) => each !== ''))
  const named = nameRealServers(servers, known, new Map([['lvs1', ['192.0.2.1']]]))
  return named.map(({ key, value }) => `${key} ${value}`)
}

test.each([
  [
    'both addresses of a host get its short name',
    { '192.0.2.21': 'web1.example.com', '2001:db8::5': 'web1.example.com' },
    ['web1 192.0.2.21,2001:db8::5'],
  ],
  [
    'the same short name in two domains stays long',
    { '192.0.2.21': 'web.example.com', '192.0.2.22': 'web.example.net' },
    ['web.example.com 192.0.2.21', 'web.example.net 192.0.2.22'],
  ],
  [
    'one name for many addresses does not make them one host',
    { '192.0.2.21': 'unused.example.com', '192.0.2.22': 'unused.example.com' },
    ['lvs-rs-192.0.2.21 192.0.2.21', 'lvs-rs-192.0.2.22 192.0.2.22'],
  ],
  [
    'only a director gets the name of a director',
    { '192.0.2.1': 'other.example.com', '192.0.2.21': 'lvs1.example.net' },
    ['lvs1 192.0.2.1', 'lvs-rs-192.0.2.21 192.0.2.21'],
  ],
  [
    'a missing or invalid name is not used',
    { '192.0.2.21': '', '192.0.2.22': 'a b\n: [' },
    ['lvs-rs-192.0.2.21 192.0.2.21', 'lvs-rs-192.0.2.22 192.0.2.22'],
  ],
])('%s', (_, names, expected) => expect(name(names)).toEqual(expected))
