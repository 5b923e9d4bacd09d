import { readFileSync } from 'node:fs'
import { afterAll, beforeAll, expect, test, vi } from 'vitest'
import { type BootedHost, bootNeeds } from '../support/booted-host.ts'
import { until } from '../support/host.ts'
import { need } from '../support/need.ts'
import {
  expectStates,
  force,
  icinga,
  type MonitoringSystem,
  nagios,
  readServices,
} from './monitoring-system.ts'
import { makeStockCluster, type StockCluster } from './stock-cluster.ts'

/** apt and the steps of the page compute. Beside the daemons of other tests, they get only a small share of a processor. */
const stepSeconds = 600
vi.setConfig({ testTimeout: 2000 * stepSeconds, hookTimeout: 2000 * stepSeconds })

const read = (name: string) => readFileSync(new URL(`../../docs/${name}.md`, import.meta.url), 'utf8')
const page = read('setup')

/** The blocks of shell commands in a section of a page. */
function blocksIn(text: string, title: string): string[] {
  const [, section = ''] = text.split(new RegExp(`^## .*${title}.*$`, 'm'))
  const [lines = ''] = section.split(/^## /m)
  return [...lines.matchAll(/^```sh\n([\s\S]*?)^```$/gm)].map(([, block = '']) => block)
}

/** The one block of a step that contains this word. A command that fails before a pipe must fail the test. */
function step(number: number, word: string): string {
  const blocks: string[] = blocksIn(page, `${number}\\. `).filter(block => block.includes(word))
  expect(blocks).toHaveLength(1)
  return `set -o pipefail\n${blocks[0]}`
}

const names: readonly string[] = ['lvs1', 'lvs2', 'lvs3']

/** Every host and service of the cluster, with the state OK. */
function allGreen(agent: 'NRPE' | 'Agent'): Record<string, number> {
  const services: Record<string, readonly string[]> = {
    ...Object.fromEntries(names.map(host => [host, ['Director', agent, 'VIP holders', 'keepalived.conf']])),
    'shop-cluster': [
      'Cluster',
      'Configuration',
      'Failover',
      ...['Clients', 'Redundancy'].flatMap(name => [name, `${name} 2`, `${name} 3`]),
    ],
    'shop-vip-192.0.2.10': ['Ping', 'TCP 80'],
  }
  return Object.fromEntries(
    Object.entries(services).flatMap(([host, own]) => ['', ...own].map(name => [`${host}!${name}`, 0])),
  )
}

/** One director, the VIP, and one check of the whole cluster. Checks are expensive, and all of them run after the reboot. */
function someGreen(agent: 'NRPE' | 'Agent'): Record<string, number> {
  const chosen = /^(lvs1!|shop-vip|shop-cluster!Cluster)/
  return Object.fromEntries(Object.entries(allGreen(agent)).filter(([name]) => chosen.test(name)))
}

/** Reboots all hosts, and checks everything again. The hosts are healthy, so the checks must understand each source. */
async function expectGreenAfterReboot(
  cluster: StockCluster,
  system: MonitoringSystem,
  expected: Readonly<Record<string, number>>,
): Promise<void> {
  const { monitor, directors } = cluster
  await cluster.reboot()
  for (const host of [monitor, ...directors])
    expect(await host.shell('systemctl --failed --no-legend'), host.name).toBe('')
  expect(await monitor.shell(`systemctl is-active ${system.unit} || true`)).toBe('active\n')
  // The monitoring system remembers its results from before the reboot.
  await expectStates(monitor, system, expected, new Date())
  const services = readServices(monitor, system)
  expect([...services.keys()].sort()).toEqual(Object.keys(expected).sort())
  const outputs: string[] = [...services].map(([name, { output, more }]) => `${name}: ${output}\n${more}`)
  expect(outputs.filter(output => output.includes('not checked'))).toEqual([])
}

/** Types the command at the top of the page. */
async function expectPromisedStatus(monitor: BootedHost): Promise<void> {
  const [, command = '', answer = ''] = /^\$ (lvs-checks status.*)\n(.*)/m.exec(page) ?? []
  const output: string = await monitor.shell(`${command} || true`)
  expect(output.split('\n')[0], output).toBe(answer)
  expect(output).not.toContain('not checked')
}

const details = String.raw`extinfo\.cgi\?type=\d&host=([\w.-]+)(?:&service=([^'#]+))?'`
/** In the tables of Nagios, a state belongs to the last link before it: host, service, state. */
const row = new RegExp(`${details}(?:(?!${details})[^])*?class='status\\w+'>([A-Z]+)<`, 'gi')

/** Opens the address in docs/setup.md as a browser does, and follows the links of its menu. */
async function expectGreenPage(
  monitor: BootedHost,
  expected: Readonly<Record<string, number>>,
): Promise<void> {
  const [, path = ''] = /`http:\/\/MONITORING-HOST(\S+)`/.exec(page) ?? []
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
object Endpoint "master" { }
object Zone "master" { endpoints = [ "master" ] }
object Zone "global-templates" { global = true }
END
echo 'const NodeName = "master"' >>/etc/icinga2/constants.conf`

/** The second play begins without the site file, the key and the knowledge of the first. */
const forgetFirstPlay = `rm -r /etc/lvs-checks
rm -rf /var/cache/lvs-checks /var/tmp/lvs-checks-*`

/** Everything that ssh-setup changes on a director. */
const describeHost = `cat /etc/passwd /etc/group; dpkg --get-selections
find /etc/keepalived -printf '%p %u:%g %m\\n' | sort
find /home /etc/sudoers.d /var/lib/lvs-checks* /var/lib/systemd/linger/* /var/tmp/lvs-checks* 2>/dev/null | sort`

const failingInstaller = '/etc/apt/apt.conf.d/failing'

/** The answer is a WARNING, because the Icinga 2 of the first play is still installed. */
const askServe = (monitor: BootedHost): Promise<string> =>
  monitor.shell(`${blocksIn(read('serve'), 'See that').join('').trim()} || true`)
const isServing = /\[OK\] Nagios at \S+ has sent [1-9]\d* checks?$/m

const addVip = `sed -i 's|192.0.2.10/24|&\\n        192.0.2.11/24|' /etc/keepalived/conf.d/shop.conf
systemctl reload keepalived`

need(...bootNeeds)('docs/setup.md, on stock hosts with an include folder and three directors', () => {
  let cluster: StockCluster
  let firstAnswer = ''
  let beforeSetup: string[] = []
  const describeDirectors = () => Promise.all(cluster.directors.map(host => host.shell(describeHost)))
  /** Without Nagios, the later tests would only wait. */
  let isMonitored = false

  beforeAll(async () => {
    cluster = await makeStockCluster()
    firstAnswer = await cluster.monitor.shell(step(1, 'apt'), stepSeconds)
  })
  afterAll(() => cluster?.[Symbol.asyncDispose]())

  test('the names of the directors are enough for an answer', async () => {
    expect(firstAnswer).toMatch(/^lvs is OK: lvs1 holds 1 VIP/m)
    expect(firstAnswer).not.toContain('not checked')
    expect(await cluster.directors[1]?.shell('lvs-checks status')).toMatch(/^lvs2 is OK: it is BACKUP, /)
  })

  test('ssh-setup fails if it cannot install sudo, and names the host and the step', async () => {
    const { monitor, directors } = cluster
    await monitor.shell(step(2, 'icinga2'), stepSeconds)
    await monitor.shell(icinga.connect)
    await directors[2]?.shell(`SUDO_FORCE_REMOVE=yes dpkg --purge sudo
      echo 'DPkg::Pre-Invoke { "false"; };' >${failingInstaller}`)
    beforeSetup = await describeDirectors()
    await expect(monitor.shell(step(3, 'ssh-setup'), stepSeconds)).rejects.toThrow(
      /messages above\.\nOn lvs3, this step failed: apt-get install -y sudo\n\(exit 3\)$/,
    )
    await directors[2]?.shell(`rm ${failingInstaller}`)
  })

  test('by ssh alone, the services are OK in Icinga 2', async () => {
    const { monitor, directors } = cluster
    const [print = ''] = blocksIn(read('ssh'), 'its key').join('').split(' #')
    await monitor.shell(`set -o pipefail; ${print} | sh`, stepSeconds)
    await monitor.shell(step(4, 'icinga2'), stepSeconds)
    await expectStates(monitor, icinga, someGreen('Agent'))
    for (const host of [monitor, ...directors])
      expect(await host.shell('dpkg --get-selections')).not.toContain('nrpe')
    for (const host of directors)
      expect(await host.shell('journalctl -t sshd')).toContain(
        'Accepted publickey for lvs-checks from 192.0.2.1',
      )
  })

  test('after a reboot of all hosts, every service is OK in Icinga 2', async () => {
    await expectGreenAfterReboot(cluster, icinga, allGreen('Agent'))
    await expectPromisedStatus(cluster.monitor)
  })

  test('a login starts no systemd manager, and the journal has each call of sudo in one line', async () => {
    for (const host of cluster.directors) {
      await host.shell('test -e /var/lib/systemd/linger/lvs-checks')
      const journal: string = await host.shell('journalctl -b -t sudo -o cat')
      expect(journal).toMatch(/^lvs-checks : .*COMMAND=.*nft/m)
      expect(journal).not.toContain('sudo:session')
    }
  })

  test('Icinga 2 accepts the files for satellites', async () => {
    const { monitor } = cluster
    await monitor.shell(masterZones)
    const satellites: string = blocksIn(read('site-file'), 'Satellites').join('')
    expect(await monitor.shell(satellites)).toMatch(/^verified .*icinga2 /m)
  })

  test('the undo keeps what another cluster needs, and then leaves each host as it was', async () => {
    const { monitor, directors } = cluster
    const undo: string =
      blocksIn(read('ssh'), 'Undo')
        .join('')
        .split('\n')
        .find(each => each.includes('--run')) ?? ''
    // Version 0.10.0 kept no records. The second cluster and lvs2 look as if it had set them up.
    await directors[1]?.shell('rm -r /var/lib/lvs-checks-setup')
    await monitor.shell(`systemctl disable -q --now icinga2
      echo '{ cluster: blog, transport: ssh, directors: [{ name: lvs1 }] }' >/etc/lvs-checks/blog.yaml`)
    expect(await monitor.shell(undo)).toContain(
      'lvs1 stays as it is, because /etc/lvs-checks/blog.yaml needs it',
    )
    await monitor.shell(
      'runuser -u nagios -- check_lvs_cluster --relay --site /etc/lvs-checks/blog.yaml --on lvs1',
    )
    await monitor.shell(`${undo.replace('shop', 'blog')}\ntest ! -e /var/lib/lvs-checks-ssh`)
    expect(await describeDirectors()).toEqual(beforeSetup)
  })

  test('by NRPE, the services are OK in Nagios', async () => {
    const { monitor } = cluster
    await monitor.shell(forgetFirstPlay)
    await monitor.shell(step(2, 'nagios4'), stepSeconds)
    await monitor.shell(nagios.connect)
    await monitor.shell(step(3, '--nrpe'), stepSeconds)
    await monitor.shell(step(4, 'nagios4'), stepSeconds)
    for (const host of cluster.directors) await host.shell('systemctl disable -q --now ssh')
    await expectStates(monitor, nagios, someGreen('NRPE'))
    isMonitored = true
  })

  test('the unit of docs/serve.md reports that the site has stopped', async () => {
    const { monitor, directors } = cluster
    expect(isMonitored).toBe(true)
    await monitor.shell('test "$(systemctl is-enabled lvs-checks@nagios)" = disabled')
    await monitor.shell(blocksIn(read('serve'), 'Switch it on').join(''))
    await monitor.shell('touch /run/switched-on')
    for (const host of directors) await host.shell('systemctl stop nginx')
    await expectStates(monitor, nagios, { 'shop-vip-192.0.2.10!TCP 80': 2, 'shop-cluster!Clients': 2 })
    // The last test sees both services recover.
    for (const host of directors) await host.shell('systemctl start nginx')
    expect(await askServe(monitor)).toMatch(isServing)
    expect(await monitor.shell('find /var/cache/lvs-checks -type f -newer /run/switched-on')).not.toBe('')
  })

  test('the service Configuration reports a new VIP, and its command adds it', async () => {
    const { monitor, directors } = cluster
    expect(isMonitored).toBe(true)
    const service = 'shop-cluster!Configuration'
    for (const host of directors) await host.shell(addVip)
    const isUp = () => monitor.shell('busybox wget -qO- http://192.0.2.11/').catch(() => undefined)
    await until('the new VIP to answer', isUp, 120)
    // Otherwise Configuration would read the last look of Clients for 70 s.
    await force(monitor, nagios, 'shop-cluster!Clients')
    await expectStates(monitor, nagios, { [service]: 1 })
    const { output = '', more = '' } = readServices(monitor, nagios).get(service) ?? {}
    expect(output).toContain('192.0.2.11')
    const [command = 'false'] = /lvs-checks objects .*/.exec(`${more}\n${output}`) ?? []
    const [reload = 'false'] = /^systemctl reload .*/m.exec(step(4, 'nagios4')) ?? []
    await monitor.shell(`${command}\n${reload}`)
    // Nagios loses a forced check during its reload. The new service shows that the reload has ended.
    await expectStates(monitor, nagios, { 'shop-vip-192.0.2.11!Ping': 0 })
    await expectStates(monitor, nagios, { [service]: 0 })
  })

  test('the user of the agent sees that the unit of a closed port has failed, and the hint starts it', async () => {
    const host = cluster.directors[2] ?? expect.fail()
    const config = '/etc/haproxy/haproxy.cfg'
    const check = 'runuser -u nagios -- lvs-checks check_lvs_realserver --local-service 192.0.2.10:80 -t 30'
    await host.shell(`echo mistake >>${config}; systemctl restart haproxy || true`)
    const hasFailed = () => host.shell('systemctl is-failed haproxy').catch(() => undefined)
    await until('systemd to give up', hasFailed, 120)
    const output = await host.shell(`${check} || true`)
    expect(output).toMatch(/^[^\n]*WARNING - .*port 80 of 192\.0\.2\.10: haproxy\.service failed \d+ s ago/)
    const [, command = 'false'] = /then start it: (.*)/.exec(output) ?? []
    expect(await host.shell(`sed -i '$d' ${config}; ${command}; ${check}`)).toMatch(/^LVS REALSERVER OK/)
  })

  test('after a reboot of all hosts, every service is OK in Nagios, and serve runs its checks', async () => {
    const { monitor } = cluster
    expect(isMonitored).toBe(true)
    const expected = { ...allGreen('NRPE'), 'shop-vip-192.0.2.11!': 0, 'shop-vip-192.0.2.11!Ping': 0 }
    await expectGreenAfterReboot(cluster, nagios, expected)
    expect(await askServe(monitor)).toMatch(isServing)
    await expectGreenPage(monitor, expected)
  })
})
