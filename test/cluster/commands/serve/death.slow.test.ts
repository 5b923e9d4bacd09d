/** The default setup of a pair, with serve. systemd, the monitoring system and its mails are real. */
import { appendFileSync, readFileSync, writeFileSync } from 'node:fs'
import { expect, test } from 'vitest'
import { Hosts } from '../../../../scripts/bench/footprint/hosts.ts'
import { icinga } from '../../../../scripts/bench/footprint/icinga.ts'
import {
  askServe,
  type MonitoringSystem,
  startServe,
} from '../../../../scripts/bench/footprint/monitoring.ts'
import { nagios } from '../../../../scripts/bench/footprint/nagios.ts'
import { followSetup } from '../../../../scripts/bench/footprint/setups.ts'
import { useCheapKeyExchange } from '../../../support/booted-ssh.ts'
import { type BootedHost, bootNeeds } from '../../../support/hosts/systemd.ts'
import { need } from '../../../support/need.ts'
import { until } from '../../../support/until.ts'

const patience: number = 300
const site: string = '/etc/lvs-checks/shop0.yaml'
const unit: string = 'lvs-checks@nagios'
const pace: string = 'notify: { clients: { check: { interval: 10, retry: 5, attempts: 3 } } }\n'

/** Both systems call it as `mail -s SUBJECT RECIPIENT`. */
const mail: string = '#!/bin/sh\ncat >>/run/bodies\necho "$2" >>/run/mails\n'

/** `PROBLEM Clients CRITICAL` for each mail. */
function readMails(monitor: BootedHost): string[] {
  const subjects: string[] = readFileSync(monitor.path('/run/mails'), 'utf8').match(/.+/g) ?? []
  const word =
    /\b(?:PROBLEM|RECOVERY|(?:Clients|Redundancy|Certificates)(?: \d)?|OK|WARNING|CRITICAL|UNKNOWN)\b/g
  return subjects.map(subject => subject.match(word)?.join(' ') ?? subject)
}

async function startMonitoring(hosts: Hosts, system: MonitoringSystem): Promise<void> {
  await hosts.boot(system.debian)
  const { monitor } = hosts
  useCheapKeyExchange(monitor)
  await system.install(monitor)
  await followSetup(hosts, system)
  appendFileSync(monitor.path(site), pace)
  writeFileSync(monitor.path('/root/mail'), mail)
  await monitor.shell(`lvs-checks objects ${system.format} --site ${site} -o ${system.objectFolder}
    rm -f /usr/bin/mail; install mail /usr/bin/mail; install -m 666 /dev/null /run/mails; cp -p /run/mails /run/bodies
    mkdir /etc/systemd/system/${unit}.service.d
    printf '[Service]\\nRestart=no\\n' >/etc/systemd/system/${unit}.service.d/stay-dead.conf
    systemctl daemon-reload`)
  await system.prepare?.(monitor)
  await startServe(monitor)
  await system.startChecks(monitor)
}

/** Waits for a result of Clients with this state, from a check that begins after this call. */
async function untilClients(monitor: BootedHost, system: MonitoringSystem, state: number): Promise<void> {
  const since: number = Date.now() / 1000
  const find = async () =>
    (await system.readResults(monitor)).find(
      each => each.name.endsWith('!Clients') && each.state === state && each.lastCheck > since,
    )
  await until(`Clients to have the state ${state}`, find, patience)
}

const killProcess: string = `kill -KILL $(systemctl show --value -p MainPID ${unit})`
/** Meanwhile, each service that notifies becomes due. No process survives to answer for them. */
const freezeAndKillAll: string = `systemctl kill --signal=STOP ${unit}; sleep 25; systemctl kill --signal=KILL ${unit} || true`

/** Kills serve while it asks the directors for Clients. */
async function killDuringLook(monitor: BootedHost, kill: string = killProcess): Promise<void> {
  await monitor.shell(`until pgrep --cgroup "$(systemctl show --value -p ControlGroup ${unit})" -f 'ssh .*--agent'; do sleep 0.05; done
    ${kill}`)
}

need(...bootNeeds, 'debian13')('if serve is killed during a snapshot', () => {
  test.concurrent.for([
    { name: 'Nagios', system: nagios, duringAlarm: [] },
    // Icinga gets no answer for the look. A service that already alarms has no retries.
    {
      name: 'Icinga 2.14',
      system: icinga,
      duringAlarm: ['PROBLEM Clients UNKNOWN', 'PROBLEM Clients CRITICAL'],
    },
  ])('$name mails an outage and its end', { timeout: 1_800_000 }, async ({ system, duringAlarm }) => {
    await using hosts = new Hosts(1)
    await startMonitoring(hosts, system)
    const { monitor, web } = hosts
    const mails: string[] = []
    const expectMails = async (state: number, added: readonly string[]): Promise<void> => {
      mails.push(...added)
      await until('the mails', () => readMails(monitor).length >= mails.length || undefined, patience)
      await untilClients(monitor, system, state)
      expect(readMails(monitor), readFileSync(monitor.path('/run/bodies'), 'utf8')).toEqual(mails)
    }
    await expectMails(0, [])

    // The cluster is healthy.
    await killDuringLook(monitor)
    await expectMails(0, [])

    await startServe(monitor)
    await killDuringLook(monitor, freezeAndKillAll)
    await expectMails(0, [])

    // The outage has begun, but the monitoring system has not confirmed it.
    await startServe(monitor)
    await web.shell('systemctl stop nginx')
    await killDuringLook(monitor)
    await expectMails(2, ['PROBLEM Clients CRITICAL'])

    // The outage already alarms.
    await startServe(monitor)
    await killDuringLook(monitor)
    await expectMails(2, duringAlarm)

    await web.shell('systemctl start nginx')
    await expectMails(0, ['RECOVERY Clients OK'])
    expect(await askServe(monitor)).toContain('is not running')
  })
})
