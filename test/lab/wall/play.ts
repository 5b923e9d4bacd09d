import type { Snapshot } from '../../../lib/cluster/wire/snapshot.ts'
import { bootGuest, plugins } from '../machine/guest.ts'
import { pause } from '../runner/work.ts'
import { stopKeepalived } from '../topologies/lvs/changes.ts'
import {
  startCluster,
  startKeepalived,
  startService,
  stopService,
  waitForDirector,
  write,
} from '../topologies/lvs/cluster.ts'
import { directorConfig } from '../topologies/lvs/config.ts'
import { addressOf, configFile, type DirectorName, directors, vips } from '../topologies/lvs/network.ts'
import { gently, setUp } from '../topologies/lvs/site.ts'
import type { WallScene } from './wall.ts'

/** The lab has every kind of virtual server. This scene keeps those of a usual cluster. */
const usualBlock =
  /^(global_defs|vrrp_instance VI_WEB|virtual_server(_group| group) SECURE|virtual_server [\d.]+ (80|8080|8000|53)) \{\n.*?^\}\n/gms

/** On a busy machine, a run finds more faults than the scene has. */
const maxAttempts = 3

const siteYaml = `cluster: shop
monitoring: [${addressOf('m')}]
firewall: false
nrpe: { port: 5667, timeout: 60, plugins: ${plugins} }
directors:
${directors.map((name, at) => `  - { name: lvs${at + 1}, address: ${addressOf(name)} }`).join('\n')}
real-servers:
${(['r1', 'r2', 'r3', 'r4'] as const).map((name, at) => `  web${at + 1}: [${addressOf(name)}]`).join('\n')}
services:
  "${vips.web}:443": { check: https, options: { hostname: www.example.com, ca-cert: /run/lvs/ca.pem, certificate: "30,14" } }
host-check: { timeout: "15" }
options:
  check_keepalived_config: { timeout: "30" }
  check_vip_service: { warning: "5" }
  check_vip_conflict: { timeout: "30" }
`

/** Plays the scene in the lab, and asks the built program after each step. */
export async function playWallScene(): Promise<WallScene> {
  await using guest = await bootGuest()
  const cluster = await startCluster(guest)
  const { m, d1, r1 } = cluster.hosts
  await setUp(cluster, { watches: [], privileged: [] }, 'binary')
  await m.shell(write('/run/site/shop.yaml', siteYaml))
  const waitForVips = (name: DirectorName) =>
    waitForDirector(guest, name, { vips: { all: [vips.web, vips.mark], held: 2 } })
  for (const name of directors.toReversed()) {
    const config = directorConfig(name).match(usualBlock)?.join('') ?? ''
    await cluster.hosts[name].shell(`${stopKeepalived}${write(configFile, config)}: >/var/log/messages\n`)
  }
  for (const name of directors) {
    await cluster.hosts[name].shell(startKeepalived)
    await waitForVips('d1')
  }
  const [nice = '', ...rest] = gently
  const status = 'status --site /run/site/shop.yaml -t 70 --output json --html /var/cache/lvs-checks/lvs.html'
  const askAfter = async (faults: number, step: () => Promise<unknown>): Promise<Snapshot> => {
    await step()
    // The health checks need this time to notice a change.
    await pause(12)
    for (let attempt = 1; ; attempt++) {
      const { stdout } = await m.check(nice, [...rest, `${plugins}/lvs-checks`, ...status.split(' ')])
      const { facts, causes } = JSON.parse(stdout)
      if (causes.length === faults) return facts
      if (attempt === maxAttempts)
        throw new Error(`expected ${faults} faults, but got: ${JSON.stringify(causes)}`)
    }
  }
  return {
    healthy: await askAfter(0, () => waitForVips('d1')),
    serverDown: await askAfter(1, () => r1.shell(stopService)),
    repaired: await askAfter(0, () => r1.shell(startService())),
    failedOver: await askAfter(1, () => d1.shell(stopKeepalived)),
    back: await askAfter(0, () => d1.shell(startKeepalived)),
  }
}
