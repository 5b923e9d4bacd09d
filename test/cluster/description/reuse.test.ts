import { expect, test } from 'vitest'
import { reuseDescription } from '../../../lib/cluster/agent/describe/reuse-description.ts'
import type { DescriptionInput } from '../../../lib/cluster/agent/describe/write-self.ts'
import { readConfigOf } from '../../../lib/host/keepalived-conf/read.ts'
import type { ConfigFiles, SourceFile } from '../../../lib/host/keepalived-conf/sources.ts'
import { makeStateDirectory } from '../../support/probes.ts'

function makeSelf({
  text = 'auth_pass Kx7pass',
  included = '',
  version = '2.2.7',
  hostName = 'lvs1',
}): DescriptionInput {
  const file = (path: string, own: string): SourceFile => ({
    path,
    status: 'read',
    text: own,
    folder: '/',
    identity: path,
  })
  const sources = { main: [file('/a.conf', text)], includes: new Map([['b', [file('/b.conf', included)]]]) }
  const files: ConfigFiles = { sources, configId: 'lvs1', version, diagnostics: [] }
  return {
    file: '/a.conf',
    loaded: 'yes',
    hostName,
    addresses: [],
    listening: [],
    files: { ...files, read: readConfigOf(files) },
  }
}

test.each([
  ['nothing', 'first', {}, 60_000],
  ['the password', 'second', { text: 'auth_pass Kx7pasz' }, 0],
  ['an included file', 'second', { included: '# new' }, 0],
  ['keepalived', 'second', { version: '2.3.3' }, 0],
  ['the host', 'second', { hostName: 'lvs2' }, 0],
  ['the hour', 'second', {}, 3_600_000],
])('after a change of %s, a director sends its %s description', async (_, expected, change, now) => {
  const files = new Map<string, string>()
  await reuseDescription(makeSelf({}), async () => 'first\n', { store: makeStateDirectory(files) }, 0)
  expect(
    await reuseDescription(
      makeSelf(change),
      async () => 'second\n',
      { store: makeStateDirectory(files) },
      now,
    ),
  ).toBe(`${expected}\n`)
  expect([...files.values()].join()).not.toContain('Kx7')
})
