/** The single failures of a shape, and the work on its directors. */
import { completePlan } from '../../support/hosts/wiring.ts'
import { pause, type Work } from '../runner/work.ts'
import { restartKeepalived, stopKeepalived } from '../topologies/lvs/changes.ts'
import { type Cluster, readConfig } from '../topologies/shape/cluster.ts'
import { findAddress, listHosts, type Member } from '../topologies/shape/shape.ts'
import type { Edit, Site } from './edits.ts'
import type { Judged } from './topology.ts'

/** One question to `what-if`, and what then happens. */
export interface Event {
  /** Hosts that the shape lacks. */
  readonly hosts?: Readonly<Record<string, Member>>
  /** Runs before the monitoring is set up. */
  readonly existing?: Work<Cluster>
  /** The earlier steps of an operation. */
  readonly prepare?: Work<Judged>
  /** The words of `what-if`. For an edit, it is asked about a reload of all directors, and they reload in its order. */
  readonly question: readonly string[] | Edit
  readonly cause?: Work<Judged>
  /** The director on which a weakness can hurt after this event. */
  readonly reliesOn?: string
}

export type Events = Readonly<Record<string, Event>>

export const stopService: string = 'kill $(pidof server)'

/** The commands that make a tracked script of a shape fail. */
const trackers: Readonly<Record<string, string>> = {
  has_quorum: 'rm /run/keepalived/shop.healthy',
  vs_pxcr: "sed -i '1a case $1 in *vi_pxcr) exit 1; esac' /etc/keepalived/check_pxc.sh",
  vs_pxcw_12: "sed -i '1a case $1 in *vi_pxcw_12) exit 1; esac' /etc/keepalived/check_pxc.sh",
}

/** The seconds until keepalived has noticed the failure of a script. */
function timeToFail(config: string, script: string): number {
  const [block = ''] = new RegExp(`vrrp_script ${script} [^}]*`).exec(config) ?? []
  const read = (keyword: string): number =>
    Number(new RegExp(`^\\s*${keyword} (\\d+)`, 'm').exec(block)?.[1] ?? 1)
  return read('interval') * read('fall')
}

export function listFailures({ shape, active, standby, servers }: Site): Events {
  const events: Record<string, Event> = {}
  const directors: string[] = listHosts(shape, 'director')
  const unplug = (links: readonly { port: string }[]): Work => ({
    lab: links.map(({ port }) => `ip link set dev ${port} down`).join('\n'),
  })
  for (const { name, links } of completePlan(shape.hosts)) {
    if (!directors.includes(name)) {
      const question: string[] = ['--fail', findAddress(shape, name)]
      if (servers.includes(name))
        events[`${name} dies`] = { question, cause: unplug(links), reliesOn: active }
      continue
    }
    const reliesOn: string | undefined = name === standby ? undefined : standby
    const add = (title: string, part: string, cause: Work): void => {
      events[title] = { question: ['--fail', name + part], cause, reliesOn }
    }
    add(`${name} dies`, '', unplug(links))
    const config: string = shape.hosts[name]?.lacksKeepalived ? '' : readConfig(shape, name)
    for (const link of links.filter(({ device }) => config.match(`\\sinterface ${device}`)))
      add(`${link.device} of ${name} fails`, `:${link.device}`, unplug([link]))
    for (const [script, command] of Object.entries(trackers))
      if (config.includes(`vrrp_script ${script}`))
        add(`${script} of ${name} fails`, `:${script}`, [
          { [name]: command },
          () => pause(timeToFail(config, script)),
        ])
  }
  return events
}

/** The directors restart in turn. */
export function listRestarts({ active, standby }: Site): Events {
  if (active === standby) return {}
  const stop: Event = { question: ['--stop', active], cause: { [active]: stopKeepalived }, reliesOn: standby }
  return {
    'restart the standby': { question: ['--restart', standby], cause: { [standby]: restartKeepalived } },
    'restart the active director': {
      prepare: [{ [standby]: restartKeepalived }, () => pause(10)],
      question: ['--restart', active],
      cause: { [active]: restartKeepalived },
    },
    'stop the active director': stop,
    'stop the active director, but forget to start the standby': {
      ...stop,
      prepare: { [standby]: stopKeepalived },
      reliesOn: undefined,
    },
  }
}
