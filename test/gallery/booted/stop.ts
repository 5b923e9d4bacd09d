/** Follows the steps that `what-if --stop` prints, as a user would. */
import type { Step } from '../../../lib/cluster/predict/prediction.ts'
import { spellAction } from '../../../lib/core/action.ts'
import { findHosts, type Names } from '../../lab/follow.ts'
import { until } from '../../support/until.ts'
import type { Clients } from './clients.ts'
import { type Cluster, patience } from './cluster.ts'
import { askAboutStop } from './monitoring.ts'
import type { Stop } from './scene.ts'
import { type ByHand, listServices, monitor, onEach } from './shape.ts'

export async function followStop(
  cluster: Cluster,
  clients: Clients,
  host: string,
  subject: string,
): Promise<Stop> {
  const names: Names = { all: Object.keys(cluster.shape.hosts), directors: cluster.directors, monitor }
  const isStillOpen = async ({ action }: Step): Promise<boolean> => {
    const { steps = [] } = await askAboutStop(cluster, subject)
    return steps.some(each => each.action.text === action.text && each.status !== 'done')
  }
  const done: string[] = []
  for (const step of (await askAboutStop(cluster, subject)).steps ?? []) {
    const { text, command } = step.action
    if (text.startsWith('Schedule a downtime')) continue
    const line: string = spellAction(step.action)
    const hosts: readonly string[] = findHosts(text, names) ?? [host]
    const byHand: ByHand | undefined = cluster.shape.byHand?.find(each => each.step.test(text))
    if (text.startsWith('Wait until')) await untilSilent(cluster, hosts, command)
    else if (step.status === 'done') continue
    else {
      if (byHand !== undefined) await workByHand(cluster, clients, byHand, host)
      else if (text.startsWith('Do your work')) await restartServices(cluster, clients, host)
      else if (command === undefined || text.endsWith('then run')) {
        if (await isStillOpen(step)) return { subject, steps: done, blockedAt: line }
        continue
      }
      if (command !== undefined) await cluster.perform(onEach(hosts, command))
    }
    done.push(line)
  }
  await cluster.untilCalm()
  return { subject, steps: done }
}

async function untilSilent(cluster: Cluster, hosts: readonly string[], command: string = ''): Promise<void> {
  for (const host of hosts) {
    const isSilent = async () => (await cluster.host(host).shell(command)) === '' || undefined
    await until(`no output of ${command} on ${host}`, isSilent, patience)
  }
}

async function workByHand(cluster: Cluster, clients: Clients, byHand: ByHand, host: string): Promise<void> {
  if (!byHand.interrupts) return cluster.perform(byHand.work(host))
  await clients.ignoreDuring(async () => {
    await cluster.perform(byHand.work(host))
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
