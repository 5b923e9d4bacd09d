/** The default setup of a pair, with serve, Nagios and sshd. */
import { appendFileSync } from 'node:fs'
import { expect, test } from 'vitest'
import { Hosts } from '../../../../scripts/bench/footprint/hosts.ts'
import { askServe, startServe } from '../../../../scripts/bench/footprint/monitoring.ts'
import { nagios } from '../../../../scripts/bench/footprint/nagios.ts'
import { followSetup } from '../../../../scripts/bench/footprint/setups.ts'
import { useCheapKeyExchange } from '../../../support/booted-ssh.ts'
import { type BootedHost, bootNeeds } from '../../../support/hosts/systemd.ts'
import { need } from '../../../support/need.ts'
import { until } from '../../../support/until.ts'

const site: string = '/etc/lvs-checks/shop0.yaml'
const setup: string = `lvs-checks ssh-setup --site ${site} --run`
const pace: string = 'notify: { clients: { check: { interval: 10, retry: 5, attempts: 3 } } }\n'

/** A second holder of the key keeps a connection of its own. */
const thief = (host: string): string =>
  `ssh -n -S /run/thief -o BatchMode=yes -o IdentitiesOnly=yes -i /root/stolen lvs-checks@${host}`

async function untilLooks(monitor: BootedHost, looks: number): Promise<void> {
  for (let look = 0; look < looks; look++) {
    const since: number = Date.now() / 1000
    const find = async () =>
      (await nagios.readResults(monitor)).find(
        each => each.name.endsWith('!Clients') && each.lastCheck > since,
      )
    expect(await until('a run of Clients', find, 120)).toMatchObject({ state: 0 })
  }
}

async function countLogins(host: BootedHost): Promise<number> {
  const log: string = await host.shell('journalctl --sync; journalctl -q -u ssh')
  return log.match(/Accepted publickey for lvs-checks/g)?.length ?? 0
}

need(...bootNeeds)('serve', () => {
  test('keeps its connections, and the setup ends those of an old key', { timeout: 1_800_000 }, async () => {
    await using hosts = new Hosts(1)
    await hosts.boot(nagios.debian)
    const { monitor, directors } = hosts
    const master: BootedHost = directors[0] ?? expect.fail()
    useCheapKeyExchange(monitor)
    await nagios.install(monitor)
    await followSetup(hosts, nagios)
    appendFileSync(monitor.path(site), pace)
    await monitor.shell(`lvs-checks objects nagios --site ${site} -o ${nagios.objectFolder}`)
    await nagios.prepare?.(monitor)
    await startServe(monitor)
    await nagios.startChecks(monitor)

    await untilLooks(monitor, 1)
    const before: number = await countLogins(master)
    await untilLooks(monitor, 3)
    // A service that asks during a look logs in for itself.
    expect((await countLogins(master)) - before).toBeLessThan(2)
    expect(await askServe(monitor)).toContain('it keeps 2 ssh connections')

    // The caller of the privileged helper stays too.
    const findCaller = (): Promise<string> => master.shell("pgrep -u lvs-checks -f 'for serve'")
    const caller: string = await findCaller()
    await untilLooks(monitor, 1)
    expect(await findCaller()).toBe(caller)

    const steal = (): Promise<string> =>
      monitor.shell(`install -m 600 /var/lib/lvs-checks-ssh/key /root/stolen
        ${thief(master.name)} -MNf >/dev/null 2>&1`)
    const askAsThief = (): Promise<string> => monitor.shell(`${thief(master.name)} 2>&1 || true`)
    await steal()
    expect(await askAsThief()).toContain('only runs the agent')
    await monitor.shell(`${setup} --replace-key`)
    expect(await askAsThief()).toContain('Permission denied')
    await untilLooks(monitor, 1)
    expect(await monitor.shell('cat /var/log/nagios4/nagios.log')).not.toMatch(
      /SERVICE ALERT: .*(?:ssh|agent)/,
    )

    await monitor.shell('systemctl stop nagios4 lvs-checks@nagios')
    const listOpen = (): Promise<string> => master.shell("pgrep -u lvs-checks '^sshd' || true")
    await until('the connection to end', async () => (await listOpen()) === '' || undefined)

    // The user stays for another key, so only the end of the connection takes the rights away.
    await master.shell(
      `ssh-keygen -q -t ed25519 -N '' -f /run/other; cat /run/other.pub >>~lvs-checks/.ssh/authorized_keys`,
    )
    await steal()
    await monitor.shell(`${setup} --undo`)
    expect(await askAsThief()).toContain('Permission denied')
  })
})
