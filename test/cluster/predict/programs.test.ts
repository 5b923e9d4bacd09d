import { expect, test } from 'vitest'
import { runWhatIf } from '../../../lib/cluster/commands/what-if/command.ts'
import { makeCluster } from '../../../lib/cluster/model/cluster.ts'
import { predictFailure } from '../../../lib/cluster/predict/failures.ts'
import { predictStop } from '../../../lib/cluster/predict/planned-work.ts'
import { listAssumptions } from '../../../lib/cluster/predict/prediction.ts'
import { addAssumptions } from '../../../lib/cluster/predict/programs.ts'
import { registry as checks } from '../../../lib/cluster/registry.ts'
import type { Report } from '../../../lib/cluster/wire/report.ts'
import { failure } from '../../../lib/host/probes/outcome.ts'
import { realProbes } from '../../../lib/host/probes/real-probes.ts'
import { makeDirectory } from '../../support/temporary.ts'
import { instance, pair, probesOf, siteFile, stopped, vip } from '../lvs-failover/cluster.ts'
import { gather } from '../lvs-failover/gather.ts'
import { reportOf, show, withReports } from '../support.ts'

const services: string[] = [`TCP ${vip}:80`]
const websites = [{ names: [], services, routes: [{}] }]
const haproxy = { name: 'HAProxy', services, websites, pools: [] }
const nginx = { ...haproxy, name: 'nginx' }
const app = { name: 'app.service', unit: 'app.service', services, websites: [], pools: [] }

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
  [haproxy, ['/opt/alive.sh']],
  [haproxy, ['process haproxy', '/usr/bin/curl -sf http://192.0.2.10/']],
  [{ ...nginx, process: 'openresty' }, ['/usr/bin/pgrep -x openresty']],
  [{ ...nginx, unit: 'web.service' }, ['/bin/systemctl is-active web.service']],
  [app, ['/bin/systemctl is-active app']],
])(
  'it is only an assumption that the death of %j is a failure of the trackers %j',
  async (program, lines) => {
    const output: string = await ask(program, lines)
    const claim: string = `t\\d(?: or t\\d)? notices the death of ${program.name}`
    expect(output).toMatch(new RegExp(`^safe: .*assumes that ${claim}`))
    expect(output).toMatch(new RegExp(`\nnot seen: whether ${claim}: .* Stop ${program.name} on the standby`))
  },
)

test('a process that keepalived tracks itself needs no assumption', async () => {
  expect(await ask(nginx, ['process nginx'])).toMatch(/^safe: (?!.*the death of)/s)
})

test('the script of an unknown program is an assumption too, until it has started a failover', async () => {
  const site: string = `services: { "${vip}:80": { check: tcp } }`
  const cluster = makeCluster(
    await gather(
      pair(priority => track(['/opt/alive.sh'], priority)),
      { site },
    ),
  )
  const predicted = predictFailure(cluster, [{ host: 'lvs1', tracker: { kind: 'script', name: 't0' } }])
  const list = (precedents: string[]): string[] =>
    listAssumptions(addAssumptions([{ ...predicted, precedents }], cluster)).map(({ claim }) => claim)
  expect(list([])).toEqual(['t0 notices the death of the service'])
  expect(list(['lvs2 served it'])).toEqual([])
})

test('a second process on the port of the standby leaves a failover in doubt', async () => {
  const twice = (host: string): Report =>
    reportOf({ host, check: 'check_lvs_realserver' }, 'proxy-runs-twice', 'HAProxy runs twice', {
      state: 'WARNING',
      about: { vips: [vip], services },
      values: { role: 'proxy' },
    })
  const view = { services: [{ key: services[0], isHeld: true, socket: 'open' }], programs: [haproxy] }
  const directors = pair(
    priority => track(['process haproxy'], priority),
    { view } as never,
    { view } as never,
  )
  const snapshot = await gather(directors, { site: `services: { "${vip}:80": { check: tcp } }` })
  const stop = (host: string) => predictStop(makeCluster(withReports(snapshot, twice(host))), 'lvs1').concerns
  expect(stop('lvs2')).toMatchObject([{ state: 'UNKNOWN', because: expect.stringContaining('runs twice') }])
  expect(stop('lvs1')).toEqual([])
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
