import { chmodSync, writeFileSync } from 'node:fs'
import { renderFiles } from '../../../lib/cluster/commands/objects/write/render.ts'
import type { ClusterPlan } from '../../../lib/cluster/load/plan/cluster-plan.ts'
import { makeClusterPlan } from '../../../lib/cluster/load/plan/make-cluster-plan.ts'
import type { Site } from '../../../lib/objects/site/site.ts'
import type { Host } from '../../support/hosts/host.ts'
import { hosts, type Lan, makeLan, vips } from '../../support/lan.ts'
import { checks, siteOf, sourceOf } from '../../support/plan.ts'
import { makeDirectory } from '../../support/temporary.ts'
import { type Keepalived, startKeepalived, untilBound, vrrpConfig } from '../../support/vrrp.ts'
import { builtChecks } from './nagios.ts'
import { type Nrpe, startNrpe } from './nrpe.ts'
import { linkPlugins } from './plugins.ts'

/**
 * A cluster with generated objects. Directors and a real server are hosts of a test with a real NRPE, and keepalived runs on
 * the directors. The kernel of this machine may lack IPVS, so the active director serves the VIPs itself, and the checks read
 * a saved table. The lab tests the checks in a real LVS, this tests their results in real daemons.
 */
export interface Scene extends AsyncDisposable {
  readonly lan: Lan
  readonly plan: ClusterPlan
  readonly site: Site
  readonly siteFile: string
  readonly agents: Readonly<Record<'d1' | 'd2' | 'r1', Nrpe>>
  readonly keepalived: Readonly<Record<'d1' | 'd2', Keepalived>>
  /** The plugin folder of the monitoring host. */
  readonly plugins: string
  /** Texts of the generated files, by path. */
  render(format: 'nagios' | 'icinga2'): Record<string, string>
}

const virtualServers = Object.values(vips)
  .map(
    vip => `virtual_server ${vip} 80 {
  lb_algo rr
  lb_kind DR
  protocol TCP
  real_server ${vip.includes(':') ? hosts.r1[6] : hosts.r1[4]} 80 {
    TCP_CHECK {
    }
  }
}
`,
  )
  .join('')

export const siteYaml = `cluster: shop
contacts: { users: [on-call] }
real-servers:
  r1: ["${hosts.r1[4]}", "${hosts.r1[6]}"]
vips:
  ${vips[4]}: { name: vip4 }
  "${vips[6]}": { name: vip6 }
nrpe: { plugins: ${builtChecks} }
host-check: { timeout: "4" }
options:
  check_ipvs_drift: { extra-opts: drift@/run/plugins.ini }
  check_lvs_director: { no-log: true, state: [ip-vs-missing=ok] }
`

export const agentPort = 5666

export async function makeScene(more = ''): Promise<Scene> {
  const stack = new AsyncDisposableStack()
  try {
    const yaml = siteYaml + more
    const lan = stack.use(await makeLan())
    const config = (name: 'd1' | 'd2') =>
      vrrpConfig(name === 'd1' ? { state: 'MASTER', priority: 150 } : { state: 'BACKUP', priority: 100 }) +
      virtualServers
    const site = siteOf(yaml)
    const directors = (['d1', 'd2'] as const).map(name => ({
      name,
      address: hosts[name][4],
      config: `${name}.conf`,
    }))
    const folder = stack.use(makeDirectory())
    chmodSync(folder.path, 0o755)
    for (const each of directors) folder.write(each.config, config(each.name))
    const siteFile = folder.write('shop.yaml', `${yaml}directors: ${JSON.stringify(directors)}\n`)
    const sources = directors.map(each => sourceOf(config(each.name), each))
    const plan = makeClusterPlan(sources, site, { site: siteFile })
    const commands = new Map(
      renderFiles('nrpe', plan, site, checks).map(({ path, text }) => [path.replace(/\.cfg$/, ''), text]),
    )
    const agent = async (name: 'd1' | 'd2' | 'r1') =>
      stack.use(
        await startNrpe({
          files: { 'lvs.cfg': commands.get(name) ?? '' },
          host: lan[name],
          address: hosts[name][4],
          port: agentPort,
          allowed: hosts.m[4],
        }),
      )
    const director = async (name: 'd1' | 'd2') => {
      writeFileSync(lan[name].path('/run/ip_vs'), savedTable)
      writeFileSync(lan[name].path('/run/plugins.ini'), '[drift]\ntable=/run/ip_vs\n')
      const keepalived = await startKeepalived(lan[name], config(name))
      await serve(lan[name])
      return keepalived
    }
    await serve(lan.r1)
    const [d1, d2] = [await director('d1'), await director('d2')]
    await untilBound(true, Object.values(vips), lan.d1)
    await untilBound(false, Object.values(vips), lan.d2)
    const plugins = linkPlugins(stack.use(makeDirectory()))
    const agents = { d1: await agent('d1'), d2: await agent('d2'), r1: await agent('r1') }
    const render: Scene['render'] = format =>
      Object.fromEntries(renderFiles(format, plan, site, checks).map(({ path, text }) => [path, text]))
    return {
      lan,
      plan,
      site,
      siteFile,
      agents,
      plugins,
      keepalived: { d1, d2 },
      render,
      [Symbol.asyncDispose]: () => stack.disposeAsync(),
    }
  } catch (error) {
    await stack.disposeAsync()
    throw error
  }
}

/** /proc/net/ip_vs with both virtual servers and their real server. */
const savedTable = `IP Virtual Server version 1.2.1 (size=4096)
Prot LocalAddress:Port Scheduler Flags
  -> RemoteAddress:Port Forward Weight ActiveConn InActConn
TCP  C000020A:0050 rr
  -> C0000215:0050      Route   1      0          0
TCP  [2001:0db8:0000:0000:0000:0000:0000:0010]:0050 rr
  -> [2001:0db8:0000:0000:0000:0000:0000:0021]:0050      Route   1      0          0
`

/** Starts a web server on all addresses of a host. */
export async function serve(host: Host): Promise<void> {
  await host.shell('mkdir -p /run/www; echo well >/run/www/index.html; busybox httpd -p 80 -h /run/www')
}

export async function stopServing(host: Host): Promise<void> {
  // The server has a process for each request, which may end before it is killed.
  await host.shell(
    'for pid in $(pidof busybox); do if grep -q httpd /proc/$pid/cmdline; then kill $pid || true; fi; done',
  )
}
