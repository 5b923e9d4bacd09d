import { readFileSync, writeFileSync } from 'node:fs'
import { setTimeout as sleep } from 'node:timers/promises'
import { expect, test } from 'vitest'
import { parse, stringify } from 'yaml'
import { quoteWord } from '../../lib/plugin/text/shell-word.ts'
import type { Host } from '../support/hosts/host.ts'
import { need } from '../support/need.ts'
import { type Answers, typeAsAdmin } from './admin.ts'
import { blocksIn, printedStep, readPage, stepSeconds } from './guide.ts'
import { type LvsCluster, lvsNeeds, makeLvsCluster } from './lvs-cluster.ts'
import {
  checkOnce,
  expectStates,
  icinga,
  type MonitoringSystem,
  nagios,
  readServices,
} from './monitoring-system.ts'

const page: string = readPage('classic')

/** The hosts of a block of commands, by the comment in its first line. */
const places: Readonly<Record<string, readonly string[]>> = {
  '# On the monitoring host': ['monitor'],
  '# On each director, the BACKUP first': ['lvs2', 'lvs1'],
  '# On web2': ['web2'],
  '# On web3': ['web3'],
}

const vip = 'lvs-vip-192.0.2.10'
const realServer = 'Real server DR 192.0.2.10'

type States = Readonly<Record<string, number>>

/** Each host and service of the page, with the state OK. */
const allGreen = (...servers: string[]): States =>
  Object.fromEntries(
    Object.entries({
      lvs1: ['NRPE', 'Director', 'IPVS table', 'keepalived.conf', 'VIP holders'],
      lvs2: ['NRPE', 'Director', 'IPVS table', 'keepalived.conf', 'VIP holders'],
      ...Object.fromEntries(servers.map(name => [name, ['NRPE', 'Health checks', realServer]])),
      [vip]: ['Ping', 'TCP 80', 'Pool TCP 80'],
      'lvs-cluster': ['Configuration'],
    }).flatMap(([host, services]) => ['', ...services].map(service => [`${host}!${service}`, 0])),
  )

/** `objects` names the real servers after their addresses, and a later setup keeps these names. */
const web1 = 'lvs-rs-192.0.2.21'
const healthy: States = allGreen(web1, 'lvs-rs-192.0.2.22')

const answers: Answers = [
  [/continue\? \[Y\/n\] $/, 'y'],
  // The administrator knows the real servers only by their names.
  [/\(yes\/no\S*\)\? $/, 'yes'],
]

/** The administrator logs in to a host, and types these lines. Returns the screen. */
async function run({ monitor }: LvsCluster, host: string, lines: string): Promise<string> {
  const remote: string = `ssh -qt ${host} ${quoteWord(`set -e\n${lines}`)}`
  const { exitCode, screen } = await typeAsAdmin(monitor, host === 'monitor' ? lines : remote, answers)
  // On a busy machine, a check in a guest may exceed its time limit. The test then waits for the states itself.
  // The privileged helper of a real server also sees the load of this machine.
  const warnings: string[] = screen.match(/^(?:LVS SETUP|lvs is) WARNING.*/gm) ?? []
  const isSlow: boolean =
    warnings.length > 0 &&
    warnings.every(line => /overloaded|timeout|limit of|did not finish|load per core/.test(line))
  expect(exitCode, `${host}: ${lines}\n${screen}`).toBe(isSlow ? 1 : 0)
  return screen
}

/** Plays the blocks of a section. Each of `before` runs before the block with its words. Returns the last screen. */
async function playSection(
  cluster: LvsCluster,
  title: string,
  before: Readonly<Record<string, () => Promise<unknown>>> = {},
): Promise<string> {
  const blocks: string[] = blocksIn(page, title)
  expect(Object.keys(before).filter(words => !blocks.join().includes(words))).toEqual([])
  let screen: string | undefined
  for (const block of blocks) {
    for (const [words, step] of Object.entries(before)) if (block.includes(words)) await step()
    const hosts = places[block.split('\n')[0] ?? ''] ?? expect.fail(`no host for:\n${block}`)
    for (const host of hosts) screen = await run(cluster, host, block)
  }
  return screen ?? expect.fail(`no commands below "${title}"`)
}

const findBlock = (language: string): string =>
  new RegExp(`^\`{3}${language}\\n([^\`]*)`, 'm').exec(page)?.[1] ?? expect.fail(language)

/** The first line of an output, without its performance data and its measurements. */
const summarize = (output: string): string =>
  output
    .split(/ \| |\n/)[0]
    ?.trim()
    .replace(/[\d.]+ (?:m?s|min)\b/g, 'N') ?? ''

async function expectOnly({ monitor }: LvsCluster, system: MonitoringSystem, states: States): Promise<void> {
  await expectStates(monitor, system, states, new Date())
  expect([...(await readServices(monitor, system)).keys()].sort()).toEqual(Object.keys(states).sort())
}

async function playAlarm(cluster: LvsCluster, system: MonitoringSystem): Promise<void> {
  const green: States = allGreen('web1', 'web2')
  await playSection(cluster, 'See an alarm', {
    'start nginx': async () => {
      await expectOnly(cluster, system, { ...green, [`web2!${realServer}`]: 2, 'web2!Health checks': 1 })
      const { output } = await checkOnce(cluster.monitor, system, 'web2!Health checks')
      expect(summarize(output)).toBe(summarize(findBlock('text')))
    },
  })
  await expectOnly(cluster, system, green)
}

async function playSettings(cluster: LvsCluster): Promise<void> {
  const path: string = cluster.monitor.path('/etc/lvs-checks/lvs.yaml')
  writeFileSync(path, stringify({ ...parse(readFileSync(path, 'utf8')), ...parse(findBlock('yaml')) }))
  await playSection(cluster, 'Set contacts')
}

async function expectSettings(
  { monitor, realServers }: LvsCluster,
  { unit }: MonitoringSystem,
): Promise<void> {
  const objects: string = await monitor.shell(`cat /etc/${unit}/conf.d/lvs-checks.*`)
  expect(objects).toContain('you@example.com')
  expect(objects).toContain('60:')
  expect(await realServers[0]?.shell('cat /etc/nagios/nrpe.d/*.cfg')).toContain(' -w 2 -c 4')
}

const keepalivedConf = '/etc/keepalived/keepalived.conf'
const addServer = `cp -p ${keepalivedConf} /root/before
sed -i '$i real_server 192.0.2.23 80 {\\nTCP_CHECK {\\nconnect_timeout 3\\n}\\n}' ${keepalivedConf}`

async function playSpare(cluster: LvsCluster, system: MonitoringSystem): Promise<void> {
  const { monitor, directors } = cluster
  const spare: Host = await cluster.bootSpare()
  const edit = (lines: string) => () => Promise.all(directors.map(host => host.shell(lines)))
  await playSection(cluster, 'Add a real server', {
    reload: edit(addServer),
    'lvs-checks setup': () => expectStates(monitor, system, { 'lvs-cluster!Configuration': 1 }, new Date()),
  })
  await expectOnly(cluster, system, allGreen('web1', 'web2', 'web3'))
  // The downtime of web3 silences all that is not OK.
  const stopped = { ...allGreen('web1', 'web2', 'web3'), [`web3!${realServer}`]: 2, 'web3!Health checks': 1 }
  await playSection(cluster, 'Remove a real server', {
    'lvs_real stop': () => expectOnly(cluster, system, stopped),
    reload: edit(`cat /root/before >${keepalivedConf}`),
    'lvs-checks setup': () => expectStates(monitor, system, allGreen('web1', 'web2'), new Date()),
  })
  await expectOnly(cluster, system, allGreen('web1', 'web2'))
  await expectNoChecks(spare)
}

async function expectNoChecks(host: Host): Promise<void> {
  const list = 'ls -d /usr/bin/lvs-checks /etc/nagios/nrpe.d/lvs* /etc/sudoers.d/*lvs* 2>/dev/null || true'
  expect(await host.shell(list), host.name).toBe('')
}

const changeBack = 'lvs-checks setup lvs1 lvs2 --classic'

async function playChangeOfWay(cluster: LvsCluster, system: MonitoringSystem): Promise<void> {
  await playSection(cluster, 'Change to the cluster tool')
  await expectStates(cluster.monitor, system, { 'lvs-cluster!Clients': 0 }, new Date())
  if (system.unit === nagios.unit) await failChangeBack(cluster, system)
  await run(cluster, 'monitor', changeBack)
  await expectOnly(cluster, system, allGreen('web1', 'web2'))
  for (const host of cluster.directors) await host.shell('test -z "$(getent passwd lvs-checks)"')
}

/** The cluster tool must work until the new objects have replaced it. Icinga 2 would refuse the mistake before the first step. */
async function failChangeBack({ monitor }: LvsCluster, system: MonitoringSystem): Promise<void> {
  const mistake = '/etc/nagios4/conf.d/mistake.cfg'
  await monitor.shell(`echo 'define nonsense {' >${mistake}`)
  const { screen } = await typeAsAdmin(monitor, changeBack, answers)
  expect(screen).toMatch(/\] Write the objects .*\n +This step has failed/)
  await monitor.shell(`rm ${mistake}; grep -x 'transport: ssh' /etc/lvs-checks/lvs.yaml`)
  await expectStates(monitor, system, { 'lvs-cluster!Clients': 0, 'lvs1!Director': 0 }, new Date())
}

/** Each host gets the binary alone, and the administrator types the steps that `objects` prints. */
async function playWithoutSsh(cluster: LvsCluster, system: MonitoringSystem): Promise<void> {
  const { monitor, directors, realServers } = cluster
  const agents: string[] = [...directors, ...realServers].map(({ name }) => name)
  for (const name of agents) {
    await run(cluster, 'monitor', `scp /usr/bin/lvs-checks ${name}:`)
    await run(cluster, name, blocksIn(readPage('install'), 'The binary alone').join(''))
  }
  for (const host of directors)
    writeFileSync(
      `${monitor.path('/home/admin')}/${host.name}.conf`,
      await host.shell(`cat ${keepalivedConf}`),
    )
  const [command = ''] = blocksIn(page, 'Without ssh')
  const format: string = system.unit === icinga.unit ? 'icinga2' : 'nagios'
  const screen: string = await run(cluster, 'monitor', command.replace('nagios', format))
  // No service may read the copies.
  await run(cluster, 'monitor', 'rm -f lvs1.conf lvs2.conf')
  for (const [, title = '', lines = ''] of screen.matchAll(/^\d\. (.*)\n((?: {5}.*\n)+)/gm))
    for (const name of /^On (?:this|the monitoring) host/.test(title) ? ['monitor'] : agents)
      await run(cluster, name, lines)
  await expectOnly(cluster, system, healthy)
}

/** Breaks the cluster, expects exactly these states that are not OK, and repairs it. */
async function expectAlarms(
  { monitor }: LvsCluster,
  system: MonitoringSystem,
  host: Host,
  [cause, repair]: readonly [string, string],
  states: States,
): Promise<void> {
  await host.shell(cause)
  await expectStates(monitor, system, { ...healthy, ...states }, new Date())
  await host.shell(repair)
  await expectStates(monitor, system, healthy, new Date())
}

async function playFaults(cluster: LvsCluster, system: MonitoringSystem): Promise<void> {
  const [lvs1, lvs2] = cluster.directors as [Host, Host]
  const [server] = cluster.realServers as [Host]
  const restart = 'systemctl restart keepalived'
  await expectAlarms(cluster, system, lvs2, ['systemctl stop keepalived', restart], {
    'lvs2!Director': 2,
    'lvs2!IPVS table': 2,
  })
  await expectAlarms(cluster, system, lvs1, ['ipvsadm -D -t 192.0.2.10:80', restart], {
    'lvs1!IPVS table': 2,
    // It was the only virtual server.
    'lvs1!Director': 2,
    [`${vip}!TCP 80`]: 2,
  })
  const setArp = (value: number) => `echo ${value} | tee /proc/sys/net/ipv4/conf/*/arp_ignore`
  await expectAlarms(cluster, system, server, [setArp(0), setArp(1)], {
    'lvs1!VIP holders': 2,
    'lvs2!VIP holders': 2,
    [`${web1}!${realServer}`]: 2,
  })
}

const mails = '/var/tmp/mails'

/** The checks run at their own pace again, and `mail` writes the subject of each notification to a file. */
const letNotify = (unit: string): string => `install -m 666 /dev/null ${mails}
printf '#!/bin/sh\\necho "$*" >>${mails}\\ncat >/dev/null\\n' >$(realpath /usr/bin/mail)
rm -f /etc/icinga2/conf.d/app.conf
test ! -e /etc/nagios4/nagios.cfg || sed -i '/^execute_.*_checks=0/d' /etc/nagios4/nagios.cfg
systemctl restart ${unit}`

/** Waits for notifications about exactly these hosts and services, and for one more check interval. */
async function expectNotifications(monitor: Host, expected: readonly string[]): Promise<void> {
  const read = async (): Promise<string[]> => {
    const subjects = (await monitor.shell(`cat ${mails}`))
      .split('\n')
      .filter(line => line.includes('PROBLEM'))
    // Debian's Icinga adds ping4 to each host.
    const ours: string[] = subjects.filter(line => line.includes('lvs') && !line.includes('ping4'))
    return [...new Set(ours.map(nameSubject))].sort()
  }
  await expect.poll(read, { interval: 2_000, timeout: 300_000 }).toEqual(expected.toSorted())
  await sleep(70_000)
  expect(await read()).toEqual(expected.toSorted())
}

/** `HOST!SERVICE` for the subject of a mail, which has the alias of the host. */
function nameSubject(subject: string): string {
  const host: string = subject.includes('192.0.2.10 of') ? vip : (/lvs\d/.exec(subject)?.[0] ?? subject)
  return `${host}!${/NRPE|Director|IPVS table|VIP holders|Ping|(Pool )?TCP 80/.exec(subject)?.[0] ?? ''}`
}

/** Both directors die. lvs2 returns and serves the VIP, but then its keepalived stops, and no director takes over. */
async function playOutage({ monitor, directors }: LvsCluster, system: MonitoringSystem): Promise<void> {
  const [, lvs2] = directors as [Host, Host]
  // A pool that no director reports is UNKNOWN. Only Icinga 2 notifies of that, because its rules are those of the user.
  const ofPool: string[] = system.unit === icinga.unit ? [`${vip}!Pool TCP 80`] : []
  const ofVip: string[] = [`${vip}!Ping`, `${vip}!TCP 80`, ...ofPool]
  const ofStandby: string[] = ['lvs2!Director', 'lvs2!IPVS table', 'lvs2!VIP holders']
  await monitor.shell(letNotify(system.unit))
  await Promise.all(directors.map(host => host.shell('ip link set eth0 down')))
  await expectNotifications(monitor, [...ofVip, 'lvs1!', 'lvs2!'])
  await lvs2.shell('ip link set eth0 up')
  const recovered = [...ofVip, 'lvs2!', 'lvs2!NRPE', 'lvs2!IPVS table'].map(name => [name, 0])
  await expectStates(monitor, system, Object.fromEntries(recovered), new Date())
  await monitor.shell(`: >${mails}`)
  await lvs2.shell('systemctl stop keepalived')
  await expectNotifications(monitor, [...ofVip, ...ofStandby])
}

test('the page needs at most three commands from the package to the services', () => {
  expect(
    blocksIn(page, 'Install')
      .join('')
      .match(/^[^#\n]/gm)?.length,
  ).toBeLessThanOrEqual(3)
})

async function playWithSetup(cluster: LvsCluster, system: MonitoringSystem): Promise<void> {
  await playSection(cluster, 'Install')
  await expectOnly(cluster, system, allGreen('web1', 'web2'))
  await playAlarm(cluster, system)
  await playSettings(cluster)
  await playSpare(cluster, system)
  await playChangeOfWay(cluster, system)
  await expectSettings(cluster, system)
  await playSection(cluster, 'Undo it')
  for (const host of [...cluster.directors, ...cluster.realServers]) await expectNoChecks(host)
}

const pretendOldBinary = `printf '#!/bin/sh\\necho lvs-checks 0.14.0\\n' >/root/old
install /root/old /usr/local/bin/lvs-checks`

async function playByHand(cluster: LvsCluster, system: MonitoringSystem): Promise<void> {
  const [install = ''] =
    blocksIn(page, 'Install')
      .join('')
      .match(/^sudo apt .*/m) ?? []
  await run(cluster, 'monitor', install)
  await playWithoutSsh(cluster, system)
  const agents: Host[] = [...cluster.directors, ...cluster.realServers]
  // The upgrade repeats the installation. It only replaces an older binary.
  for (const host of agents) await host.shell(pretendOldBinary)
  await playSection(cluster, 'Install')
  await expectOnly(cluster, system, healthy)
  for (const host of agents)
    await host.shell('test /usr/local/bin/lvs-checks -ef /usr/bin/lvs-checks; test ! -e /etc/lvs-checks-door')
  await playFaults(cluster, system)
  await playOutage(cluster, system)
}

need(...lvsNeeds)('docs/classic.md, on stock hosts with IPVS', () => {
  test.for([
    ['Nagios', 'the setup follows each change', nagios, playWithSetup],
    ['Icinga 2', 'the setup follows each change', icinga, playWithSetup],
    ['Nagios', 'the printed steps work, and each fault has its service', nagios, playByHand],
    ['Icinga 2', 'the printed steps work, and each fault has its service', icinga, playByHand],
  ] as const)('with %s, %s', { timeout: 10_000 * stepSeconds }, async ([, , usual, play]) => {
    const system: MonitoringSystem = { ...usual, hosts: /^(lvs|web)/ }
    await using cluster = await makeLvsCluster()
    await run(cluster, 'monitor', printedStep(2, system.unit))
    await cluster.monitor.shell(`${system.connect}\nsystemctl restart ${system.unit}`)
    await play(cluster, system)
  })
})
