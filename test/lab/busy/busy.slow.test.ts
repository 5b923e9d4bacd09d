/** The checks only read the first 7 % of a list with 100,000 connections. `npm run bench -- --connections` measures their cost. */
import { expect, test } from 'vitest'
import { need } from '../../support/need.ts'
import { until } from '../../support/until.ts'
import { bootGuest } from '../machine/guest.ts'
import type { Cluster } from '../topologies/shape/cluster.ts'
import { fillTable, startDirector } from './director.ts'
import { vip } from './shape/shape.ts'

/** Rounds of 250 clients at once. Each has a new address, and gives up after five seconds. */
const startClients: string = `for round in $(seq 1 250); do
  for each in $(seq 1 250); do
    printf 'next\\nurl http://${vip}/\\noutput /dev/null\\nmax-time 5\\ninterface 198.18.%d.%d\\n' $round $each
  done | sed 1d | curl --silent --parallel --parallel-immediate --parallel-max 250 --config - || :
  echo $round >/run/rounds
done >/dev/null 2>&1 &`

async function waitForRounds(cluster: Cluster, rounds: number): Promise<void> {
  const read = async (): Promise<number> =>
    Number(await cluster.host('monitor').shell('cat /run/rounds || :'))
  await until(`${rounds} rounds of clients`, async () => ((await read()) >= rounds ? true : undefined), 180)
}

/** From then on, the youngest connection could also be a new one with a changed timeout. */
async function untilIdle(cluster: Cluster): Promise<void> {
  const youngest: string = `awk '$8 == "ESTABLISHED" && $9 > most { most = $9 } END { print most }' /proc/net/ip_vs_conn`
  const isIdle = async () => Number(await cluster.host('lvs1').shell(youngest)) < 835 || undefined
  await until('a minute without a packet', isIdle, 180)
}

async function check(cluster: Cluster): Promise<string> {
  return (await cluster.host('lvs1').check('check_lvs_director', ['-t', '60', '--no-ping'])).stdout
}

need('lab', 'binaries')('a director with idle connections', () => {
  test.each([1_000, 100_000])(
    'among %i, it finds the real server that passes its health check, but never answers a client',
    { timeout: 600_000 },
    async connections => {
      await using guest = await bootGuest()
      const cluster: Cluster = await startDirector(guest)
      await fillTable(cluster, connections)
      await untilIdle(cluster)
      expect(await check(cluster)).toMatch(/^LVS DIRECTOR OK/)

      await cluster.host('web2').shell(`ip address del ${vip}/32 dev lo`)
      await cluster.host('monitor').shell(startClients)
      await waitForRounds(cluster, 3)
      expect(await check(cluster)).toContain(
        `CRITICAL - clients of ${vip}:80 get no answer from real server 192.0.2.22, but other real servers answer`,
      )
    },
  )
})
