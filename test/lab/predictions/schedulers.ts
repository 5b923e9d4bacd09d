/** One real server dies in virtual servers with all schedulers, and with all ways to get weight 0. Real clients judge the model. */

import { readFileSync } from 'node:fs'
import { judgeSchedulers } from '../../../lib/cluster/predict/services/schedulers.ts'
import { findScheduler, schedulers } from '../../../lib/host/ipvs/parse/schedulers.ts'
import type { SimulatedDirector } from '../../../lib/host/simulation/cluster-state.ts'
import { loseServer } from '../../../lib/host/simulation/ipvs/lose-server.ts'
import { poolsOf } from '../../../lib/host/simulation/ipvs/pool.ts'
import { pause, perform } from '../runner/work.ts'
import { load, stopKeepalived } from '../topologies/lvs/changes.ts'
import { awaitDirector, type Cluster, isMaster, write } from '../topologies/lvs/cluster.ts'
import { addressOf, type HostName, vips } from '../topologies/lvs/network.ts'
import type { Plan } from './ends.ts'
import { observe } from './observe.ts'

const inhibit = 'inhibit_on_failure'
const sorry = `sorry_server ${addressOf('r1')} PORT\nsorry_server_inhibit`
const spare = `real_server ${addressOf('r2')} PORT {\nweight 0\n}`
/** The kernel of the lab lacks its module. */
const absent = 'twos'

/** The lines of each virtual server. With the port in the hash, one host stands for many clients. */
const variants: readonly string[] = [
  ...[...schedulers].flatMap(([name, { hashes, fallback }]) => {
    const all = `${inhibit}\n${sorry}\n${spare}`
    const head = `lb_algo ${name}${hashes === 'client' ? `\n${name}-port` : ''}`
    const own =
      hashes === undefined ? [all] : ['', inhibit, sorry, spare, ...(fallback ? [`${fallback}\n${all}`] : [])]
    return name === absent ? [] : own.map(lines => `${head}\nprotocol TCP\n${lines}`)
  }),
  ...['', inhibit, `${inhibit}\nops`].map(lines => `lb_algo rr\nprotocol UDP\n${lines}`),
]

const services = variants.map((lines, at) => {
  const protocol = lines.includes('UDP') ? ('UDP' as const) : ('TCP' as const)
  const port = 3_000 + at
  const isHashed = findScheduler(lines.split(/\s/)[1] ?? '').hashes === 'client'
  const title = lines
    .replaceAll(/ [\d.]+ PORT| [{]|\n[}]/g, '')
    .trim()
    .replaceAll('\n', ', ')
  return { lines, protocol, port, title, key: `${protocol} ${vips.web}:${port}`, clients: isHashed ? 16 : 4 }
})

function renderService({ lines, port }: (typeof services)[number]): string {
  const check = 'TCP_CHECK {\nconnect_port 3000\nconnect_timeout 20\nretry 1\ndelay_before_retry 1\n}'
  const servers = (['r3', 'r4'] as const).map(
    // ovf takes the weight as a limit. sh takes it as a number of buckets, and gives one to weight 0.
    name => `real_server ${addressOf(name)} PORT {\nweight ${lines.includes('ovf') ? 50 : 1}\n${check}\n}\n`,
  )
  const block = `virtual_server ${vips.web} PORT {\ndelay_loop 6\nlb_kind DR\n${lines}\n${servers.join('')}}\n`
  return block.replaceAll('PORT', String(port))
}

const program = write('/run/ends.mts', readFileSync(new URL('ends.ts', import.meta.url), 'utf8'))

function callEnds(mode: string, among = services): string {
  const plan: Plan = among.map(({ port, protocol, clients }) => [port, protocol, clients])
  return `/lab/node /run/ends.mts ${mode} ${vips.web} '${JSON.stringify(plan)}'`
}

/** The cluster is not healthy afterwards. */
export async function proveSchedulers(cluster: Cluster, say?: (text: string) => void): Promise<string[]> {
  const { m, d2, r3 } = cluster.hosts
  const serve = `${program}${callEnds('serve')} </dev/null >/dev/null 2>&1 &
echo $! >/run/ends.pid
until [ -e /run/ends.ready ]; do sleep 0.2; done`
  await perform(cluster, [
    ...(['r3', 'r4'] as const).map(on => ({ [on]: serve })),
    { m: program },
    { d1: `[ -e /run/keepalived.pid ] || exit 0\n${stopKeepalived}` },
    awaitDirector('d2', isMaster),
    { d2: 'sysctl -qw net.ipv4.vs.expire_nodest_conn=0' },
    load(
      'd2',
      config => config.replace('lb_algo rr', `lb_algo ${absent}`) + services.map(renderService).join(''),
    ),
  ])
  await waitForWeights(cluster, 'r4', services.length)
  await waitForWeights(cluster, 'r3', services.length)
  const flows = services.filter(({ protocol }) => protocol === 'UDP')
  const ask = async (round: number, among = services): Promise<number[]> =>
    JSON.parse(await m.shell(`${callEnds('ask', among)} ${round}`, 300))
  const problems = (await ask(0, flows)).map(port => `port ${port} does not answer before the event`)
  const observed = await observe(cluster)
  const live = observed.situation.directors.find(({ name }) => name === 'd2') as SimulatedDirector
  const kept = live.table?.find(({ key }) => key === `TCP ${vips.web}:80`)?.scheduler
  if (kept !== 'rr' || judgeSchedulers(observed, 'd2').length !== 1)
    problems.push(`after a reload with ${absent}, the scheduler is ${kept}, or a restart raises no doubt`)

  const compare = (
    source: string,
    director: SimulatedDirector,
    failed: readonly number[],
    among = services,
  ) => {
    for (const { key, port, title } of among) {
      const verdict = predict(director, key)
      const seen = failed.includes(port) ? 'hurt' : 'served'
      say?.(`${source}: ${title}: predicted ${verdict}, clients are ${seen}`)
      if (verdict !== 'unknown' && verdict !== seen) problems.push(`${source}: ${title}: clients are ${seen}`)
    }
  }
  await r3.shell('kill $(cat /run/ends.pid)')
  await waitForWeights(cluster, 'r3', 0)
  const failed = await ask(1)
  compare('live', live, failed)
  compare('files', { ...live, table: undefined, kernel: undefined }, failed)
  await d2.shell('sysctl -qw net.ipv4.vs.expire_nodest_conn=1')
  compare(
    'expire_nodest_conn',
    { ...live, kernel: { settings: { expire_nodest_conn: 1 } } },
    await ask(2, flows),
    flows,
  )
  return problems
}

function predict(director: SimulatedDirector, key: string): 'served' | 'hurt' | 'unknown' {
  const pool = poolsOf(director).get(key)
  if (pool === undefined) throw new Error(`the model lacks ${key}`)
  const { outcome, flows } = loseServer({ director, pool, isActive: true }, new Set([addressOf('r3')]))
  if (outcome === 'unknown' || flows === 'may wait') return 'unknown'
  return outcome === 'served' && flows === undefined ? 'served' : 'hurt'
}

/** Waits until a real server has a weight in so many of the virtual servers. */
async function waitForWeights({ hosts: { d2 } }: Cluster, name: HostName, expected: number): Promise<void> {
  const pattern = new RegExp(`-r ${addressOf(name)}:30\\d\\d -g -w [1-9]`, 'g')
  for (const end = performance.now() + 180_000; performance.now() < end; await pause(2))
    if (((await d2.shell('ipvsadm -Sn')).match(pattern) ?? []).length === expected) return
  throw new Error(`${name} does not get a weight in ${expected} virtual servers`)
}
