import { expect, test } from 'vitest'
import { findOtherKeepalived } from '../../../lib/checks/shared/other-servers/other-keepalived.ts'
import { parseTable } from '../../../lib/host/ipvs/parse/parse-table.ts'
import { makeHost } from '../../support/drift.ts'
import { type Made, processProbes } from '../../support/processes.ts'

const config = 'virtual_server 192.0.2.11 25 {\nprotocol TCP\nreal_server 192.0.2.21 25 {\n}\n}\n'
const { table } = parseTable('-A -t 192.0.2.11:25 -s rr\n-A -t 192.0.2.12:80 -s rr\n')
const mail = ['keepalived', '-f', '/etc/keepalived/mail.conf']
const usual = { words: ['keepalived'] }
const found = { program: 'another keepalived', services: ['TCP 192.0.2.11:25'] }
const deadline = { signal: new AbortController().signal, seconds: 10, elapsed: () => 0, today: () => 0 }

test.each<[string, Record<number, Made>, number | undefined, object | undefined]>([
  ['owns only what its file has', { 29: usual, 40: { words: mail } }, 29, found],
  ['still owns it after the end of this one', { 40: { words: mail } }, undefined, found],
  [
    'owns nothing in another network namespace',
    { 29: usual, 40: { words: mail, network: 2 } },
    29,
    undefined,
  ],
  ['owns nothing if it only runs VRRP', { 29: usual, 40: { words: [...mail, '-P'] } }, 29, undefined],
  [
    'owns nothing if an ordinary user has started it',
    { 29: usual, 40: { words: mail, user: 1000 } },
    29,
    undefined,
  ],
])('another keepalived %s', async (_, processes, pid, expected) => {
  const probes = {
    ...processProbes({ processes: { 1: { parent: 0, name: 'systemd', words: ['init'] }, ...processes } }),
    configFiles: makeHost({ config }).probes.configFiles,
  }
  const strays = [...(table?.services.values() ?? [])]
  expect(strays).toHaveLength(2)
  expect(await findOtherKeepalived(strays, pid, probes, deadline)).toEqual(expected)
})
