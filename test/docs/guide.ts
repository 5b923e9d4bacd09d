/** The commands of docs/guide.md and docs/setup.md, and the steps that each play of it has. */
import { readFileSync } from 'node:fs'
import { expect } from 'vitest'
import type { BootedHost } from '../support/hosts/systemd.ts'
import { until } from '../support/until.ts'
import { addAdmin, password, typeAsAdmin } from './admin.ts'
import { checkOnce, expectStates, icinga, type MonitoringSystem, readServices } from './monitoring-system.ts'
import type { StockCluster } from './stock-cluster.ts'

/** apt and the steps of the page compute. Beside the daemons of other tests, they get only a small share of a processor. */
export const stepSeconds = 600

export const readPage = (name: string) =>
  readFileSync(new URL(`../../docs/${name}.md`, import.meta.url), 'utf8')
export const page = readPage('guide')

/** The blocks of shell commands below a heading, up to the next one. */
export function blocksIn(text: string, title: string): string[] {
  const [, section = ''] = text.split(new RegExp(`^##+ ${title}.*$`, 'm'))
  const [lines = ''] = section.split(/^##+ /m)
  return [...lines.matchAll(/^```sh\n([\s\S]*?)^```$/gm)].map(([, block = '']) => block)
}

/** The one block of a section that contains this word. A command that fails before a pipe must fail the test. */
function findBlock(text: string, title: number | string, word: string): string {
  const heading: string = typeof title === 'number' ? `${title}\\. ` : title
  const blocks: string[] = blocksIn(text, heading).filter(block => block.includes(word))
  expect(blocks).toHaveLength(1)
  return `set -o pipefail\n${blocks[0]?.replace('you@example.com', 'reader@localhost')}`
}

/** The guide for a pair with HAProxy, which has back ends instead of real servers. */
const pairPage: string = page.replace(' --real-servers --', ' --').replaceAll('2 real servers', '2 backends')

/** A block of the guide, as it is printed. */
export const printedStep = (title: number | string, word: string): string => findBlock(page, title, word)

/** A block of the guide for a pair, for root without a terminal. */
export const step = (title: number | string, word: string): string =>
  findBlock(pairPage, title, word).replace(/ssh -t (\S+) sudo/g, 'ssh -n $1')

/** A block of docs/setup.md. */
export const byHand = (title: number | string, word: string): string =>
  findBlock(readPage('setup'), title, word)

/** The administrator types a block of the guide for a pair. Returns the screen. */
export async function typeStep(monitor: BootedHost, title: number, word: string): Promise<string> {
  const { exitCode, screen } = await typeAsAdmin(monitor, findBlock(pairPage, title, word))
  expect(exitCode, screen).toBe(0)
  expect(screen).not.toContain(password)
  return screen
}

const names: readonly string[] = ['lvs1', 'lvs2']

/** Every host and service of the cluster, with the state OK. */
export function allGreen(agent: 'NRPE' | 'Agent'): Record<string, number> {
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
export function someGreen(agent: 'NRPE' | 'Agent'): Record<string, number> {
  const chosen = /^(lvs1!|shop-vip|shop-cluster!Cluster)/
  return Object.fromEntries(Object.entries(allGreen(agent)).filter(([name]) => chosen.test(name)))
}

/** Reboots all hosts, and checks everything again. The hosts are healthy, so the checks must understand each source. */
export async function expectGreenAfterReboot(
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
  // Clients is also OK while the agents are still starting, but then it names them.
  await checkOnce(monitor, system, 'shop-cluster!Clients')
  const services = await readServices(monitor, system)
  expect([...services.keys()].sort()).toEqual(Object.keys(expected).sort())
  const outputs: string[] = [...services].map(([name, { output, more }]) => `${name}: ${output}\n${more}`)
  expect(outputs.filter(output => output.includes('not checked'))).toEqual([])
}

/** Types the first example with this command, and compares the first line of the answer. Only numbers may differ. */
export async function expectExample(monitor: BootedHost, command: string): Promise<string> {
  const [answer = ''] = pairPage.split(`\n$ sudo ${command}\n`)[1]?.split('\n') ?? []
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

/** Step 4 of the guide. */
export async function expectAlarmAndRecovery(
  monitor: BootedHost,
  system: MonitoringSystem,
  user: 'root' | 'admin' = 'root',
): Promise<void> {
  const type = (word: string) => (user === 'root' ? monitor.shell(step(4, word)) : typeStep(monitor, 4, word))
  await monitor.shell('id reader || useradd -m reader; install -o reader /dev/null /var/mail/reader')
  await type('stop')
  const mails: string = await untilMail(monitor, system, /keepalived on lvs2 was stopped/)
  expect(mails.match(/^Subject: .*(?:lvs|shop).*/gm)).toEqual([
    expect.stringMatching(/PROBLEM.*Redundancy.*WARNING/),
  ])
  expect(mails).toContain('lvs-checks explain keepalived-not-running')
  await type('start')
  await untilMail(monitor, system, /^Subject: .*RECOVERY.*Redundancy/m)
}

/** Types lines with a `sleep`. A busy machine needs longer, so the test repeats the rest until it prints these words. */
export async function typeAndWait(
  monitor: BootedHost,
  lines: string,
  words: RegExp,
  variables: string = '',
): Promise<void> {
  const [action = '', question = 'false'] = lines.split(/^sleep \d+;?/m)
  await monitor.shell(variables + action)
  const ask = (): Promise<string> => monitor.shell(`set +e\n${variables}${question}\ntrue`)
  await expect.poll(ask, { interval: 1_000, timeout: 180_000 }).toMatch(words)
}

/** Schedules the downtime as the guide does, and returns the lines that set its variables. */
export async function scheduleDowntime(monitor: BootedHost, system: MonitoringSystem): Promise<string> {
  const prepare: string = step('Work on', system.commandFile)
  const pipe: string = /^commands=.*\nlog=.*\n/m.exec(prepare)?.[0] ?? ''
  await monitor.shell(prepare)
  // Unlike a reader, the test could be faster than the start of Icinga 2.
  await expectStates(monitor, system, { 'lvs1!': 0 }, new Date())
  await typeAndWait(monitor, step('Work on', 'SCHEDULE'), /lvs1/, pipe)
  await untilDowntime(monitor, system, 1)
  return pipe
}

export async function untilDowntime(
  monitor: BootedHost,
  system: MonitoringSystem,
  depth: number,
): Promise<void> {
  const read = async () => (await readServices(monitor, system)).get('lvs1!')?.downtimes
  await until(
    `the downtime of lvs1 to have the depth ${depth}`,
    async () => (await read()) === depth || undefined,
    60,
  )
}

/** docs/serve.md, for Icinga 2.14. */
export async function serveIcinga(monitor: BootedHost): Promise<void> {
  const lines: string = blocksIn(readPage('serve'), 'Switch it on').join('')
  await monitor.shell(`icinga2 api setup; systemctl restart icinga2\n${lines}`)
}

/** serve runs the checks of these services. */
export async function expectServed(
  monitor: BootedHost,
  system: MonitoringSystem,
  expected: Readonly<Record<string, number>>,
): Promise<void> {
  const ask = () => monitor.shell(blocksIn(readPage('serve'), 'See that').join(''))
  await until('serve to work', () => ask().catch(() => undefined), stepSeconds)
  await expectStates(monitor, system, expected, new Date(Date.now() + 1000))
  const [, sent] = / has sent (\d+) check/.exec(await ask()) ?? []
  // The host of the cluster has a dummy check. In Icinga 2, so have the numbered services while there is no alarm.
  const isDummy = (name: string): boolean =>
    name === 'shop-cluster!' || (system === icinga && /^shop-cluster!\w+ \d$/.test(name))
  const ours: string[] = Object.keys(expected).filter(name => !isDummy(name))
  expect(Number(sent)).toBeGreaterThanOrEqual(ours.length)
}

/** Step 2 of the guide, on hosts without a login for root. */
export async function installAsAdmin(
  { monitor, directors }: StockCluster,
  system: MonitoringSystem,
): Promise<void> {
  await addAdmin(monitor, directors)
  await typeStep(monitor, 2, system.unit)
  await monitor.shell(`${system.connect}\nsystemctl restart ${system.unit}`)
}

/** The files, users and packages that a setup could change on a host. */
export function describeHosts({ monitor, directors }: StockCluster, withTimes: boolean): Promise<string[]> {
  const lines = `cat /etc/passwd /etc/group; dpkg --get-selections
find /etc/{keepalived,haproxy,nagios4,icinga2,sudoers*,lvs-checks*,systemd/system} /home/lvs* /var/cache/lvs-checks-reader \\
  /var/lib/{lvs-checks*,icinga2/{ca,certs},systemd/linger/*} /tmp/{lvs*,tmp.*} ! -path '/var/cache/*/*' \\
  -printf '%p %u:%g %m\\n' ${withTimes ? `-type f -printf '%p %T@\\n'` : ''} 2>/dev/null | sort`
  return Promise.all([monitor, ...directors].map(host => host.shell(lines)))
}

/** Step 1 of the setup by hand. The names of the directors are enough for an answer. */
export async function installPackage({ monitor, directors }: StockCluster): Promise<void> {
  const answer: string = await monitor.shell(byHand(1, 'apt'), stepSeconds)
  expect(answer).toMatch(/^lvs is OK: lvs1 holds 1 VIP/m)
  expect(answer).not.toContain('not checked')
  expect(await directors[1]?.shell('lvs-checks status')).toMatch(/^lvs2 is OK: it is BACKUP, /)
}
