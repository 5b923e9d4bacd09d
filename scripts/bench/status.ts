import { readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { builtChecks } from '../../test/integration/monitoring-systems/nagios.ts'
import { makeScene, type Scene, serve, stopServing } from '../../test/integration/monitoring-systems/scene.ts'
import type { Host } from '../../test/support/hosts/host.ts'
import { dropVrrp, hosts, passVrrp, vips } from '../../test/support/lan.ts'
import { type Measured, measure } from '../../test/support/measure.ts'
import { describeMissing } from '../../test/support/requirements.ts'
import {
  allowKey,
  makeRootKey,
  prepareForSsh,
  sshNeeds,
  startSshd,
  trustHost,
} from '../../test/support/sshd.ts'
import { untilBound } from '../../test/support/vrrp.ts'
import { median } from './statistics.ts'
import type { Timing } from './status-report.ts'

/** What a run must report, and how fast. A quick but wrong answer fails the benchmark. */
export interface Case extends Pick<Timing, 'title' | 'target'> {
  readonly answer: RegExp
}

const healthy = /^shop is OK/
const healthyRounds = 5

/** @param isFirst the monitoring host knows no description of the directors yet */
function makeCommand(site: string, isFirst: boolean, ...options: readonly string[]): string[] {
  const cache: string = isFirst ? `/run/cache-${crypto.randomUUID()}` : '/run/cache'
  return [
    'env',
    `LVS_CHECKS_CACHE=${cache}`,
    join(builtChecks, 'lvs-checks'),
    'status',
    '--site',
    site,
    ...options,
  ]
}

export function summarize({ answer, ...timing }: Case, runs: readonly Measured[]): Timing {
  const wrong = runs.find(({ stdout }) => !answer.test(stdout))
  if (wrong !== undefined) throw new Error(`${timing.title}: expected ${answer}, but got:\n${wrong.stdout}`)
  const middle = (what: 'seconds' | 'cpuSeconds' | 'megabytes') => median(runs.map(run => run[what]))
  process.stderr.write(`${timing.title}: ${middle('seconds')} s\n`)
  return {
    ...timing,
    seconds: middle('seconds'),
    cpuSeconds: middle('cpuSeconds'),
    megabytes: middle('megabytes'),
  }
}

/** Measures `lvs-checks status` against a pair in namespaces. */
export async function measureStatus(): Promise<Timing[]> {
  const missing = describeMissing([...sshNeeds, 'nrpe', 'keepalived', 'arping', 'ndisc6', 'nft', 'time'])
  if (missing !== undefined) throw new Error(missing)
  await using scene = await makeScene()
  await prepareScene(scene)
  const { d1, d2, r1, m } = scene.lan
  const timings: Timing[] = []
  const time = async (each: Case, { isFirst = false, transports = ['NRPE', 'ssh'], rounds = 1 } = {}) => {
    for (const transport of transports) {
      const runs: Measured[] = []
      while (runs.length < rounds)
        runs.push(
          await measure(m, makeCommand(scene.siteFile, isFirst, ...(transport === 'ssh' ? ['--ssh'] : []))),
        )
      const title = `${each.title}${isFirst ? ', first run' : ''}, by ${transport}`
      timings.push(summarize({ ...each, title }, runs))
    }
  }
  const byNrpe = { transports: ['NRPE'] }

  await measure(m, makeCommand(scene.siteFile, false))
  const pair: Case = { title: 'healthy pair', target: { seconds: 1.5 }, answer: healthy }
  await time(pair, { rounds: healthyRounds })
  await time({ ...pair, target: undefined }, { rounds: healthyRounds, isFirst: true })

  const target = { seconds: 6 }
  await drop(d1, `ip daddr ${vips[4]}`)
  await time({ title: 'silent VIP', target, answer: /^shop is CRITICAL: clients .* 192\.0\.2\.10\b/ })
  await d1.shell('nft delete table inet silence')

  // The tables are files, and the MASTER answers for the real server. So both must follow its death.
  await drop(r1, '')
  for (const host of [d1, d2]) await host.shell("sed -i.whole '/Route/d' /run/ip_vs")
  await stopServing(d1)
  await time({ title: 'dead real server', target, answer: /^shop is CRITICAL: .*\. r1 / })
  await r1.shell('nft delete table inet silence')
  for (const host of [d1, d2]) await host.shell('mv /run/ip_vs.whole /run/ip_vs')
  await serve(d1)

  await dropVrrp(d1, d2)
  await untilBound(true, Object.values(vips), d2)
  await time({ title: 'split brain', answer: /^shop is CRITICAL: .*d1 and d2 both answer/s }, byNrpe)
  await passVrrp(d1, d2)

  await scene.keepalived.d1.stop()
  await untilBound(true, Object.values(vips), d2)
  await time(
    { title: 'keepalived stopped', answer: /^shop is CRITICAL: .*keepalived on d1 is not running/ },
    byNrpe,
  )

  await d1.shell('ip link set eth0 down')
  const dead: Case = { title: 'dead director', target, answer: /^shop is CRITICAL: d1 .* is down/ }
  await time(dead)
  await time(dead, { ...byNrpe, isFirst: true })
  return timings
}

/** Adds sshd. The site file loses its copies of keepalived.conf, and its own time limit for hosts. */
async function prepareScene({ lan, siteFile }: Scene): Promise<void> {
  const site: string = readFileSync(siteFile, 'utf8')
  writeFileSync(siteFile, site.replace(/^host-check:.*\n/m, '').replaceAll(/,"config":"[^"]*"/g, ''))
  await prepareForSsh(lan.m)
  const key: string = await makeRootKey(lan.m)
  for (const name of ['d1', 'd2', 'r1'] as const) {
    await prepareForSsh(lan[name])
    await allowKey(lan[name], 'root', key)
    await startSshd(lan[name])
    await trustHost(lan.m, lan[name], hosts[name][4])
  }
}

/** @param packets a condition of nftables */
export async function drop(host: Host, packets: string): Promise<void> {
  await host.shell(
    `nft 'table inet silence { chain input { type filter hook input priority 0; ${packets} drop; }; }'`,
  )
}
