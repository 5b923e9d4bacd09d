import { describe, expect, test } from 'vitest'
import type { ConfigRequest } from '../../../../lib/host/keepalived/probe/saved-state.ts'
import { findConfigAtBoot, locateConfig } from '../../../../lib/host/keepalived-conf/probe/locate.ts'
import { failure, success } from '../../../../lib/host/probes/outcome.ts'
import type { Probes } from '../../../../lib/host/probes/probes.ts'
import { type Made, processProbes, type World } from '../../../support/processes.ts'

const usual = '/etc/keepalived/keepalived.conf'
const init: Made = { parent: 0, name: 'systemd', words: ['/sbin/init'] }
const keepalived = (line: string, more: Made = {}): Made => ({
  words: `keepalived ${line}`.trim().split(' '),
  ...more,
})
const unit = '/lib/systemd/system/keepalived.service'
const dropIns = '/etc/systemd/system/keepalived.service.d'
const debian = (options: string) => ({
  [unit]:
    '[Service]\nEnvironmentFile=-/etc/default/keepalived\nExecStart=/usr/sbin/keepalived --dont-fork $DAEMON_ARGS\n',
  '/etc/default/keepalived': `# DAEMON_ARGS="-f /comment"\nDAEMON_ARGS="${options}"\n`,
})

/** Only the files of this world exist. One with the content `setuid` has this bit. */
function probesOf({ processes, files = {} }: World): Probes {
  const probes = processProbes({ processes: { 1: init, ...processes }, files })
  return {
    ...probes,
    describeFile: async path => {
      const about = await probes.describeFile(path)
      if (!about.ok || path.endsWith('/net/dev')) return about
      const inode = Object.keys(files).indexOf(path)
      const mode = files[path] === 'setuid' ? 0o4755 : 0o644
      return inode < 0
        ? failure('missing', 'no such file')
        : success({ ...about.value, inode, mode, size: 1 })
    },
  }
}

async function locate(world: World, request: ConfigRequest = {}): Promise<string> {
  const located = await locateConfig(request, probesOf(world))
  if (!located.ok) return located.text
  const { origin, path, configId, namespace, running } = located.value
  return [origin, path, configId, namespace, running?.parent.pid].filter(Boolean).join(' ')
}

describe('a running keepalived', () => {
  const processes = { 29: keepalived('-f /a.conf -i lvs1') }

  test.each<[ConfigRequest, string]>([
    [{}, 'process /a.conf lvs1 29'],
    [{ configId: 'x' }, 'process /a.conf x 29'],
    [{ config: '/a.conf' }, 'request /a.conf lvs1 29'],
    [{ config: '/b.conf' }, 'request /b.conf 29'],
  ])('with the options %j', async (request, expected) => {
    expect(await locate({ processes, files: debian('-f /service.conf -i other') }, request)).toBe(expected)
  })

  test('without -f, it does not use the file of the service', async () => {
    expect(await locate({ processes: { 29: keepalived('') }, files: debian('-f /b') })).toBe(
      `process ${usual} 29`,
    )
  })

  test('a relative path needs the directory of its start', async () => {
    const processes = { 29: keepalived('-f ../a.conf') }
    const files = { '/proc/29/environ': 'OLDPWD=/\0PWD=/srv/lvs\0', '/srv/a.conf': '' }
    expect(await locate({ processes, files })).toBe('process /srv/a.conf 29')
    expect(await locate({ processes })).toContain("relative path '../a.conf'")
  })

  test('one in another network namespace counts only if it has entered it itself', async () => {
    const processes = { 29: keepalived('-f /a.conf', { network: 2 }) }
    const files = { '/proc/29/mountinfo': '247 242 0:51 /keepalived/red /run/keepalived rw - tmpfs run rw\n' }
    expect(await locate({ processes, files })).toBe('process /a.conf 29')
    expect(await locate({ processes })).toBe(`default ${usual}`)
  })
})

describe('a process does not choose the file', () => {
  test.each<[string, Made, World['files']]>([
    ['of a user', { user: 1000 }, {}],
    ['in the container of a user', { depth: 2, user: 1000 }, {}],
    [
      'of a user with another root directory',
      { user: 1000 },
      { '/proc/29/mountinfo': '1 0 0:40 / / rw - overlay overlay rw\n' },
    ],
    ['of a set-user-ID program', {}, { '/proc/29/exe': 'setuid' }],
  ])('%s', async (_, more, files) => {
    const processes = { 29: keepalived('-f /etc/shadow -i x', more) }
    const world = { processes, files: { ...files, '/run/keepalived.pid': '29' } }
    expect(await locate(world)).toBe(`default ${usual} 29`)
  })

  test('one in a container does not hide that of the host', async () => {
    const processes = { 20: keepalived('', { depth: 2 }), 29: keepalived('-f /a.conf') }
    expect(await locate({ processes })).toBe('process /a.conf 29')
  })
})

describe('several keepaliveds', () => {
  const processes = { 29: keepalived('-f /a.conf -i a'), 40: keepalived('-f /b.conf -i b') }
  const pidFile = { '/run/keepalived.pid': '29' }

  test.each<[string, World['files'], ConfigRequest, string]>([
    ['nothing selects one', {}, {}, "several keepaliveds run, with '/a.conf' and '/b.conf'"],
    ['the usual pid file selects one', pidFile, {}, 'process /a.conf a 29'],
    ['the service comes before it', { ...pidFile, ...debian('-f /b.conf') }, {}, 'process /b.conf b 40'],
    ['--config comes before it', pidFile, { config: '/b.conf' }, 'request /b.conf b 40'],
    [
      '--pid-file comes before it',
      { ...pidFile, '/run/b': '40' },
      { pidFile: '/run/b' },
      'process /b.conf b 40',
    ],
  ])('%s', async (_, files, request, expected) => {
    expect(await locate({ processes, files }, request)).toBe(expected)
  })

  test('with one file, only different ids are a problem', async () => {
    const of = (first: string, second: string) => ({
      processes: { 29: keepalived(first), 40: keepalived(second) },
    })
    expect(await locate(of('-P', '-C'))).toBe(`process ${usual} 29`)
    expect(await locate(of('-i a', '-i b'))).toContain('different ids')
  })
})

describe('a stopped keepalived', () => {
  const selfBuilt = '/usr/local/etc/keepalived/keepalived.conf'

  test.each<[string, World['files'], string]>([
    ['no file', {}, `default ${usual}`],
    ['built from source', { [selfBuilt]: '' }, `default ${selfBuilt}`],
    ['both default files', { [selfBuilt]: '', [usual]: '' }, `default ${usual}`],
    ['Debian', debian("--use-file '/a b.conf' -i lvs1 -s red"), 'service /a b.conf lvs1 red'],
    [
      'Red Hat',
      {
        [unit]:
          'EnvironmentFile=-/etc/sysconfig/keepalived\nExecStart=/usr/sbin/keepalived --dont-fork $KEEPALIVED_OPTIONS',
        '/etc/sysconfig/keepalived': 'KEEPALIVED_OPTIONS="-D -f /a.conf"',
      },
      'service /a.conf',
    ],
    [
      'drop-in files',
      {
        ...debian('-f /old.conf'),
        [`${dropIns}/2.conf`]: `ExecStart=\nExecStart=/usr/sbin/keepalived \\\n -f \${FILE}.conf\nWorkingDirectory=/srv`,
        [`${dropIns}/1.conf`]: 'Environment=A=b "FILE=lvs"\nWorkingDirectory=/opt',
        [`${dropIns}/3.conf~`]: 'WorkingDirectory=/tmp',
      },
      'service /srv/lvs.conf',
    ],
    ['a specifier of systemd', { [unit]: 'ExecStart=/usr/sbin/keepalived -f /%H.conf' }, `default ${usual}`],
    [
      'a service that starts a container',
      { [unit]: 'ExecStart=/usr/bin/podman run -i lvs' },
      `default ${usual}`,
    ],
  ])('%s', async (_, files, expected) => {
    expect(await locate({ files })).toBe(expected)
  })
})

test('the file of the next boot counts if it exists, and if systemd starts the service', async () => {
  const enabled = {
    '/run/systemd/system': '',
    '/etc/systemd/system/multi-user.target.wants/keepalived.service': '',
  }
  const find = (path: string, files: World['files']) =>
    findConfigAtBoot(path, probesOf({ files: { ...debian(''), ...files } }))
  expect(await find('/a.conf', { ...enabled, [usual]: '' })).toBe(usual)
  expect(await find(usual, { ...enabled, [usual]: '' })).toBeUndefined()
  expect(await find('/a.conf', enabled)).toBeUndefined()
  expect(await find('/a.conf', { [usual]: '' })).toBeUndefined()
})
