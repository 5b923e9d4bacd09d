import { chmodSync, mkdirSync, mkdtempSync, rmSync, utimesSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { dirname, join } from 'node:path'
import { afterEach, beforeEach, expect, test } from 'vitest'
import { listTestedAddresses, sumScripts } from '../../../lib/cluster/agent/settings/scripts.ts'
import { withProcessRoot } from '../../../lib/host/keepalived-conf/probe/container.ts'
import { failure } from '../../../lib/host/probes/outcome.ts'
import type { Probes } from '../../../lib/host/probes/probes.ts'
import { realProbes } from '../../../lib/host/probes/real-probes.ts'
import { modelOf } from '../description/support.ts'
import { instance } from '../lvs-failover/cluster.ts'

const text: string = '#!/bin/sh\n. /etc/default/role\nset_state\necho $1 >/etc/role\n'
let root: string

/** Each file gets the same time, so that only its text and its size differ. */
function write(path: string, content: string): void {
  mkdirSync(dirname(root + path), { recursive: true })
  writeFileSync(root + path, content, { mode: content.startsWith('#!') ? 0o755 : 0o644 })
  utimesSync(root + path, 1, 1)
}

function sum(more: Partial<Probes> = {}): Promise<number | undefined> {
  const { scripts } = modelOf(instance(100, 'notify_master /opt/lb/notify'))
  const listDirectory: Probes['listDirectory'] = (path, limit) => realProbes.listDirectory(root + path, limit)
  return sumScripts(scripts, ['/etc/keepalived'], ['/etc/keepalived/keepalived.conf'], {
    ...withProcessRoot(root, realProbes),
    listDirectory,
    ...more,
  })
}

beforeEach(() => {
  root = mkdtempSync(join(tmpdir(), 'scripts-'))
  write('/opt/lb/notify', text)
})
afterEach(() => rmSync(root, { recursive: true }))

test.each([
  ['/opt/lb/notify', true],
  ['/etc/default/role', true],
  ['/usr/local/sbin/set_state', true],
  ['/etc/keepalived/master/servers.conf', true],
  ['/etc/keepalived/keepalived.conf', false],
  ['/etc/keepalived/notify.log', false],
  ['/etc/role', false],
  ['/usr/local/sbin/backup', false],
])('a change of %s counts: %s', async (path, counts) => {
  const before: number | undefined = await sum()
  write(path, path.startsWith('/etc') ? 'MASTER' : text.replace('$1', '$2'))
  expect(await sum()).toBeDefined()
  expect((await sum()) !== before).toBe(counts)
})

test('an unreadable script has no sum', async () => {
  expect(await sum({ readFile: async () => failure('denied', 'it is closed') })).toBeUndefined()
})

test('the privileged helper follows no script that another user may change', async () => {
  chmodSync(`${root}/opt/lb/notify`, 0o777)
  expect(await sum({ helper: {} as NonNullable<Probes['helper']> })).toBeUndefined()
})

test('the addresses of a vrrp_script come from its command and its text, without comments', async () => {
  write('/opt/lb/check', '#!/bin/sh\n# 192.0.2.9\ncurl -f http://192.0.2.21:80/ "http://[2001:db8::21]/"\n')
  write('/opt/lb/notify', '#!/bin/sh\nping 192.0.2.8\n')
  const script = 'vrrp_script chk {\nscript "/opt/lb/check 192.0.2.22"\n}\n'
  const { scripts } = modelOf(script + instance(100, 'notify_master /opt/lb/notify\ntrack_script {\nchk\n}'))
  const found = await listTestedAddresses(scripts, withProcessRoot(root, realProbes))
  expect(found).toEqual({ tested: ['192.0.2.21', '2001:db8::21', '192.0.2.22'] })
  const closed = {
    ...withProcessRoot(root, realProbes),
    readFile: async () => failure('denied', 'it is closed'),
  }
  expect(await listTestedAddresses(scripts, closed)).toEqual({
    tested: ['192.0.2.22'],
    hasUnreadScript: true,
  })
})
