import { readFileSync, writeFileSync } from 'node:fs'
import { emptyLayout, listServices } from '../../lib/cluster/load/plan/layout.ts'
import { writeAnswer } from '../../lib/cluster/wire/write-answer.ts'
import { readConfig } from '../../lib/host/keepalived-conf/read.ts'
import type { TableRow } from '../../lib/host/simulation/cluster-state.ts'
import { startDaemon } from '../integration/monitoring-systems/daemon.ts'
import { builtChecks } from '../integration/monitoring-systems/nagios.ts'
import { startNrpe } from '../integration/monitoring-systems/nrpe.ts'
import { sourcesOf } from '../support/config-sources.ts'
import type { Host } from '../support/hosts/host.ts'
import { hosts, makeLan } from '../support/lan.ts'
import { largeConfig } from '../support/large-cluster.ts'
import { type Measured, measure } from '../support/measure.ts'
import { makeDirectory } from '../support/temporary.ts'

/**
 * 500 virtual servers with 2,000 real servers, half of them with HTTP. One host answers for all their addresses. The kernel of
 * this machine may lack IPVS, so the real NRPE of each director sends prepared results. Its description is real.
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
  const folder = stack.use(makeDirectory())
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
    writeFileSync(lan[host].path('/etc/keepalived/keepalived.conf'), largeConfig(name, 500))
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
    const files = {
      'lvs.cfg': `command[lvs_status]=/bin/cat /run/answer.json
command[lvs_describe]=${builtChecks}/check_lvs_cluster --agent --describe
`,
    }
    stack.use(
      await startNrpe({ files, host: lan[host], address: hosts[host][4], port: 5666, allowed: hosts.m[4] }),
    )
  }
  const site = folder.write(
    'shop.yaml',
    `cluster: shop
directors:
  - { name: lvs1, address: ${hosts.d1[4]} }
  - { name: lvs2, address: ${hosts.d2[4]} }
services:
${vips
  .slice(0, 250)
  .map(vip => `  "${vip}:80": { check: http }\n`)
  .join('')}`,
  )
  const kept = stack.move()
  return {
    server: lan.x,
    site,
    measure: words => measure(lan.m, words),
    [Symbol.asyncDispose]: () => kept.disposeAsync(),
  }
}
