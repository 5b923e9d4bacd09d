import { describe, expect, test } from 'vitest'
import { type BootedHost, bootNeeds } from '../support/hosts/systemd.ts'
import { need } from '../support/need.ts'
import { systems } from '../support/systems.ts'
import { until } from '../support/until.ts'
import {
  allGreen,
  blocksIn,
  byHand,
  expectAlarmAndRecovery,
  expectExample,
  expectGreenAfterReboot,
  expectServed,
  installPackage,
  readPage,
  scheduleDowntime,
  serveIcinga,
  someGreen,
  step,
  stepSeconds,
  typeAndWait,
  untilDowntime,
} from './guide.ts'
import { checkOnce, expectStates, force, icinga, nagios, readServices } from './monitoring-system.ts'
import { makeStockCluster, type StockCluster } from './stock-cluster.ts'

const details = String.raw`extinfo\.cgi\?type=\d&host=([\w.-]+)(?:&service=([^'#]+))?'`
/** In the tables of Nagios, a state belongs to the last link before it: host, service, state. */
const row = new RegExp(`${details}(?:(?!${details})[^])*?class='status\\w+'>([A-Z]+)<`, 'gi')

/** Opens the address in docs/nagios.md as a browser does, and follows the links of its menu. */
async function expectGreenPage(
  monitor: BootedHost,
  expected: Readonly<Record<string, number>>,
): Promise<void> {
  const [, path] = /`http:\/\/localhost:8080(\S+)`/.exec(readPage('nagios')) ?? expect.fail('no address')
  const start = `http://127.0.0.1${path}`
  const open = (link: string) => monitor.shell(`busybox wget -qO- '${new URL(link, start)}'`)
  const [, frame = ''] = /src="(side\.php)"/.exec(await open('')) ?? []
  const menu = await open(frame)
  for (const [title, green] of [
    ['Hosts', 'UP'],
    ['Services', 'OK'],
  ]) {
    const [, link = ''] = new RegExp(`href="([^"]+)"[^>]*>${title}<`).exec(menu) ?? []
    const listShown = async (): Promise<string[]> => {
      // On a busy machine, a late check may exceed its time limit, and replace an OK.
      await expectStates(monitor, nagios, expected)
      const html = await open(link.replaceAll('&amp;', '&'))
      return [...html.matchAll(row)]
        .filter(([, host]) => host !== 'localhost')
        .map(([, host, service = '', , , state]) => `${host}!${service.replaceAll('+', ' ')} ${state}`)
        .sort()
    }
    const names = Object.keys(expected).filter(name => name.endsWith('!') === (title === 'Hosts'))
    await expect
      .poll(listShown, { interval: 1_000, timeout: 180_000 })
      .toEqual(names.map(name => `${name} ${green}`).sort())
  }
  // The monitoring host has no private address.
  await expect(open(`http://192.0.2.1${path}`)).rejects.toThrow(/403 Forbidden/)
}

/** What `icinga2 node setup --master` writes, without its certificates. */
const masterZones = `cat >/etc/icinga2/zones.conf <<'END'
object Endpoint "monitor" { }
object Zone "master" { endpoints = [ "monitor" ] }
object Zone "global-templates" { global = true }
END
echo 'const NodeName = "monitor"' >>/etc/icinga2/constants.conf`

/** Everything that ssh-setup changes on a director. */
const describeHost = `cat /etc/passwd /etc/group; dpkg --get-selections
find /etc/keepalived -printf '%p %u:%g %m\\n' | sort
find /home /etc/sudoers.d /etc/lvs-checks-door /etc/systemd/system/*door* /var/cache/lvs-checks-reader /var/lib/lvs-checks* /var/lib/systemd/linger/* /var/tmp/lvs-checks* 2>/dev/null | sort`
const describeDirectors = ({ directors }: StockCluster) =>
  Promise.all(directors.map(host => host.shell(describeHost)))

const failingInstaller = '/etc/apt/apt.conf.d/failing'

const askServe = (monitor: BootedHost): Promise<string> =>
  monitor.shell(blocksIn(readPage('serve'), 'See that').join(''))
const isServing = /\[OK\] Nagios at \S+ has sent [1-9]\d* checks?$/m

async function untilAnswers(monitor: BootedHost, vip: string): Promise<void> {
  const ask = () => monitor.shell(`timeout 5 busybox wget -qO- http://${vip}/`).catch(() => undefined)
  await until(`${vip} to answer`, ask, 120)
}

const addVip = `sed -i '/virtual_router_id/a virtual_ipaddress_excluded {\\n192.0.2.11/24\\n}' /etc/keepalived/conf.d/shop.conf`

/** An arping that ssh-setup cannot install is named, but causes no alarm. Returns how the directors were before. */
async function setUpWithoutArping(cluster: StockCluster): Promise<string[]> {
  const { monitor, directors } = cluster
  await monitor.shell(byHand(2, 'icinga2'), stepSeconds)
  await monitor.shell(icinga.connect)
  await directors[1]?.shell(`dpkg --purge iputils-arping
      echo 'DPkg::Pre-Invoke { "false"; };' >${failingInstaller}`)
  const beforeSetup: string[] = await describeDirectors(cluster)
  expect(await monitor.shell(`exec 2>&1\n${byHand(3, 'ssh-setup')}`, stepSeconds)).toMatch(
    /^lvs2:$.*^Note: arping is not installed\. Without this, /ms,
  )
  expect(await monitor.shell('runuser -u nagios -- lvs-checks status')).toMatch(
    /^shop is OK.*not checked: other owners of the VIPs for lvs2/s,
  )
  await directors[1]?.shell(`rm ${failingInstaller}`)
  return beforeSetup
}

/** By ssh alone, the services are OK in Icinga 2. */
async function connectBySsh(cluster: StockCluster): Promise<void> {
  const { monitor, directors } = cluster
  const [print = ''] = blocksIn(readPage('setup'), 'Give the monitoring').join('').split(' #')
  await monitor.shell(`set -o pipefail; ${print} | sh`, stepSeconds)
  await monitor.shell(byHand(4, 'contacts'))
  await monitor.shell(byHand(5, 'icinga2'), stepSeconds)
  await expectStates(monitor, icinga, someGreen('Agent'))
  for (const host of [monitor, ...directors])
    expect(await host.shell('dpkg --get-selections')).not.toContain('nrpe')
  for (const host of directors)
    expect(await host.shell('journalctl -u ssh')).toContain(
      'Accepted publickey for lvs-checks from 192.0.2.1',
    )
}

/** After a reboot of all hosts, every service is OK in Icinga 2. */
async function rebootWithIcinga(cluster: StockCluster): Promise<void> {
  await expectGreenAfterReboot(cluster, icinga, allGreen('Agent'))
  await expectExample(cluster.monitor, 'lvs-checks status')
}

/** Icinga 2 mails the test alarm, and takes the downtime. */
async function alarmInIcinga(cluster: StockCluster): Promise<void> {
  const { monitor } = cluster
  await expectAlarmAndRecovery(monitor, icinga)
  const pipe: string = await scheduleDowntime(monitor, icinga)
  await monitor.shell(pipe + step('Work on', 'DEL_DOWNTIME'))
  await untilDowntime(monitor, icinga, 0)
}

/** A login starts no systemd manager, and neither sudo nor the privileged helper logs a call. */
async function expectQuietLogins(cluster: StockCluster): Promise<void> {
  for (const host of cluster.directors) {
    await host.shell('test -e /var/lib/systemd/linger/lvs-checks')
    expect(await host.shell('journalctl -q -b -t sudo -o cat')).toBe('')
    expect(await host.shell('journalctl -q -b -u lvs-checks-door@lvs-checks -o cat')).toMatch(
      /^Started .*\n$/,
    )
  }
}

/** From version 9.8, OpenSSH also drops the logins of root after those of the checks were refused. */
async function meetPenalty({ monitor, directors }: StockCluster): Promise<void> {
  const host: BootedHost = directors[1] ?? expect.fail()
  const [keys, config] = ['~lvs-checks/.ssh/authorized_keys', '/etc/ssh/sshd_config.d/penalty.conf']
  const setUp = 'lvs-checks ssh-setup --site /etc/lvs-checks/shop.yaml --run'
  // The usual penalty could end before a busy machine has seen it.
  await host.shell(`rm ${keys}; echo PerSourcePenalties authfail:10m >${config}; systemctl restart ssh`)
  const status = () => monitor.shell('runuser -u nagios -- lvs-checks status || true')
  await until('status to name the penalty', async () => /a penalty/.test(await status()) || undefined, 120)
  await expect(monitor.shell(setUp, stepSeconds)).rejects.toThrow(/On lvs2, .*\n.*shows a penalty/)
  await host.shell(`rm ${config}; systemctl restart ssh`)
  await monitor.shell(setUp, stepSeconds)
  expect(await status()).toMatch(/^shop is OK/)
}

/** Icinga 2 accepts the zone that a site file defines. test/integration/satellites/ plays the other steps. */
async function addSatellites(cluster: StockCluster): Promise<void> {
  const { monitor } = cluster
  await monitor.shell(masterZones)
  const page: string = readPage('site-file')
  const [zone = ''] = /(?<=`)icinga2: \{ zone: \w+, satellites: [^`]+/.exec(page) ?? []
  const [objects = 'false'] = /^lvs-checks objects .*/m.exec(blocksIn(page, 'Satellites').join('')) ?? []
  await monitor.shell(`echo '${zone}' >>/etc/lvs-checks/shop.yaml; rm /etc/icinga2/conf.d/lvs-*.conf`)
  expect(await monitor.shell(`${objects}\nicinga2 daemon --validate`)).toContain('zones.d/edge')
}

/** The undo keeps what another cluster needs, and then leaves each host as it was. */
async function undoSsh(cluster: StockCluster, beforeSetup: readonly string[]): Promise<void> {
  const { monitor, directors } = cluster
  const undo: string =
    blocksIn(readPage('setup'), 'Undo a setup')
      .join('')
      .split('\n')
      .find(each => each.includes('--run')) ?? ''
  // Version 0.10.0 kept no records. The second cluster and lvs1 look as if it had set them up.
  await directors[0]?.shell('rm -r /var/lib/lvs-checks-setup')
  await monitor.shell(`systemctl disable -q --now icinga2
      echo '{ cluster: blog, transport: ssh, directors: [{ name: lvs1 }] }' >/etc/lvs-checks/blog.yaml`)
  expect(await monitor.shell(undo)).toContain(
    'lvs1 keeps its agent, because /etc/lvs-checks/blog.yaml needs it',
  )
  await monitor.shell(
    'runuser -u nagios -- check_lvs_cluster --relay --site /etc/lvs-checks/blog.yaml --on lvs1',
  )
  await monitor.shell(`${undo.replace('shop', 'blog')}\ntest ! -e /var/lib/lvs-checks-ssh`)
  expect(await describeDirectors(cluster)).toEqual(beforeSetup)
}

/** By NRPE, the services are OK in Nagios. */
async function connectByNrpe(cluster: StockCluster): Promise<void> {
  const { monitor } = cluster
  const [enablePages = 'false'] = blocksIn(readPage('nagios'), 'The web interface')
  await monitor.shell(byHand(2, 'nagios4') + enablePages, stepSeconds)
  await monitor.shell(nagios.connect)
  await monitor.shell(byHand(3, '--nrpe'), stepSeconds)
  await monitor.shell(byHand(4, 'contacts'))
  await monitor.shell(byHand(5, 'nagios4'), stepSeconds)
  await expectStates(monitor, nagios, someGreen('NRPE'))
}

/** Nagios mails the test alarm, and the history shows it. */
async function alarmInNagios(cluster: StockCluster): Promise<void> {
  const { monitor } = cluster
  await expectAlarmAndRecovery(monitor, nagios)
  const history: string = await expectExample(monitor, 'lvs-checks status --history')
  const [command = 'false'] = /lvs-checks status --at .*/.exec(history) ?? []
  for (const text of [history, await monitor.shell(`${command} || true`)])
    expect(text).toContain('keepalived on lvs2 was stopped')
}

/** The work on a director is safe, and causes no alarm. */
async function workOnDirector(cluster: StockCluster): Promise<void> {
  const { monitor } = cluster
  await expectExample(monitor, 'lvs-checks what-if --stop lvs1')
  const pipe: string = await scheduleDowntime(monitor, nagios)
  await monitor.shell(step('Work on', 'stop'))
  await untilAnswers(monitor, '192.0.2.10')
  await expectExample(monitor, 'lvs-checks status --planned lvs1')
  for (const service of ['Clients', 'Redundancy'])
    expect(await checkOnce(monitor, nagios, `shop-cluster!${service}`)).toMatchObject({ state: 0 })
  await typeAndWait(monitor, step('Work on', 'start keepalived'), /^shop is OK: lvs1 /)
  await monitor.shell(pipe + step('Work on', 'DEL_DOWNTIME'))
  await untilDowntime(monitor, nagios, 0)
}

/** The unit of docs/serve.md reports that the site has stopped. */
async function switchServeOn(cluster: StockCluster): Promise<void> {
  const { monitor } = cluster
  await monitor.shell('test "$(systemctl is-enabled lvs-checks@nagios)" = disabled')
  await monitor.shell(blocksIn(readPage('serve'), 'Switch it on').join(''))
  await monitor.shell('touch /run/switched-on')
  await monitor.shell('systemctl stop nginx')
  await expectStates(monitor, nagios, { 'shop-vip-192.0.2.10!TCP 80': 2, 'shop-cluster!Clients': 2 })
  await monitor.shell('systemctl start nginx')
  await cluster.untilServed()
  await expectStates(monitor, nagios, { 'shop-vip-192.0.2.10!TCP 80': 0, 'shop-cluster!Clients': 0 })
  expect(await askServe(monitor)).toMatch(isServing)
  expect(await monitor.shell('find /var/cache/lvs-checks -type f -newer /run/switched-on')).not.toBe('')
}

/** A new VIP is safe to load, the service Configuration reports it, and its command adds it. */
async function loadNewVip(cluster: StockCluster): Promise<void> {
  const { monitor, directors } = cluster
  const service = 'shop-cluster!Configuration'
  for (const host of directors) await host.shell(addVip)
  expect(await monitor.shell(step('Change keepalived', 'what-if'))).toContain('192.0.2.11')
  await monitor.shell(step('Change keepalived', 'systemctl'))
  for (const host of directors) await host.shell('systemctl disable -q --now ssh')
  await untilAnswers(monitor, '192.0.2.11')
  // Otherwise Configuration would read the last look of Clients for 70 s.
  await force(monitor, nagios, 'shop-cluster!Clients')
  await expectStates(monitor, nagios, { [service]: 1 })
  const { output = '', more = '' } = (await readServices(monitor, nagios)).get(service) ?? {}
  expect(output).toContain('192.0.2.11')
  const [command = 'false'] = /lvs-checks objects .*/.exec(`${more}\n${output}`) ?? []
  const [reload = 'false'] = /^systemctl reload .*/m.exec(byHand(5, 'nagios4')) ?? []
  await monitor.shell(`${command}\n${reload}`)
  // Nagios loses a forced check during its reload. The new service shows that the reload has ended.
  await expectStates(monitor, nagios, { 'shop-vip-192.0.2.11!Ping': 0 })
  await expectStates(monitor, nagios, { [service]: 0 })
}

/** The user of the agent sees that the unit of a closed port has failed, and the hint starts it. */
async function breakProxy(cluster: StockCluster): Promise<void> {
  const host = cluster.directors[1] ?? expect.fail()
  const config = '/etc/haproxy/haproxy.cfg'
  const check = 'runuser -u nagios -- lvs-checks check_lvs_realserver --local-service 192.0.2.10:80 -t 30'
  await host.shell(`echo mistake >>${config}; systemctl restart haproxy || true`)
  const hasFailed = () => host.shell('systemctl is-failed haproxy').catch(() => undefined)
  await until('systemd to give up', hasFailed, 120)
  const output = await host.shell(`${check} || true`)
  expect(output).toMatch(/^[^\n]*WARNING - .*port 80 of 192\.0\.2\.10: haproxy\.service failed \d+ s ago/)
  const [, command = 'false'] = /then start it: (.*)/.exec(output) ?? []
  expect(await host.shell(`sed -i '$d' ${config}; ${command}; ${check}`)).toMatch(/^LVS REALSERVER OK/)
}

/** After a reboot of all hosts, every service is OK in Nagios, and serve runs its checks. */
async function rebootWithNagios(cluster: StockCluster): Promise<void> {
  const { monitor } = cluster
  const expected = { ...allGreen('NRPE'), 'shop-vip-192.0.2.11!': 0, 'shop-vip-192.0.2.11!Ping': 0 }
  // Otherwise the failovers of the tests above would count as flapping.
  for (const host of cluster.directors) await host.shell('journalctl -q --rotate --vacuum-time=1us')
  await expectGreenAfterReboot(cluster, nagios, expected)
  expect(await askServe(monitor)).toMatch(isServing)
  await expectGreenPage(monitor, expected)
}

need(...bootNeeds, 'debian13')(
  'the setup by hand, and then docs/guide.md, on stock hosts with an include directory',
  () => {
    describe.each(systems)('%s', { timeout: 10_000 * stepSeconds }, system => {
      test('with Icinga 2 and ssh', async () => {
        await using cluster = await makeStockCluster(system)
        await installPackage(cluster)
        const beforeSetup: string[] = await setUpWithoutArping(cluster)
        await connectBySsh(cluster)
        await rebootWithIcinga(cluster)
        await alarmInIcinga(cluster)
        await expectQuietLogins(cluster)
        // Debian 12 has Icinga 2.13 and OpenSSH 9.2.
        if (system !== 'debian-12') {
          await serveIcinga(cluster.monitor)
          await expectServed(cluster.monitor, icinga, allGreen('Agent'))
          await meetPenalty(cluster)
        }
        await addSatellites(cluster)
        await undoSsh(cluster, beforeSetup)
      })

      test('with Nagios and NRPE', async () => {
        await using cluster = await makeStockCluster(system)
        await installPackage(cluster)
        await connectByNrpe(cluster)
        await alarmInNagios(cluster)
        await workOnDirector(cluster)
        await switchServeOn(cluster)
        await loadNewVip(cluster)
        await breakProxy(cluster)
        await rebootWithNagios(cluster)
      })
    })
  },
)
