import { expect, test } from 'vitest'
import { findPrograms } from '../../../../lib/host/network/probe/listeners.ts'
import { failure, success } from '../../../../lib/host/probes/outcome.ts'
import type { Probes } from '../../../../lib/host/probes/probes.ts'
import { findIdleUnits } from '../../../../lib/host/system/probe/idle-units.ts'
import { within } from '../../../support/deadline.ts'

/** A host with these files, on which each program prints this text. */
function hostWith(files: Record<string, string>, print: (argv: readonly string[]) => string | undefined) {
  const missing = failure('missing', 'no such file')
  const probes: Pick<Probes, 'command' | 'readFile' | 'listDirectory'> = {
    readFile: async path => (files[path] === undefined ? missing : success(Buffer.from(files[path]))),
    listDirectory: async folder => {
      const inside = Object.keys(files).filter(path => path.startsWith(`${folder}/`))
      return success([...new Set(inside.map(path => path.slice(folder.length + 1).split('/')[0] ?? ''))])
    },
    command: async (_, argv) => {
      const stdout = print(argv)
      const exitCode = stdout === undefined ? 1 : 0
      return success({ exitCode, signal: undefined, stdout: stdout ?? '', stderr: '', cut: false })
    },
  }
  return probes
}

const show = (name: string, changed: Record<string, string> = {}) =>
  Object.entries({
    Type: 'notify',
    ExecStart: `{ path=/usr/sbin/${name} ; argv[]=/usr/sbin/${name} -f $CONFIG ; pid=80 ; status=0/0 }`,
    Id: `${name}.service`,
    TriggeredBy: '',
    LoadState: 'loaded',
    ActiveState: 'failed',
    SubState: 'failed',
    UnitFileState: 'enabled',
    InactiveEnterTimestampMonotonic: '880000000',
    ...changed,
  })
    .map(([key, value]) => `${key}=${value}\n`)
    .join('')

const find = (files: Record<string, string>, ...units: string[]) =>
  within(5, deadline =>
    findIdleUnits(
      [80],
      hostWith({ '/proc/uptime': '1000.00 5.00\n', ...files }, () => units.join('\n')),
      deadline,
    ),
  )

test.each([
  ['/etc/proxy/proxy.cfg', '  bind :80', [80]],
  ['/etc/proxy/proxy.cfg', '  bind 192.0.2.10:80 ssl', [80]],
  ['/etc/proxy/sites-enabled/default', '\tlisten [::]:80 default_server;', [80]],
  ['/etc/proxy/ports.conf', 'Listen 80', [80]],
  ['/etc/proxy.conf', 'http_port = 80', [80]],
  ['/etc/proxy/proxy.cfg', '  bind :8080', []],
  ['/etc/proxy/proxy.cfg', '  bind 192.0.2.80:443', []],
  ['/etc/proxy/proxy.cfg', '  bind :443 # not :80', []],
  ['/etc/proxy/proxy.cfg', '# bind :80', []],
  ['/etc/proxy/proxy.cfg', '  server web 192.0.2.21:80 check port 80', []],
  ['/etc/proxy/sites-available/old', 'listen 80;', []],
  ['/etc/other/other.cfg', 'listen 80;', []],
])('%s with "%s" links a failed unit to the ports %j', async (path, line, ports) => {
  expect(await find({ [path]: `${line}\n` }, show('proxy'))).toEqual(
    ports.length === 0 ? [] : [{ unit: 'proxy.service', state: 'failed', seconds: 120, ports }],
  )
})

test('the command line links a unit too, and the failed unit comes before the one that was never started', async () => {
  const ExecStart = '{ path=/bin/api ; argv[]=/bin/api --secure-port=80 ; }'
  const idle = { ActiveState: 'inactive', SubState: 'dead', InactiveEnterTimestampMonotonic: '0' }
  const units = await find(
    {},
    show('old', { ...idle, ExecStart, UnitFileState: 'disabled' }),
    show('job', { ExecStart, Type: 'oneshot' }),
    show('waits', { ...idle, ExecStart, TriggeredBy: 'waits.socket' }),
    show('runs', { ExecStart, ActiveState: 'active', SubState: 'running' }),
    show('unrelated', idle),
    show('api', { ExecStart }),
  )
  expect(units.map(({ unit, state }) => `${unit} ${state}`)).toEqual([
    'api.service failed',
    'old.service disabled',
  ])
})

test('every user sees the unit of a socket; root also sees a suspended process, and with an old ss its unit', async () => {
  const line = 'LISTEN 0      4096     0.0.0.0:80   0.0.0.0:*'
  const files = {
    '/proc/176/stat': `176 (haproxy) T 1 ${'0 '.repeat(17)}500 0\n`,
    '/proc/176/cgroup': '0::/system.slice/haproxy.service\n',
  }
  const ask = (print: (argv: readonly string[]) => string | undefined) =>
    within(5, deadline => findPrograms(new Set([80]), hostWith(files, print), deadline))
  const unit = 'haproxy.service'
  expect(await ask(() => `${line} cgroup:/system.slice/${unit}   \n`)).toEqual([{ port: 80, unit }])
  expect(
    await ask(argv => (argv.includes('--cgroup') ? undefined : `${line} users:(("haproxy",pid=176,fd=6))\n`)),
  ).toEqual([{ port: 80, name: 'haproxy', unit, suspended: [176] }])
})
