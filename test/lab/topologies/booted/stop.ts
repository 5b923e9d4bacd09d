/** Follows the steps that `what-if --stop` prints, as a user would. */

import type { WorkStep } from '../../../../lib/cluster/predict/prediction.ts'
import { formatAction } from '../../../../lib/plugin/result/action.ts'
import { until } from '../../../support/until.ts'
import { findHosts, type Names } from '../../runner/follow.ts'
import type { Stop } from '../../runner/recordings.ts'
import { onEach, perform } from '../../runner/work.ts'
import type { Clients } from './clients.ts'
import { type Cluster, patience } from './cluster.ts'
import { askAboutStop } from './monitoring.ts'
import { type ByHand, listServices, monitor } from './shape.ts'
import type { Monitored } from './topology.ts'

export async function followStop(cluster: Monitored, host: string): Promise<void> {
  if (cluster.clients === undefined) throw new Error('a stop needs running clients')
  cluster.stop = await followSteps(cluster, cluster.clients, host)
}

async function followSteps(cluster: Cluster, clients: Clients, host: string): Promise<Stop> {
  const names: Names = { all: Object.keys(cluster.shape.hosts), directors: cluster.directors, monitor }
  const isStillOpen = async ({ action }: WorkStep): Promise<boolean> => {
    const { steps = [] } = await askAboutStop(cluster, host)
    return steps.some(each => each.action.text === action.text && each.status !== 'done')
  }
  const done: string[] = []
  for (const step of (await askAboutStop(cluster, host)).steps ?? []) {
    const { text, command } = step.action
    if (text.startsWith('Schedule a downtime')) continue
    const line: string = formatAction(step.action)
    const hosts: readonly string[] = findHosts(text, names) ?? [host]
    const byHand: ByHand | undefined = cluster.shape.byHand?.find(each => each.step.test(text))
    if (text.startsWith('Wait until')) await untilSilent(cluster, hosts, command)
    else if (step.status === 'done') continue
    else {
      if (byHand !== undefined) await workByHand(cluster, clients, byHand, host)
      else if (text.startsWith('Do your work')) await restartServices(cluster, clients, host)
      else if (command === undefined || text.endsWith('then run')) {
        if (await isStillOpen(step)) return { steps: done, blockedAt: line }
        continue
      }
      if (command !== undefined) await perform(cluster, onEach(hosts, command))
    }
    done.push(line)
  }
  await cluster.untilCalm()
  return { steps: done }
}

async function untilSilent(cluster: Cluster, hosts: readonly string[], command: string = ''): Promise<void> {
  for (const host of hosts) {
    const isSilent = async () => (await cluster.host(host).shell(command)) === '' || undefined
    await until(`no output of ${command} on ${host}`, isSilent, patience)
  }
}

async function workByHand(cluster: Cluster, clients: Clients, byHand: ByHand, host: string): Promise<void> {
  if (!byHand.interrupts) return perform(cluster, byHand.work(host))
  await clients.ignoreDuring(async () => {
    await perform(cluster, byHand.work(host))
    await cluster.untilReady()
    await clients.waitForService()
  })
}

/** The work of the user: all services of the host are down for a while. */
async function restartServices(cluster: Cluster, clients: Clients, host: string): Promise<void> {
  const units: string[] = listServices(cluster.shape, host).toReversed()
  await cluster.host(host).shell(units.map(unit => `systemctl stop ${unit}`).join('\n'))
  await clients.waitForService(10)
  await cluster.startServices(host)
  // Without keepalived, a director may never be ready.
  if (!cluster.directors.includes(host)) await cluster.untilReady()
}
