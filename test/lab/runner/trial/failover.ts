/** Shows whether the standby still serves the clients after a fix. */
import { makeCluster } from '../../../../lib/cluster/model/cluster.ts'
import type { Snapshot } from '../../../../lib/cluster/wire/snapshot.ts'
import { type Console, runTask } from '../follow.ts'
import { pause } from '../work.ts'

export interface Failover {
  readonly hasFailed: boolean
  readonly note: string
}

const maxSeconds: number = 20

/** Stops keepalived on the first director with a VIP, asks a real client, and starts keepalived again. */
export async function failOver(snapshot: Snapshot, console: Console): Promise<Failover> {
  const movable = makeCluster(snapshot).vips.filter(({ instances }) => instances.size > 1)
  const [active] = movable.flatMap(({ holders }) => holders)
  if (active === undefined) return { hasFailed: false, note: 'VRRP cannot move a VIP' }
  const vips: string[] = movable.flatMap(({ address, holders }) => (holders.includes(active) ? address : []))
  const control = (verb: 'stop' | 'start'): Promise<string | undefined> =>
    runTask({ kind: 'fix', command: `systemctl ${verb} keepalived`, hosts: [active] }, console)
  const afterStop: string | undefined =
    (await control('stop')) ??
    (await awaitTakeover(vips, active, console)) ??
    (await (console.askAfterFailover ?? console.askClient)())
  const afterStart: string | undefined = await control('start')
  const problem: string | undefined = afterStop ?? afterStart
  return problem === undefined
    ? { hasFailed: false, note: `survives a failover from ${active}` }
    : { hasFailed: true, note: `after a failover from ${active}: ${problem}` }
}

/** Returns the problem. If the stopped director kept a VIP, its answers would prove nothing about the standby. */
async function awaitTakeover(
  vips: readonly string[],
  stopped: string,
  console: Console,
): Promise<string | undefined> {
  const standbys: string[] = console.names.directors.filter(each => each !== stopped)
  for (let seconds = 0; ; seconds++) {
    const [kept, taken] = await Promise.all([
      listAddresses([stopped], console),
      listAddresses(standbys, console),
    ])
    const unmoved: string | undefined = vips.find(vip => kept.includes(vip) || !taken.includes(vip))
    if (unmoved === undefined) return undefined
    if (seconds === maxSeconds) return `${unmoved} has not moved`
    await pause(1)
  }
}

/** It omits lo, where a director that is also a real server always has the VIPs. */
async function listAddresses(hosts: readonly string[], console: Console): Promise<string[]> {
  const runs = await Promise.all(hosts.map(host => console.run(host, 'ip -o address')))
  return runs.flatMap(({ stdout }) => stdout.match(/(?<=^\d+: (?!lo )\S+ +inet6? )[^/ ]+/gm) ?? [])
}
