import { expect, test } from 'vitest'
import { findMasterScript } from '../../../lib/host/keepalived-conf/notify.ts'
import { modelOf } from '../../cluster/description/support.ts'

const instance = (name: string, id: number, line = ''): string =>
  `vrrp_instance ${name} {\n interface eth0\n virtual_router_id ${id}\n virtual_ipaddress {\n 192.0.2.${id}\n }\n ${line}\n}\n`
const group = (members: string, line = ''): string =>
  `vrrp_sync_group G {\n group {\n ${members}\n }\n ${line}\n}\n`
const [web, other] = [instance('WEB', 10), instance('DB', 11)]

test.each([
  ['no script', web, false],
  ['notify_master', instance('WEB', 10, 'notify_master /bin/start') + other, true],
  ['notify', other + instance('WEB', 10, 'notify /bin/start'), true],
  ['notify_backup alone', instance('WEB', 10, 'notify_backup /bin/stop'), false],
  ['the script of another instance', web + instance('DB', 11, 'notify_master /bin/start'), false],
  ['the script of its sync group', group('WEB\n DB', 'notify_master /bin/start') + web + other, true],
  ['the script of another member', group('WEB\n DB') + web + instance('DB', 11, 'notify /bin/start'), true],
  [
    'the script of another sync group',
    web + other + instance('MAIL', 12) + group('DB\n MAIL', 'notify /bin/start'),
    false,
  ],
  [
    'a script behind a FIFO',
    `global_defs {\n notify_fifo /run/f\n notify_fifo_script /bin/start\n}\n${web}`,
    true,
  ],
  ['any script, for an address that no instance has', instance('DB', 11, 'notify /bin/start'), true],
])('%s', (_, config, expected) => {
  expect(findMasterScript('192.0.2.10', modelOf(config)) !== undefined).toBe(expected)
})
