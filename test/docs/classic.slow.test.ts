import { copyFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { quoteWord } from '../../lib/core/shell-word.ts'
import { need } from '../support/need.ts'
import { type Typed, typeAsAdmin } from './admin.ts'
import { readPage, stepSeconds } from './guide.ts'
import { type LvsCluster, lvsNeeds, makeLvsCluster } from './lvs-cluster.ts'
import {
  expectStates,
  type MonitoringSystem,
  readServices,
  nagios as stockNagios,
} from './monitoring-system.ts'

const nagios: MonitoringSystem = { ...stockNagios, hosts: /^(lvs|web|vip)/ }

/** The hosts of a block of commands, by the comment in its first line. The build is that of the tests. */
const places: Readonly<Record<string, readonly string[]>> = {
  '# In a checkout of this repository': [],
  '# On the monitoring host': ['monitor'],
  '# On each director': ['lvs1', 'lvs2'],
  '# On each real server': ['web1', 'web2'],
  '# On each of the five hosts': ['monitor', 'lvs1', 'lvs2', 'web1', 'web2'],
}

/** Each host and service of the page, with the state OK. */
const healthy: Readonly<Record<string, number>> = Object.fromEntries(
  Object.entries({
    lvs1: ['Director', 'IPVS table', 'VIP holders'],
    lvs2: ['Director', 'IPVS table', 'VIP holders'],
    web1: ['Real server'],
    web2: ['Real server'],
    vip: ['Ping', 'HTTP'],
  }).flatMap(([host, services]) => ['', ...services].map(service => [`${host}!${service}`, 0])),
)
const stopped: Readonly<Record<string, number>> = {
  ...healthy,
  'web2!Real server': 2,
  'lvs1!IPVS table': 1,
  'lvs2!IPVS table': 1,
}

/** The administrator logs in to a host, and types these lines. The screen lacks the questions of sudo. */
async function type({ monitor }: LvsCluster, host: string, lines: string): Promise<Typed> {
  const remote: string = `ssh -qt ${host} ${quoteWord(`set -e\n${lines}`)}`
  const { exitCode, screen } = await typeAsAdmin(monitor, host === 'monitor' ? lines : remote)
  return { exitCode, screen: screen.replace(/^\[sudo\].*\n/gm, '') }
}

async function run(cluster: LvsCluster, host: string, lines: string): Promise<void> {
  const { exitCode, screen } = await type(cluster, host, lines)
  expect(exitCode, `${host}: ${lines}\n${screen}`).toBe(0)
}

/** The first line of an output, without its performance data and its measurements. */
const summarize = (output: string): string =>
  output.split(/ \| |\n/)[0]?.replace(/[\d.]+ (?:m?s|min|bytes|per core)\b/g, 'N') ?? ''

/** On a busy machine, a check in a guest may exceed its time limit. So the test waits until the check is not UNKNOWN. */
async function expectOutput(
  cluster: LvsCluster,
  host: string,
  command: string,
  output: string,
): Promise<void> {
  let typed: Typed = { exitCode: null, screen: '' }
  const ask = async (): Promise<string> => {
    typed = await type(cluster, host, command)
    return summarize(typed.screen)
  }
  await expect.poll(ask, { interval: 1_000, timeout: 180_000, message: command }).not.toContain(' UNKNOWN - ')
  expect(summarize(typed.screen), typed.screen).toBe(summarize(output))
  expect(typed.exitCode).toBe(output.includes(' CRITICAL - ') ? 2 : 0)
}

async function playBlock(cluster: LvsCluster, language: string, block: string): Promise<void> {
  if (language === 'sh') {
    const hosts: readonly string[] =
      places[block.split('\n')[0] ?? ''] ?? expect.fail(`no host for:\n${block}`)
    for (const host of hosts) await run(cluster, host, block)
    return
  }
  for (const example of block.split('\n\n')) {
    const [, host = '', command = '', output = ''] =
      /^(\w+)\$ (.+)\n?(.*)/.exec(example) ?? expect.fail(`no prompt in:\n${example}`)
    await (output === '' ? run(cluster, host, command) : expectOutput(cluster, host, command, output))
  }
}

need(...lvsNeeds)('docs/classic.md, on stock hosts with IPVS', () => {
  test('each block works as printed, and Nagios shows the alarm', {
    timeout: 3000 * stepSeconds,
  }, async () => {
    await using cluster = await makeLvsCluster()
    const { monitor, directors, realServers } = cluster
    copyFileSync(
      new URL('../../dist/lvs-checks', import.meta.url),
      join(monitor.path('/home/admin'), 'lvs-checks'),
    )
    const blocks: RegExpExecArray[] = [...readPage('classic').matchAll(/^```(.*)\n([\s\S]*?)^```$/gm)]
    const reached: string[] = []
    /** The test does this after the block that contains these words. */
    const sequels: Readonly<Record<string, () => Promise<unknown>>> = {
      'enable nagios4': () => monitor.shell(nagios.connect),
      'restart nagios4': () => expectStates(monitor, nagios, healthy),
      'stop nginx': () => expectStates(monitor, nagios, stopped, new Date()),
      'start nginx': () => expectStates(monitor, nagios, healthy),
    }
    for (const [, language = '', block = ''] of blocks) {
      await playBlock(cluster, language, block)
      for (const [words, sequel] of Object.entries(sequels)) {
        if (!block.includes(words)) continue
        reached.push(words)
        await sequel()
      }
    }
    expect(reached).toEqual(Object.keys(sequels))
    expect([...(await readServices(monitor, nagios)).keys()].sort()).toEqual(Object.keys(healthy).sort())
    // The page needs neither the package, nor a site file, nor the door.
    for (const host of [monitor, ...directors, ...realServers])
      await host.shell('! ls -d /etc/lvs-checks* /usr/bin/lvs-checks 2>/dev/null | grep .')
  })
})
