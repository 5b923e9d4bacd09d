import { randomBytes } from 'node:crypto'
import { afterEach, describe, expect, test, vi } from 'vitest'
import { parts } from '../../lib/checks/registry.ts'
import { type ClusterOptions, clusterOptions } from '../../lib/cluster/load/options/options.ts'
import { gatherCluster } from '../../lib/cluster/run/gather.ts'
import { readDescription } from '../../lib/cluster/wire/description/read.ts'
import { splitAnswers } from '../../lib/cluster/wire/envelope.ts'
import { readAnswer } from '../../lib/cluster/wire/read-answer.ts'
import type { Snapshot } from '../../lib/cluster/wire/snapshot.ts'
import { addAnswers } from '../../lib/cluster/wire/write-answer.ts'
import { readConfigOf } from '../../lib/host/keepalived-conf/read.ts'
import { failure, success } from '../../lib/host/probes/outcome.ts'
import type { Probes } from '../../lib/host/probes/probes.ts'
import { realProbes } from '../../lib/host/probes/real-probes.ts'
import { shareSources } from '../../lib/host/probes/share.ts'
import { listProcesses } from '../../lib/host/system/probe/processes.ts'
import { defaultsOf } from '../../lib/plugin/options/assign.ts'
import { commonOptions } from '../../lib/plugin/options/common.ts'
import { makeManualDeadline } from '../support/deadline.ts'
import { makeStateDirectory, probesThatAnswer } from '../support/probes.ts'
import { makeDirectory } from '../support/temporary.ts'
import { balancing, type Director, instance, pair, probesOf, siteFile } from './lvs-failover/cluster.ts'

const missing = failure('missing', 'it does not exist')

function gather(options: Partial<ClusterOptions>, probes: Probes): Promise<Snapshot> {
  const all = { ...defaultsOf({ ...commonOptions, ...clusterOptions }), ...options } as ClusterOptions
  return gatherCluster(parts, all, probes, makeManualDeadline(undefined, 30)).then(({ snapshot }) => snapshot)
}

afterEach(() => vi.useRealTimers())

describe('the agent', () => {
  /** A file that has just changed is always read again. */
  const ageFiles = () => vi.useFakeTimers({ toFake: ['Date'], now: Date.now() + 60_000 })

  test('reads and parses keepalived.conf once, and lists the processes once', async () => {
    using folder = makeDirectory()
    const config = folder.write('keepalived.conf', balancing()(150))
    ageFiles()
    const [models, folders] = [[] as unknown[], [] as string[]]
    const probes: Probes = {
      ...probesThatAnswer(missing),
      readFile: async (path, limit) => (path === '/proc/1/stat' ? realProbes.readFile(path, limit) : missing),
      listDirectory: async path => (folders.push(path) && path === '/proc' ? success(['1']) : missing),
      configFiles: async (path, id, deadline, _, ...rest) => {
        // On a director, all checks find the same keepalived.
        const files = await realProbes.configFiles(path, id, deadline, '2.2.7', ...rest)
        if (files.ok) models.push(readConfigOf(files.value))
        return files
      },
    }
    const checks = ['check_lvs_director', 'check_ipvs_drift', 'check_keepalived_config', 'check_vip_conflict']
    const call = checks.map(check => `${check} --config ${config}`)
    const { description = '' } = await gather({ agent: true, call, with: call.slice(0, 1) }, probes)
    expect(readAnswer(description)?.reports).toHaveLength(4)
    expect(readDescription(splitAnswers(description).describe ?? '')).toMatchObject({
      value: { file: config },
    })
    expect(models.length).toBeGreaterThanOrEqual(5)
    expect(new Set(models).size).toBe(1)
    expect(folders.filter(each => each === '/proc')).toHaveLength(1)
  })

  test('sees a new include and a new process in a second look', async () => {
    using folder = makeDirectory()
    const config = folder.write('keepalived.conf', 'include *.part\n')
    ageFiles()
    let elapsed = 0
    const deadline = makeManualDeadline(() => elapsed, 30)
    const listDirectory = vi.fn(async () => success([]))
    const probes = shareSources({ ...realProbes, listDirectory }, deadline)
    const countInstances = async () => {
      const files = await probes.configFiles(config, 'd1', deadline, '2.2.7')
      return files.ok && readConfigOf(files.value).model.instances.length
    }
    await listProcesses(probes)
    expect(await countInstances()).toBe(0)
    folder.write('web.part', instance(150))
    expect(await countInstances()).toBe(1)
    elapsed = 1_000
    await listProcesses(probes)
    expect(listDirectory).toHaveBeenCalledTimes(2)
  })

  test('reads the firewall once for all checks, but the addresses each time', async () => {
    const command = vi.fn(async () => missing)
    const deadline = makeManualDeadline(undefined, 30)
    const probes = shareSources({ ...realProbes, command }, deadline)
    const withSudo = 'sudo -n /usr/bin/timeout -k 0.1 60'
    const once = [
      'nft -j list chains',
      `${withSudo} /usr/sbin/nft -j list table inet filter`,
      `${withSudo} /usr/sbin/ip6tables-save`,
    ]
    const always = ['ip -j -d address show', `${withSudo} /usr/sbin/arping -c 1 192.0.2.10`]
    for (const [program = '', ...argv] of [...once, ...always, ...once, ...always].map(line =>
      line.split(' '),
    ))
      await probes.command(program, argv, deadline)
    expect(command).toHaveBeenCalledTimes(once.length + 2 * always.length)
  })

  test.each([
    ['lvs_status', 'check_keepalived_config', ['describe', 'services', 'outputs']],
    ['lvs_services, or another NRPE', 'check_lvs_realserver --local-service 192.0.2.10:80', ['outputs']],
  ])('finds the additions for %s in the files of NRPE', async (_, call, expected) => {
    const commands = `command[lvs_status]=check_lvs_cluster --agent --call check_keepalived_config
command[lvs_describe]=check_lvs_cluster --agent --describe
command[lvs_services]=check_lvs_cluster --agent --call 'check_lvs_realserver --local-service 192.0.2.10:80'`
    const { description = '' } = await gather(
      { agent: true, call: [call] },
      {
        ...probesThatAnswer(missing),
        environment: name => (name === 'NRPE_PROGRAMVERSION' ? success('4.1.0') : missing),
        readFile: async path => (path === '/etc/nagios/nrpe.cfg' ? success(Buffer.from(commands)) : missing),
      },
    )
    expect(Object.entries(splitAnswers(description)).flatMap(([key, line]) => (line ? key : []))).toEqual(
      expected,
    )
  })

  test('omits an addition that NRPE would cut', () => {
    const more = { describe: JSON.stringify({ model: randomBytes(33_000).toString('hex') }), services: '{}' }
    expect(splitAnswers(addAnswers('{"began":0}\n', more, true))).toEqual({ services: '{}' })
    expect(splitAnswers(addAnswers('{"began":0}\n', more, false))).toEqual(more)
  })
})

/** A monitoring host that keeps its cache from run to run. */
class Monitor {
  readonly #cache = new Map<string, string>()
  isOlder = false
  /** The directors hold back their results until this ends. */
  slow?: Promise<void>
  /** The calls of the last run, and its connections. */
  asked: string[] = []
  directors: readonly Director[]

  constructor(directors: readonly Director[]) {
    this.directors = directors
  }

  async run(options: Partial<ClusterOptions> = { site: siteFile }): Promise<Snapshot> {
    const probes = probesOf(this.directors, 'services: { "192.0.2.10:25": { check: tcp } }')
    const command: Probes['command'] = async (program, argv, deadline) => {
      const run = await probes.command(program, argv, deadline)
      if (!run.ok) return run
      const [address = '', name = ''] = ['-H', '-c'].map(option => argv[argv.indexOf(option) + 1])
      this.asked.push(`${address} ${name}`)
      if (name === 'lvs_status') await this.slow
      if (name !== 'lvs_status' || this.isOlder || !/\.[12]$/.test(address)) return run
      const ask = async (other: string) => {
        const answer = await probes.command(program, ['-H', address, '-c', other], deadline)
        return answer.ok ? answer.value.stdout : ''
      }
      const more = { describe: await ask('lvs_describe'), services: await ask('lvs_services') }
      return success({ ...run.value, stdout: addAnswers(run.value.stdout, more, true) })
    }
    this.asked = []
    return gather(options, {
      ...probes,
      command,
      tcp: (request, deadline) => {
        this.asked.push(`${request.target.host}:${request.target.port}`)
        return probes.tcp(request, deadline)
      },
      store: makeStateDirectory(this.#cache),
    })
  }

  listCalls(address = ''): string[] {
    return this.asked.filter(each => each.includes(`${address} lvs_`)).toSorted()
  }
}

describe('the monitoring host', () => {
  const once = ['192.0.2.1 lvs_status', '192.0.2.2 lvs_status']

  test('asks each host once, and notes the time of each part', async () => {
    const monitor = new Monitor(pair(balancing()))
    await monitor.run()
    expect(monitor.listCalls('192.0.2.1')).toEqual(['192.0.2.1 lvs_describe', '192.0.2.1 lvs_status'])
    const { sources = [], reports, views, direct = [] } = await monitor.run()
    expect(monitor.listCalls()).toEqual([...once, '192.0.2.21 lvs_status', '192.0.2.22 lvs_status'])
    expect(sources.map(({ isCurrent }) => isCurrent)).toEqual([true, true])
    expect(direct).toHaveLength(2)
    expect([...reports, ...views, ...direct].filter(({ time }) => time === undefined)).toEqual([])
  })

  test('repeats no call and no request if a description changes the plan', async () => {
    const monitor = new Monitor(pair(balancing()))
    await monitor.run()
    monitor.directors = pair(balancing({ servers: 3 }))
    await monitor.run()
    expect(monitor.listCalls()).toEqual([...once, ...[21, 22, 23].map(at => `192.0.2.${at} lvs_status`)])
    expect(monitor.asked.filter(each => each === '192.0.2.10:25')).toHaveLength(1)
  })

  test('does not let slow results hold up a changed description', async () => {
    const monitor = new Monitor(pair(balancing()))
    await monitor.run()
    const slow = Promise.withResolvers<void>()
    Object.assign(monitor, { slow: slow.promise, directors: pair(balancing({ servers: 3 })) })
    vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout'], shouldAdvanceTime: true })
    const running = monitor.run()
    await vi.waitUntil(() => monitor.listCalls('192.0.2.2').length > 0, { timeout: 20_000, interval: 5 })
    vi.advanceTimersByTime(5_000)
    await vi.waitUntil(() => monitor.listCalls('192.0.2.23').length > 0, { timeout: 20_000, interval: 5 })
    slow.resolve()
    expect((await running).layout.realServers).toHaveLength(3)
    expect(monitor.listCalls('192.0.2.1')).toEqual(['192.0.2.1 lvs_describe', '192.0.2.1 lvs_status'])
  })

  test('asks an older agent for each part, until it is upgraded', async () => {
    const monitor = new Monitor(pair(instance))
    const apart = ['lvs_describe', 'lvs_services', 'lvs_status'].map(name => `192.0.2.1 ${name}`)
    await monitor.run()
    monitor.isOlder = true
    for (const _ of [1, 2]) {
      expect((await monitor.run()).sources?.[0]?.isCurrent).toBe(true)
      expect(monitor.listCalls('192.0.2.1')).toEqual(apart)
    }
    monitor.isOlder = false
    await monitor.run()
    await monitor.run()
    expect(monitor.listCalls()).toEqual(once)
  })

  test('asks the unicast peers of the last description, and forgets one that is gone', async () => {
    const [first, second] = [2, 1].map(peer => ({
      config: instance(peer * 50, `unicast_peer {\n192.0.2.${peer}\n}`),
    }))
    const monitor = new Monitor([first ?? expect.fail(), second ?? expect.fail()])
    const countDirectors = async () => (await monitor.run({ config: ['192.0.2.1'] })).layout.directors.length
    expect([await countDirectors(), await countDirectors()]).toEqual([2, 2])
    expect(monitor.listCalls()).toEqual(once)
    monitor.directors = pair(instance)
    expect(await countDirectors()).toBe(1)
  })
})
