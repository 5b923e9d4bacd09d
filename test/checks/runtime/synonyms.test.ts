import { expect, test } from 'vitest'
import { synonyms } from '../../../lib/checks/runtime/synonyms.ts'
import { findSynonym } from '../../../lib/plugin/options/synonyms.ts'
import { variants } from '../../support/contract.ts'

test.each([
  ['check_vip_service', 'vip', 'hostname'],
  ['check_vip_service', 'adress', 'IP-address'],
  ['check_vip_service', 'tls', 'ssl'],
  ['check_vip_service', 'https', 'ssl'],
  ['check_vip_service', 'uri', 'url'],
  ['check_vip_service', 'insecure', 'no-verify'],
  ['check_vip_service --tcp', 'ip', 'hostname'],
  ['check_vip_ping', 'vip', 'hostname'],
  ['check_vip_ping', 'count', 'packets'],
  ['check_vip_ping', 'f', 'config'],
  ['check_vip_conflict', 'packets', 'count'],
  ['check_vip_conflict', 'iface', 'interface'],
  ['check_ipvs_drift', 'vip', 'virtual-server'],
  ['check_keepalived_config', 'file', 'config'],
  ['check_lvs_realserver', 'host', 'hostname'],
  ['check_lvs_realserver', 'tls', 'ssl'],
  ['check_keepalived_config', 'tls', undefined],
  ['check_keepalived_config', 'S', undefined],
  ['check_vip_ping', 'zzzzzz', undefined],
])('%s --%s means %s', (title, written, expected) => {
  const table = variants.find(each => each.title === title)?.table ?? {}
  expect(findSynonym(written, Object.keys(table), synonyms)).toBe(expected)
})
