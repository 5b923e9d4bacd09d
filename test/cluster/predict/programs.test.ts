import { expect, test } from 'vitest'
import { failure } from '../../../lib/checks/probe/outcome.ts'
import { realProbes } from '../../../lib/checks/runtime/real-probes.ts'
import { runWhatIf } from '../../../lib/cluster/commands/what-if/command.ts'
import { registry as checks } from '../../../lib/cluster/registry.ts'
import type { Report } from '../../../lib/cluster/wire/answer.ts'
import { makeDirectory } from '../../support/temporary.ts'
import { instance, pair, probesOf, siteFile, stopped, vip } from '../lvs-failover/cluster.ts'
import { gather } from '../lvs-failover/gather.ts'
import { reportOf, show } from '../support.ts'

const services: string[] = [`TCP ${vip}:80`]
const websites = [{ names: [], services, routes: [{}] }]
const haproxy = { name: 'HAProxy', services, websites, pools: [] }
const nginx = { ...haproxy, name: 'nginx' }
const app = { name: 'app.service', unit: 'app.service', services, pools: [] }

/** Each line is a script, or a process that keepalived tracks itself. */
function track(lines: readonly string[], priority: number): string {
  const blocks = lines.map((line, at) =>
    line.startsWith('process ')
      ? `vrrp_track_process t${at} {\n${line}\n}\n`
      : `vrrp_script t${at} {\nscript "${line}"\n}\n`,
  )
  const uses = lines.map(
    (line, at) => `track_${line.startsWith('process ') ? 'process' : 'script'} {\nt${at}\n}\n`,
  )
  return blocks.join('') + instance(priority, uses.join(''))
}

async function ask(program: object, lines: readonly string[], reports?: Report[]): Promise<string> {
  const own = {
    view: { services: [{ key: `TCP ${vip}:80`, isHeld: true, socket: 'open' }], programs: [program] },
    ...(reports && { reports }),
  } as never
  return askAbout(pair(priority => track(lines, priority), own))
}

async function askAbout(directors: Parameters<typeof probesOf>[0]): Promise<string> {
  const probes = probesOf(directors, `services: { "${vip}:80": { check: tcp } }`)
  const context = { checks, probes, colour: false, siteDirectory: '/nowhere' } as never
  return (await runWhatIf(['--site', siteFile, '-t', '600'], new AbortController().signal, context)).stdout
}

test.each([
  [haproxy, []],
  [app, []],
  [haproxy, ['/usr/bin/pgrep -x proxy']],
  [haproxy, ['/usr/bin/killall -0 nginx', 'process sshd']],
  [nginx, ['/bin/systemctl is-active --quiet haproxy']],
  [nginx, ['/usr/bin/env pidof php-fpm']],
  [{ ...nginx, process: 'openresty' }, ['process nginx']],
])('the death of %j is not safe with the trackers %j', async (program, lines) => {
  expect(await ask(program, lines)).toContain(`not safe: if ${program.name} dies on lvs1, ${vip} stays there`)
})

test.each([
  [haproxy, ['/usr/bin/pgrep proxy']],
  [haproxy, ['/usr/bin/pgrep -x app', '/usr/bin/killall -0 haproxy']],
  [haproxy, ['/etc/keepalived/check_haproxy.sh']],
  [nginx, ['process nginx']],
  [{ ...nginx, process: 'openresty' }, ['/usr/bin/pgrep -x openresty']],
  [{ ...nginx, unit: 'web.service' }, ['/bin/systemctl is-active web.service']],
  [app, ['/bin/systemctl is-active app']],
])('the death of %j is a failure of the trackers %j', async (program, lines) => {
  expect(await ask(program, lines)).not.toMatch(/ dies on lvs1|the death of/)
})

test('a tracker that already fails everywhere cannot notice the death of its program', async () => {
  const config = (priority: number): string =>
    track(['/opt/check_nginx.sh'], priority).replace('script "', 'weight -10\nscript "')
  const view = { services: [{ key: `TCP ${vip}:80`, isHeld: true, socket: 'open' }], programs: [nginx] }
  const output: string = await askAbout(pair(config, { view, failing: ['t0'] } as never, { failing: ['t0'] }))
  expect(output).toContain(`not safe: if nginx dies on lvs1, ${vip} stays there`)
  expect(output).toContain('t0 already fails')
})

test.each([
  ['both directors run', {}],
  ['the standby is stopped', stopped],
])('a tracked process that fails while its program runs is a failover risk if %s', async (_, standby) => {
  const config = (priority: number): string => track(['process haproxyd\nweight 60'], priority)
  const view = { services: [{ key: `TCP ${vip}:80`, isHeld: true, socket: 'open' }], programs: [haproxy] }
  const directors = pair(config, { view, failing: ['t0'] } as never, { failing: ['t0'], ...standby })
  const snapshot = await gather(directors, { site: `services: { "${vip}:80": { check: tcp } }` })
  expect(show(snapshot)).toMatch(/^not safe: if HAProxy dies on lvs1, .*t0 already fails\. Correct t0/m)
})

test('a script with unknown content is an assumption', async () => {
  expect(await ask(haproxy, ['/opt/alive.sh'])).toContain('not seen: whether t0 notices the death of HAProxy')
})

test('a script that finds itself does not help beside another tracker', async () => {
  const report: Report = reportOf(
    { host: '', check: 'check_keepalived_config' },
    'script-finds-itself',
    'it does',
    {
      state: 'WARNING',
      values: { script: '/opt/haproxy.sh' },
    },
  )
  expect(await ask(haproxy, ['/opt/haproxy.sh', 'process sshd'], [report])).toContain(
    'keepalived does not track HAProxy: t0 finds itself and t1 only looks for sshd',
  )
})

test('files whose hosts do not answer lead to --files-only', async () => {
  using folder = makeDirectory()
  const files: string[] = [folder.write('a.conf', instance(150)), folder.write('b.conf', instance(100))]
  const { configFiles, describeFile } = realProbes
  const probes = {
    ...probesOf([]),
    findProgram: async () => failure('missing', 'not installed'),
    configFiles,
    describeFile,
  }
  const context = { checks, probes, colour: false, siteDirectory: '/nowhere' } as never
  const { stdout } = await runWhatIf([...files, '-t', '600'], new AbortController().signal, context)
  expect(stdout).toContain(`lvs-checks what-if --files-only ${files.join(' ')}`)
})
