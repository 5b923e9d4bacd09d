import { readFileSync } from 'node:fs'
import { writeAnswer } from '../../lib/cluster/answer.ts'
import type { TableRow } from '../../lib/cluster/facts.ts'
import { emptyLayout, listServices } from '../../lib/cluster/gather/layout.ts'
import { readConfig } from '../../lib/parsers/keepalived/read.ts'
import { startDaemon } from '../daemons/daemon.ts'
import { startNrpe } from '../daemons/nrpe.ts'
import type { Run } from '../support/binary.ts'
import { sourcesOf } from '../support/config-sources.ts'
import type { Host } from '../support/host.ts'
import { hosts, makeLan } from '../support/lan.ts'
import { largeConfig } from '../support/large-cluster.ts'
import { makeFolder } from '../support/temporary.ts'

export interface Measured extends Run {
  readonly seconds: number
  /** With its child processes. */
  readonly cpuSeconds: number
  readonly megabytes: number
}

/**
 * 500 virtual servers with 2,000 real servers, half of them with HTTP. One host answers for all their addresses. The kernel of
 * this machine may lack IPVS, so the real NRPE of each director sends a prepared answer.
 */
export interface LargeSite extends AsyncDisposable {
  /** The host that answers. */
  readonly server: Host
  /** The path of the site file. */
  readonly site: string
  /** Runs a program on the monitoring host. */
  measure(words: readonly string[]): Promise<Measured>
}

const networks = ['198.51.100.0/23', '203.0.112.0/20']
const webServer =
  "require('node:http').createServer((_, answer) => answer.end('well')).listen({ port: 80, backlog: 4096 }, () => console.log('ready'))"

export async function makeLargeSite(): Promise<LargeSite> {
  await using stack = new AsyncDisposableStack()
  const lan = stack.use(await makeLan())
  const folder = stack.use(makeFolder())
  for (const network of networks) {
    await lan.x.shell(`ip route add local ${network} dev lo`)
    await lan.m.shell(`ip route add ${network} via ${hosts.x[4]}`)
  }
  const printed = () => readFileSync(`${folder.path}/printed.txt`, 'utf8')
  stack.use(
    await startDaemon([process.execPath, '-e', webServer], {
      folder: folder.path,
      host: lan.x,
      ready: () => printed().includes('ready') || undefined,
    }),
  )
  const services = listServices([readConfig(sourcesOf(largeConfig('lvs1', 500)), { configId: 'lvs1' }).model])
  const vips = services.flatMap(({ vip }) => vip ?? [])
  const table = services.map(
    ({ key, servers }): TableRow => ({
      key,
      scheduler: 'wlc',
      servers: servers.map(({ address }, at) => [address, 80, 'DR', 1, 10 + at]),
    }),
  )
  for (const [host, name] of [
    ['d1', 'lvs1'],
    ['d2', 'lvs2'],
  ] as const) {
    folder.write(`${name}.conf`, largeConfig(name, 500))
    const instance =
      name === 'lvs1'
        ? ({ role: 'MASTER', held: vips, notHeld: [] } as const)
        : ({ role: 'BACKUP', held: [], notHeld: vips } as const)
    const reports = [
      { host, check: 'check_lvs_director', target: '', state: 'OK', problems: [], metrics: [] },
    ] as const
    const views = [{ host, instances: [{ name: 'VI_1', ...instance }], table }]
    const answer = folder.write(
      `${name}.json`,
      writeAnswer({ layout: emptyLayout(name), began: Date.now(), ended: Date.now(), reports, views }),
    )
    await lan[host].shell(`cp ${answer} /run/answer.json`)
    const files = { 'lvs.cfg': 'command[lvs_status]=/bin/cat /run/answer.json\n' }
    stack.use(
      await startNrpe({ files, host: lan[host], address: hosts[host][4], port: 5666, allowed: hosts.m[4] }),
    )
  }
  const site = folder.write(
    'shop.yaml',
    `cluster: shop
directors:
  - { name: lvs1, address: ${hosts.d1[4]}, config: lvs1.conf }
  - { name: lvs2, address: ${hosts.d2[4]}, config: lvs2.conf }
services:
${vips
  .slice(0, 250)
  .map(vip => `  "${vip}:80": { check: http }\n`)
  .join('')}`,
  )
  const measure = async (words: readonly string[]) => {
    const run = await lan.m.run(['time', '-q', '-f', '%e %U %S %M', ...words], { seconds: 120 })
    const [seconds = Number.NaN, user = 0, system = 0, kilobytes = 0] = (
      run.stderr.trim().split('\n').at(-1) ?? ''
    )
      .split(' ')
      .map(Number)
    return { ...run, seconds, cpuSeconds: user + system, megabytes: kilobytes / 1024 }
  }
  const kept = stack.move()
  return { server: lan.x, site, measure, [Symbol.asyncDispose]: () => kept.disposeAsync() }
}
