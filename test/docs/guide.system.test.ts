import { readFileSync } from 'node:fs'
import { afterAll, beforeAll, expect, test, vi } from 'vitest'
import { type BootedHost, bootNeeds } from '../support/booted-host.ts'
import { need } from '../support/need.ts'
import { until } from '../support/until.ts'
import {
  checkOnce,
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
const page = read('guide')

/** The blocks of shell commands below a heading, up to the next one. */
function blocksIn(text: string, title: string): string[] {
  const [, section = ''] = text.split(new RegExp(`^##+ ${title}.*$`, 'm'))
  const [lines = ''] = section.split(/^##+ /m)
  return [...lines.matchAll(/^```sh\n([\s\S]*?)^```$/gm)].map(([, block = '']) => block)
}

/** The one block of a section that contains this word. A command that fails before a pipe must fail the test. */
function step(title: number | string, word: string): string {
  const heading: string = typeof title === 'number' ? `${title}\\. ` : title
  const blocks: string[] = blocksIn(page, heading).filter(block => block.includes(word))
  expect(blocks).toHaveLength(1)
  return `set -o pipefail\n${blocks[0]?.replace('you@example.com', 'reader@localhost')}`
}

const names: readonly string[] = ['lvs1', 'lvs2']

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

/** Types the first example with this command, and compares the first line of the answer. Only numbers may differ. */
async function expectExample(monitor: BootedHost, command: string): Promise<string> {
  const [answer = ''] = page.split(`\n$ ${command}\n`)[1]?.split('\n') ?? []
  const output: string = await monitor.shell(`${command} || true`)
  const mask = (line: string = ''): string => line.replace(/\d+/g, 'N')
  expect(mask(output.split('\n')[0]), output).toBe(mask(answer))
  expect(output).not.toContain('not checked')
  return output
}

/** Lets the services that notify check, until the reader has a mail about Redundancy with these words. Returns all mails. */
async function untilMail(monitor: BootedHost, system: MonitoringSystem, words: RegExp): Promise<string> {
  for (let round = 0; round < 20; round++) {
    const mails: string = await monitor.shell('cat /var/mail/reader')
    if (words.test(mails)) return mails
    for (const service of ['Clients', 'Redundancy'])
      await checkOnce(monitor, system, `shop-cluster!${service}`)
  }
  return expect.fail(`no mail matches ${words}:\n${await monitor.shell('cat /var/mail/reader; mailq')}`)
}

/** Step 7 of the guide. */
async function expectAlarmAndRecovery(monitor: BootedHost, system: MonitoringSystem): Promise<void> {
  await monitor.shell(`install -o reader /dev/null /var/mail/reader\n${step(7, 'stop')}`)
  const mails: string = await untilMail(monitor, system, /keepalived on lvs2 was stopped/)
  expect(mails.match(/^Subject: .*(?:lvs|shop).*/gm)).toEqual([
    expect.stringMatching(/PROBLEM.*Redundancy.*WARNING/),
  ])
  expect(mails).toContain('lvs-checks explain keepalived-not-running')
  await monitor.shell(step(7, 'start'))
  await untilMail(monitor, system, /^Subject: .*RECOVERY.*Redundancy/m)
}

/** Schedules the downtime as the guide does, and returns the lines that set its variables. */
async function scheduleDowntime(monitor: BootedHost, system: MonitoringSystem): Promise<string> {
  const prepare: string = step('Work on', system.commandFile)
  const pipe: string = /^commands=.*\nlog=.*\n/m.exec(prepare)?.[0] ?? ''
  await monitor.shell(prepare)
  // Unlike a reader, the test could be faster than the start of Icinga 2.
  await expectStates(monitor, system, { 'lvs1!': 0 }, new Date())
  expect(await monitor.shell(pipe + step('Work on', 'SCHEDULE'))).toContain('lvs1')
  await untilDowntime(monitor, system, '1')
  return pipe
}

async function untilDowntime(monitor: BootedHost, system: MonitoringSystem, depth: string): Promise<void> {
  const read = () => readServices(monitor, system).get('lvs1!')?.all.scheduled_downtime_depth
  await until(`the downtime of lvs1 to have the depth ${depth}`, () => read() === depth || undefined, 60)
}

const details = String.raw`extinfo\.cgi\?type=\d&host=([\w.-]+)(?:&service=([^'#]+))?'`
/** In the tables of Nagios, a state belongs to the last link before it: host, service, state. */
const row = new RegExp(`${details}(?:(?!${details})[^])*?class='status\\w+'>([A-Z]+)<`, 'gi')

/** Opens the address in the guide as a browser does, and follows the links of its menu. */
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

const addVip = `sed -i '/virtual_router_id/a virtual_ipaddress_excluded {\\n192.0.2.11/24\\n}' /etc/keepalived/conf.d/shop.conf`

need(...bootNeeds)('docs/guide.md, on stock hosts with an include folder', () => {
  let cluster: StockCluster
  let firstAnswer = ''
  let beforeSetup: string[] = []
  const describeDirectors = () => Promise.all(cluster.directors.map(host => host.shell(describeHost)))
  /** Without Nagios, the later tests would only wait. */
  let isMonitored = false

  beforeAll(async () => {
    cluster = await makeStockCluster()
    firstAnswer = await cluster.monitor.shell(step(2, 'apt'), stepSeconds)
  })
  afterAll(() => cluster?.[Symbol.asyncDispose]())

  test('the names of the directors are enough for an answer', async () => {
    expect(firstAnswer).toMatch(/^lvs is OK: lvs1 holds 1 VIP/m)
    expect(firstAnswer).not.toContain('not checked')
    expect(await cluster.directors[1]?.shell('lvs-checks status')).toMatch(/^lvs2 is OK: it is BACKUP, /)
  })

  test('ssh-setup fails if it cannot install sudo, and names the host and the step', async () => {
    const { monitor, directors } = cluster
    await monitor.shell(step(3, 'icinga2'), stepSeconds)
    await monitor.shell(icinga.connect)
    await directors[1]?.shell(`SUDO_FORCE_REMOVE=yes dpkg --purge sudo
      echo 'DPkg::Pre-Invoke { "false"; };' >${failingInstaller}`)
    beforeSetup = await describeDirectors()
    await expect(monitor.shell(step(4, 'ssh-setup'), stepSeconds)).rejects.toThrow(
      /messages above\.\nOn lvs2, this step failed: apt-get install -y sudo\n\(exit 3\)$/,
    )
    await directors[1]?.shell(`rm ${failingInstaller}`)
  })

  test('by ssh alone, the services are OK in Icinga 2', async () => {
    const { monitor, directors } = cluster
    const [print = ''] = blocksIn(read('agents'), 'Give the monitoring').join('').split(' #')
    await monitor.shell(`set -o pipefail; ${print} | sh`, stepSeconds)
    await monitor.shell(`useradd -m reader\n${step(5, 'icinga2')}${step(5, 'A test')}`)
    await monitor.shell(step(6, 'icinga2'), stepSeconds)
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
    await expectExample(cluster.monitor, 'lvs-checks status')
  })

  test('Icinga 2 mails the test alarm, and takes the downtime', async () => {
    const { monitor } = cluster
    await expectAlarmAndRecovery(monitor, icinga)
    const pipe: string = await scheduleDowntime(monitor, icinga)
    await monitor.shell(pipe + step('Work on', 'DEL_DOWNTIME'))
    await untilDowntime(monitor, icinga, '0')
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
      blocksIn(read('agents'), 'Undo')
        .join('')
        .split('\n')
        .find(each => each.includes('--run')) ?? ''
    // Version 0.10.0 kept no records. The second cluster and lvs1 look as if it had set them up.
    await directors[0]?.shell('rm -r /var/lib/lvs-checks-setup')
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
    await monitor.shell(step(3, 'nagios4'), stepSeconds)
    await monitor.shell(nagios.connect)
    await monitor.shell(step(4, '--nrpe'), stepSeconds)
    await monitor.shell(step(5, 'nagios4'))
    await monitor.shell(step(6, 'nagios4'), stepSeconds)
    await expectStates(monitor, nagios, someGreen('NRPE'))
    isMonitored = true
  })

  test('Nagios mails the test alarm, and the history shows it', async () => {
    const { monitor } = cluster
    expect(isMonitored).toBe(true)
    await expectAlarmAndRecovery(monitor, nagios)
    const history: string = await expectExample(monitor, 'lvs-checks status --history')
    const [command = 'false'] = /lvs-checks status --at .*/.exec(history) ?? []
    for (const text of [history, await monitor.shell(`${command} || true`)])
      expect(text).toContain('keepalived on lvs2 was stopped')
  })

  test('the work on a director is safe, and causes no alarm', async () => {
    const { monitor } = cluster
    expect(isMonitored).toBe(true)
    await expectExample(monitor, 'lvs-checks what-if --stop lvs1')
    const pipe: string = await scheduleDowntime(monitor, nagios)
    await monitor.shell(step('Work on', 'stop'))
    await expectExample(monitor, 'lvs-checks status --planned lvs1')
    for (const service of ['Clients', 'Redundancy'])
      expect(await checkOnce(monitor, nagios, `shop-cluster!${service}`)).toMatchObject({ state: 0 })
    expect(await monitor.shell(step('Work on', 'start keepalived'))).toMatch(/^shop is OK: lvs1 /)
    await monitor.shell(pipe + step('Work on', 'DEL_DOWNTIME'))
    await untilDowntime(monitor, nagios, '0')
  })

  test('the unit of docs/serve.md reports that the site has stopped', async () => {
    const { monitor } = cluster
    expect(isMonitored).toBe(true)
    await monitor.shell('test "$(systemctl is-enabled lvs-checks@nagios)" = disabled')
    await monitor.shell(blocksIn(read('serve'), 'Switch it on').join(''))
    await monitor.shell('touch /run/switched-on')
    await monitor.shell('systemctl stop nginx')
    await expectStates(monitor, nagios, { 'shop-vip-192.0.2.10!TCP 80': 2, 'shop-cluster!Clients': 2 })
    // The last test sees both services recover.
    await monitor.shell('systemctl start nginx')
    expect(await askServe(monitor)).toMatch(isServing)
    expect(await monitor.shell('find /var/cache/lvs-checks -type f -newer /run/switched-on')).not.toBe('')
  })

  test('a new VIP is safe to load, the service Configuration reports it, and its command adds it', async () => {
    const { monitor, directors } = cluster
    expect(isMonitored).toBe(true)
    const service = 'shop-cluster!Configuration'
    for (const host of directors) await host.shell(addVip)
    expect(await monitor.shell(step('Change keepalived', 'what-if'))).toContain('192.0.2.11')
    await monitor.shell(step('Change keepalived', 'systemctl'))
    for (const host of directors) await host.shell('systemctl disable -q --now ssh')
    const isUp = () => monitor.shell('busybox wget -qO- http://192.0.2.11/').catch(() => undefined)
    await until('the new VIP to answer', isUp, 120)
    // Otherwise Configuration would read the last look of Clients for 70 s.
    await force(monitor, nagios, 'shop-cluster!Clients')
    await expectStates(monitor, nagios, { [service]: 1 })
    const { output = '', more = '' } = readServices(monitor, nagios).get(service) ?? {}
    expect(output).toContain('192.0.2.11')
    const [command = 'false'] = /lvs-checks objects .*/.exec(`${more}\n${output}`) ?? []
    const [reload = 'false'] = /^systemctl reload .*/m.exec(step(6, 'nagios4')) ?? []
    await monitor.shell(`${command}\n${reload}`)
    // Nagios loses a forced check during its reload. The new service shows that the reload has ended.
    await expectStates(monitor, nagios, { 'shop-vip-192.0.2.11!Ping': 0 })
    await expectStates(monitor, nagios, { [service]: 0 })
  })

  test('the user of the agent sees that the unit of a closed port has failed, and the hint starts it', async () => {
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
  })

  test('after a reboot of all hosts, every service is OK in Nagios, and serve runs its checks', async () => {
    const { monitor } = cluster
    expect(isMonitored).toBe(true)
    const expected = { ...allGreen('NRPE'), 'shop-vip-192.0.2.11!': 0, 'shop-vip-192.0.2.11!Ping': 0 }
    // Otherwise the failovers of the tests above would count as flapping.
    for (const host of cluster.directors) await host.shell('journalctl -q --rotate --vacuum-time=1us')
    await expectGreenAfterReboot(cluster, nagios, expected)
    expect(await askServe(monitor)).toMatch(isServing)
    await expectGreenPage(monitor, expected)
  })
})
