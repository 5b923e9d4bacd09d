import { writeFileSync } from 'node:fs'
import type { Host } from '../../support/hosts/host.ts'
import { hosts } from '../../support/lan.ts'
import { until } from '../../support/until.ts'
import { startDaemon } from '../monitoring-systems/daemon.ts'
import { builtChecks } from '../monitoring-systems/nagios.ts'
import { type Director, type OwnFault, type Question, questions } from './events.ts'
import { type Check, installRecorder, type Recorder, starvedFile } from './recorder.ts'
import { clusterHost, contacts, pace, siteFile, writeSite } from './site.ts'
import type { System } from './systems.ts'

/** A monitoring host that is set up as docs/setup.md shows. */
export interface Monitor extends Omit<Recorder, 'beginRound' | 'release'>, AsyncDisposable {
  readonly system: System
  /** Lets Clients and Redundancy check once, and waits until the system has started their next checks. */
  checkOnce(): Promise<void>
  switchDowntime(director: Director, isOn: boolean): Promise<void>
  switchOwnFault(fault: OwnFault, isOn: boolean): Promise<unknown>
  acknowledge(service: Question): Promise<void>
  reload(): Promise<void>
}

/** So many seconds may a busy machine add to a wait. It is far below the interval of the silent services. */
export const patience = 20

export async function startMonitor(host: Host, system: System, shared: string): Promise<Monitor> {
  const recorder = await installRecorder(host, shared)
  await install(host, system)
  const findWaiting = (question: Question, skipped = 0): Check | undefined => {
    const last = recorder
      .checks()
      .slice(skipped)
      .findLast(each => each.question === question)
    return last?.output === undefined ? last : undefined
  }
  const untilWaiting = async (skipped: number) => {
    for (const question of questions)
      await until(
        `${system.name} to start a check of ${question}`,
        () => findWaiting(question, skipped),
        pace.interval + patience,
      )
  }
  const daemon = await startDaemon(system.start, {
    folder: host.path('/run'),
    host,
    ready: () => questions.every(each => findWaiting(each)) || undefined,
  })
  const send = async (command: string) => {
    await host.shell(`echo '[${now()}] ${command}' >${system.commandFile}`)
  }
  return {
    system,
    mails: recorder.mails,
    checks: recorder.checks,
    outputs: recorder.outputs,
    checkOnce: async () => {
      // ARP remembers a host for longer than an interval of this night lasts.
      await host.shell('ip neighbour flush all')
      recorder.beginRound()
      const { length } = recorder.checks()
      // Redundancy reads the look of Clients.
      for (const waiting of questions.flatMap(each => findWaiting(each) ?? [])) {
        recorder.release(waiting)
        const isRunning = ({ id, output }: Check) => output === undefined && id === waiting.id
        await until('the check to end', () => !recorder.checks().some(isRunning) || undefined, 60)
      }
      await untilWaiting(length)
    },
    switchDowntime: (director, isOn) =>
      send(
        isOn
          ? `SCHEDULE_HOST_DOWNTIME;${director};${now()};${now() + day};1;0;${day};admin;maintenance`
          : `DEL_DOWNTIME_BY_HOST_NAME;${director}`,
      ),
    switchOwnFault: (fault, isOn) => host.shell(ownScripts[fault][isOn ? 'cause' : 'repair']),
    // 2 makes it sticky, and the first 1 notifies.
    acknowledge: service => send(`ACKNOWLEDGE_SVC_PROBLEM;${clusterHost};${service};2;1;0;admin;I am on it`),
    reload: async () => {
      const { length } = recorder.checks()
      daemon.signal('SIGHUP')
      await untilWaiting(length)
    },
    [Symbol.asyncDispose]: () => daemon[Symbol.asyncDispose](),
  }
}

const ownScripts: Readonly<Record<OwnFault, { cause: string; repair: string }>> = {
  'the monitoring host is cut off': {
    cause: `nft 'add table netdev cut; add chain netdev cut cable { type filter hook ingress device eth0 priority 0; policy drop; }'`,
    repair: 'nft delete table netdev cut',
  },
  'the monitoring host is overloaded': { cause: `: >${starvedFile}`, repair: `rm ${starvedFile}` },
}

const day = 86_400

function now(): number {
  return Math.floor(Date.now() / 1000)
}

/** The host gets a copy of Debian's configuration, and empty folders for data, at their usual places. */
async function install(host: Host, system: System): Promise<void> {
  const { etc, data, change, format, contactFile } = system
  await host.shell(`cp -a ${etc} /run/etc; mount --bind /run/etc ${etc}
    for each in ${data.join(' ')}; do mount -t tmpfs -o uid=$(id -u nagios),mode=755 none $each; done
    ${change}
    ip route add default via ${hosts.r1[4]}
    # Icinga would wait for a name server.
    ip rule add dport 53 unreachable
    # A host that is off the network then fails after 0.6 s, not after 3 s.
    sysctl -qw net.ipv4.neigh.eth0.retrans_time_ms=200`)
  const names = new Set(Object.values(contacts).flat())
  writeFileSync(host.path(`${etc}/conf.d/${contactFile}`), [...names].map(system.defineContact).join(''))
  writeSite(host)
  await host.shell(`${builtChecks}/lvs-checks objects ${format} --site ${siteFile} -o ${etc}/conf.d >/run/objects 2>&1
    sed -n 's/^hint: Let it send all lines: //p' /run/objects | sh -e`)
}
