import { afterEach, describe, expect, test, vi } from 'vitest'
import { check as cluster } from '../../lib/cluster/checks/lvs-cluster.ts'
import { check as failover } from '../../lib/cluster/checks/lvs-failover.ts'
import { addAnswers } from '../../lib/cluster/wire/write-answer.ts'
import { failure, success } from '../../lib/host/probes/outcome.ts'
import type { Probes } from '../../lib/host/probes/probes.ts'
import { run } from '../../lib/plugin/run/run.ts'
import { makeStateDirectory } from '../support/probes.ts'
import {
  balancing,
  type Director,
  pair,
  probesOf,
  siteFile,
  stopped,
  tracking,
} from './lvs-failover/cluster.ts'
import { findHandover } from './pager/support.ts'

const healthy = pair(balancing())
const broken = pair(balancing(), {}, stopped)
const sent = [
  [['check_lvs_director'], 0, 'LVS DIRECTOR OK - it works | a=1\nmore\n'],
  [['check_ipvs_drift'], 1, 'IPVS DRIFT WARNING - it differs\n'],
  [['check_lvs_cluster', '--version'], 3, 'check_lvs_cluster 0.11.0\n'],
]

/** A monitoring host with two clocks and a store. */
function makeMonitor(first: readonly Director[] = healthy) {
  vi.useFakeTimers({ toFake: ['Date'] })
  const host = {
    directors: first,
    boot: 'a',
    uptime: 1_000,
    files: new Map<string, string>(),
    outputs: sent as unknown,
  }
  /** `~` stands for a blank within a word. */
  const ask = async (words: string, change: Partial<Probes> = {}) => {
    const asked: string[] = []
    const plain = probesOf(host.directors, '', asked)
    const kernel: Record<string, string> = {
      '/proc/uptime': `${host.uptime} 1`,
      '/proc/sys/kernel/random/boot_id': `${host.boot}\n`,
    }
    const probes: Probes = {
      ...plain,
      store: makeStateDirectory(host.files),
      readFile: async (path, limit) =>
        kernel[path] ? success(Buffer.from(kernel[path])) : plain.readFile(path, limit),
      command: async (program, argv, deadline) => {
        const result = await plain.command(program, argv, deadline)
        if (!result.ok || !result.value.stdout.startsWith('{')) return result
        if (argv.includes('lvs_director'))
          return success({ ...result.value, stdout: 'LVS DIRECTOR OK - asked\n' })
        const outputs =
          argv.includes('lvs_status') && host.outputs ? { outputs: JSON.stringify(host.outputs) } : {}
        return success({ ...result.value, stdout: addAnswers(result.value.stdout, outputs, true) })
      },
      ...change,
    }
    const [name = '', ...argv] = words.split(' ').map(each => each.replaceAll('~', ' '))
    const check = name === 'failover' ? failover : cluster
    const all = ['--site', siteFile, '-t', '600', ...argv]
    const result = await run(check, all, new AbortController().signal, { probes, colour: false })
    return { ...result, logins: asked.length }
  }
  const wait = (seconds: number, wall = seconds) => {
    host.uptime += seconds
    vi.setSystemTime(Date.now() + wall * 1000)
  }
  return {
    host,
    ask,
    wait,
    lead: (change?: Partial<Probes>) => ask('cluster --about clients --shared 70,new', change),
  }
}

afterEach(() => vi.useRealTimers())

const follow = 'cluster --shared 70,HARD,OK'
const director =
  'cluster --relay --on 192.0.2.2 --nrpe lvs_director --call check_lvs_director --shared 70,HARD,OK'

const clusters = [
  ['a dead standby', broken],
  ['a healthy cluster', healthy],
  ['a weight that is too small', pair(tracking(-20))],
] as const

describe.each(clusters)('%s', (_, directors) => {
  test.each([
    'cluster',
    'cluster -v --generated nagios:0a1b',
    'cluster --about redundancy --generated nagios:0a1b',
    'cluster --about redundancy --downtimes 1~lvs2',
    'cluster --configuration',
    'cluster --configuration --generated nagios:0a1b',
    'cluster --standby',
    'failover',
  ])('%s says the same from the snapshot of Clients', async words => {
    const { ask, lead, wait } = makeMonitor(directors)
    await lead()
    wait(60)
    const { stdout, ...shared } = await ask(`${words} --shared 70,HARD,OK`)
    const own = await ask(words)
    expect(own.logins).toBeGreaterThan(0)
    expect(shared).toEqual({ exitCode: own.exitCode, logins: 0 })
    const note = /note: [Tt]his result is 60 s old, because the services of a cluster share one snapshot\n$/
    expect(stdout.replace(note, '')).toBe(own.stdout)
    expect(note.test(stdout)).toBe(own.exitCode !== 0)
  })
})

test('the downtimes of Clients do not excuse a fault in another service', async () => {
  const { ask } = makeMonitor(broken)
  await ask('cluster --about clients --shared 70,new --downtimes 1~lvs2')
  expect(await ask('cluster --about redundancy --shared 70')).toMatchObject({ exitCode: 1, logins: 0 })
})

test('a check of one host gets the output of its agent', async () => {
  const { ask, lead, wait } = makeMonitor()
  await lead()
  wait(9)
  expect(await ask(director)).toEqual({ exitCode: 0, stdout: sent[0]?.[2], logins: 0 })
  expect(await ask('cluster --relay --on 192.0.2.2 --call check_ipvs_drift --shared 70')).toEqual({
    exitCode: 1,
    stdout: `${sent[1]?.[2]}note: this result is 9 s old, because the services of a cluster share one snapshot\n`,
    logins: 0,
  })
  expect((await ask('cluster --relay --on 192.0.2.2 --shared 70')).stdout).toMatch(/OK - .* version 0\.11\.0/)
})

type Monitor = ReturnType<typeof makeMonitor>
const rewrite = ({ host: { files } }: Monitor, change: (text: string) => string) => {
  for (const [name, text] of files) files.set(name, change(text))
}

describe.each([follow, director])('%s asks for itself', words => {
  test.each<[string, (monitor: Monitor) => unknown]>([
    ['if the snapshot is too old', ({ wait }) => wait(71)],
    ['if the clock was set back since', ({ wait }) => wait(3_600, 10)],
    ['if the clock is before the snapshot', ({ wait }) => wait(10, -3_600)],
    ['after a pause of the virtual machine', ({ wait }) => wait(10, 3_600)],
    ['after a reboot', ({ host }) => Object.assign(host, { boot: 'b' })],
    ['if the file is cut', monitor => rewrite(monitor, text => text.slice(0, -20))],
    [
      'if the file is damaged',
      monitor => rewrite(monitor, text => text.replace(/[{[]\S*/g, (all, at) => (at ? '{' : all))),
    ],
    [
      'if another version has written it',
      monitor => rewrite(monitor, text => text.replace(/^\["[^"]*/, '["0.1.0')),
    ],
    [
      'if the snapshot itself took too long',
      ({ lead, wait, host }) => {
        const { ping } = probesOf(host.directors)
        return lead({ ping: (...asked) => [wait(71), ping(...asked)][1] as ReturnType<typeof ping> })
      },
    ],
    [
      'if the next snapshot cannot be stored',
      async ({ lead, wait, host }) => {
        wait(60)
        await lead({
          store: {
            ...makeStateDirectory(host.files),
            write: async () => failure('denied', 'the disk is full'),
          },
        })
        wait(11)
      },
    ],
  ])('%s', async (_, happen) => {
    const monitor = makeMonitor()
    await monitor.lead()
    expect((await monitor.ask(words)).logins).toBe(0)
    await happen(monitor)
    expect(await monitor.ask(words)).toMatchObject({
      exitCode: 0,
      logins: expect.toSatisfy(each => each > 0),
    })
  })

  test('in a retry, and without the option', async () => {
    const { ask, lead } = makeMonitor()
    await lead()
    expect((await ask(words.replace('HARD,OK', 'SOFT,OK'))).logins).toBe(0)
    expect((await ask(words.replace('HARD,OK', 'HARD,WARNING'))).logins).toBe(0)
    expect((await ask(words.replace('HARD,OK', 'SOFT,WARNING'))).logins).toBeGreaterThan(0)
    expect((await ask(words.replace(/ --shared.*/, ''))).logins).toBeGreaterThan(0)
  })
})

test.each<[string, Partial<Monitor['host']>]>([
  ['is older', { outputs: undefined }],
  ['runs other calls', { outputs: [[['check_lvs_director', '--no-log'], 0, 'LVS DIRECTOR OK - other\n']] }],
  ['sends nonsense', { outputs: [null, [['check_lvs_director'], 'OK', 7]] }],
  [
    'sends a state that is not its own',
    { outputs: [[['check_lvs_director'], 0, 'LVS DIRECTOR CRITICAL - no\n']] },
  ],
  ['has become silent', { directors: pair(balancing(), {}, { isSilent: true }) }],
])('a check of one host asks for itself if the agent %s', async (_, change) => {
  const { ask, lead, host } = makeMonitor()
  await lead()
  Object.assign(host, change)
  await lead()
  expect((await ask(director)).logins).toBe(1)
})

test('a service with other options, and a narrow look, do not stand in', async () => {
  const { ask, lead } = makeMonitor()
  await ask('cluster --configuration --shared 70')
  await ask('cluster --standby --shared 70')
  await ask('cluster --about clients')
  expect((await ask(follow)).logins).toBeGreaterThan(0)
  await lead()
  expect((await ask(`${follow} --max-hosts 1`)).logins).toBeGreaterThan(0)
})

test('Redundancy confirms a change during its alarm with a new snapshot', async () => {
  const { ask, lead, host } = makeMonitor(broken)
  let memory = ''
  const askAgain = async (type = 'HARD') => {
    const previous = `${type},1,WARNING,OK,OK,${memory.replaceAll(' ', '~')}`
    const { stdout, logins } = await ask(
      `cluster --about redundancy --shared 70,${type},WARNING --previous ${previous}`,
    )
    memory = /^for the next check: .*/m.exec(stdout)?.[0] ?? ''
    return logins > 0
  }
  expect([await askAgain('SOFT'), await askAgain(), await askAgain()]).toEqual([true, false, false])
  host.directors = pair(balancing(), { isSilent: true }, stopped)
  await lead()
  expect([await askAgain(), await askAgain(), await askAgain()]).toEqual([false, true, false])
})

test('a service that comes from another node takes one snapshot of its own, and then reads the shared one', async () => {
  const [first, second] = [makeMonitor(), makeMonitor()]
  const redundancy = (output: string): string =>
    `${follow} --about redundancy --previous HARD,0,OK,OK,OK, --handover ${findHandover(output).replaceAll(' ', '~')}`
  const handed = await first.ask(redundancy(''))
  second.wait(10)
  await second.lead()
  const taken = await second.ask(redundancy(handed.stdout))
  second.wait(10)
  await second.lead()
  const next = await second.ask(redundancy(taken.stdout))
  expect([taken.logins > 0, next.logins]).toEqual([true, 0])
})
