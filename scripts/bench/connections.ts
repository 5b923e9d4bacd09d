/** What the six checks cost if the IPVS table has few connections, and if it has many. */
import { formatCount } from '../../lib/plugin/text/numbers.ts'
import { fillTable, startDirector } from '../../test/lab/busy/director.ts'
import { vip } from '../../test/lab/busy/shape/shape.ts'
import { bootGuest } from '../../test/lab/machine/guest.ts'
import type { Cluster } from '../../test/lab/topologies/shape/cluster.ts'
import { describeMissing } from '../../test/support/requirements.ts'
import { renderTable } from './report.ts'
import { median } from './statistics.ts'

/** The calls of docs/classic.md. */
const calls: readonly (readonly [host: string, call: string])[] = [
  ['lvs1', 'check_lvs_director'],
  ['lvs1', 'check_ipvs_drift'],
  ['lvs1', 'check_vip_conflict --config /etc/keepalived/keepalived.conf'],
  ['web1', `check_lvs_realserver --vip ${vip} -p 80`],
  ['monitor', `check_vip_ping -H ${vip}`],
  ['monitor', `check_vip_service -I ${vip} -u /`],
]
const sizes = { few: 1_000, many: 100_000 } as const
const rounds: number = 3
const target: number = 2

export async function benchConnections(): Promise<string> {
  const missing: string | undefined = describeMissing(['lab'])
  if (missing !== undefined) throw new Error(missing)
  await using guest = await bootGuest()
  const cluster: Cluster = await startDirector(guest)
  // The first start reads the program from the disk.
  await cluster.host('lvs1').check('check_lvs_director', [])
  const few: number[] = await measureAll(cluster, sizes.few)
  const many: number[] = await measureAll(cluster, sizes.many)
  const compare = (title: string, before: number, after: number = Number.NaN): string[] => [
    title,
    ...[before, after, after / before].map(each => each.toFixed(2)),
  ]
  const head: string[] = Object.values(sizes).map(each => `CPU seconds with ${formatCount(each)} connections`)
  const lines: string[] = renderTable(
    ['check', ...head, 'ratio'],
    [
      ...few.map((seconds, at) => compare(calls[at]?.[1].split(' ', 1)[0] ?? '', seconds, many[at])),
      compare(`all six, with a target of ≤ ${target}`, sum(few), sum(many)),
    ],
  )
  return `${lines.join('\n')}\n`
}

/** The median CPU seconds of each call. */
async function measureAll(cluster: Cluster, connections: number): Promise<number[]> {
  await fillTable(cluster, connections)
  const medians: number[] = []
  for (const [host, call] of calls) {
    const runs: number[] = []
    while (runs.length < rounds) runs.push(await measureCall(cluster, host, call))
    medians.push(median(runs))
  }
  return medians
}

/** All work of the guest counts. @throws an error unless the check is OK */
async function measureCall(cluster: Cluster, host: string, call: string): Promise<number> {
  const [check = '', ...argv] = call.split(' ')
  const before: number = cluster.guest.readCpuSeconds()
  const { exitCode, stdout } = await cluster.host(host).root.check(check, [...argv, '-t', '60'])
  if (exitCode !== 0) throw new Error(`${call}: expected OK, but got:\n${stdout}`)
  return cluster.guest.readCpuSeconds() - before
}

function sum(values: readonly number[]): number {
  return values.reduce((total, each) => total + each, 0)
}
