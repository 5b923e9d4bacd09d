import { chmodSync, cpSync, readdirSync, readFileSync, utimesSync } from 'node:fs'
import { basename, join } from 'node:path'
import { afterEach, describe, expect, test, vi } from 'vitest'
import { loadTraffic } from '../../../lib/balancers/traffic/saved-traffic.ts'
import { sumBuckets } from '../../../lib/balancers/traffic/traffic.ts'
import { parts } from '../../../lib/checks/registry.ts'
import { version } from '../../../lib/checks/version.ts'
import { check } from '../../../lib/cluster/checks/lvs-cluster.ts'
import { checkGenerated } from '../../../lib/cluster/collect/generated.ts'
import { findOutputs, findShared } from '../../../lib/cluster/collect/shared.ts'
import { loadUsedPools } from '../../../lib/cluster/collect/used-pools.ts'
import { renderUnit } from '../../../lib/cluster/commands/door/unit.ts'
import { runObjects } from '../../../lib/cluster/commands/objects/objects.ts'
import { sshCommandOptions } from '../../../lib/cluster/commands/ssh/options.ts'
import { runStatus } from '../../../lib/cluster/commands/status/command.ts'
import { runWhatIf } from '../../../lib/cluster/commands/what-if/command.ts'
import type { ClusterOptions } from '../../../lib/cluster/load/options/options.ts'
import { makeCluster } from '../../../lib/cluster/model/cluster.ts'
import { listEarlierOccurrences } from '../../../lib/cluster/model/occurrences/outages.ts'
import { runCheck } from '../../../lib/cluster/registry.ts'
import { loadAlarmState } from '../../../lib/cluster/save/alarm-state.ts'
import { addSavedCertificates } from '../../../lib/cluster/save/certificates.ts'
import { recordSnapshot } from '../../../lib/cluster/save/history.ts'
import { addOwnPast } from '../../../lib/cluster/save/settings.ts'
import { readMemory } from '../../../lib/cluster/wire/alarm-state.ts'
import { findOutput } from '../../../lib/cluster/wire/outputs.ts'
import { Unpacker } from '../../../lib/cluster/wire/settings/pack.ts'
import type { Snapshot } from '../../../lib/cluster/wire/snapshot.ts'
import { answerSchema } from '../../../lib/cluster/wire/websites.ts'
import { findRises } from '../../../lib/host/network/probe/counter-history.ts'
import { failure, success } from '../../../lib/host/probes/outcome.ts'
import type { Probes } from '../../../lib/host/probes/probes.ts'
import { realProbes } from '../../../lib/host/probes/real-probes.ts'
import { findOwnId } from '../../../lib/host/state/state-directory.ts'
import { parseOptions } from '../../../lib/plugin/options/parse.ts'
import { readCall } from '../../../lib/plugin/run/call.ts'
import { splitWords } from '../../../lib/plugin/text/shell-word.ts'
import { playRun } from '../../cluster/next-run.ts'
import { Monitor } from '../../cluster/pager/monitor.ts'
import { openSnapshot } from '../../lab/runner/snapshot-files.ts'
import { makeManualDeadline } from '../../support/deadline.ts'
import { checks } from '../../support/plan.ts'
import { probesThatAnswer } from '../../support/probes.ts'
import { askKey } from '../../support/restricted-key.ts'
import { makeDirectory } from '../../support/temporary.ts'
import { listReleasesSince, readFiles } from '../fixtures.ts'
import { listNames } from '../object-names.ts'
import {
  changedSetting,
  type KeptService,
  locateStored,
  releasesWith,
  type Stage,
  siteFile,
  stages,
} from './scene.ts'

const signal = new AbortController().signal
const read = (release: string, path: string) => readFileSync(locateStored(release, path), 'utf8')

/** 0.10.0 saved no looks, but the next release has played the same stages. */
function snapshotOf(release: string, stage: Stage): Snapshot {
  return openSnapshot(read(release === '0.10.0' ? '0.11.0' : release, `looks/${stage}.json`))
}

/** An upgraded host: it has the site file and a copy of the store of a release, and reaches no other host. */
function upgrade(release: string, store = 'store') {
  const folder = makeDirectory()
  const own = join(folder.path, `user-${findOwnId()}`)
  const source = locateStored(release, store)
  // The user of this test takes the place of nagios, or of the agent.
  const user = readdirSync(source).find(name => /^user-[1-9]/.test(name))
  const filter = (path: string) => !basename(path).startsWith('user-')
  cpSync(source, store === 'store' ? folder.path : own, { recursive: true, filter })
  if (user !== undefined) cpSync(join(source, user), own, { recursive: true })
  // The modes of a checkout depend on its umask, and the store ignores what others may change.
  for (const name of readdirSync(folder.path, { recursive: true }))
    chmodSync(join(folder.path, `${name}`), 0o700)
  vi.stubEnv('LVS_CHECKS_CACHE', folder.path)
  const missing = failure('missing', 'it does not exist')
  const files = new Map([[siteFile, read(release, 'shop.yaml')]])
  const probes: Probes = {
    ...probesThatAnswer(missing),
    readFile: async path => (files.has(path) ? success(Buffer.from(files.get(path) ?? '')) : missing),
    store: realProbes.store,
  }
  const program = { checks: parts, probes, colour: false, siteDirectory: '/etc/lvs-checks' }
  return { ...folder, own, files, probes, status: (...words: string[]) => runStatus(words, signal, program) }
}

function readOptions(...words: readonly string[]): ClusterOptions {
  const call = readCall(check, ['--site', siteFile, ...words])
  return 'exitCode' in call ? expect.fail(call.stdout) : (call.values as unknown as ClusterOptions)
}

afterEach(() => void vi.unstubAllEnvs().useRealTimers())

test('each release has all that it could store', () => {
  for (const path of ['pager.json', 'store', 'nagios', 'icinga2', 'director/authorized_keys'])
    expect(releasesWith(path), path).toEqual(listReleasesSince('0.10.0'))
  for (const path of ['looks', 'director/store'])
    expect(releasesWith(path), path).toEqual(listReleasesSince('0.11.0'))
  for (const path of ['director/door', 'director/door.service'])
    expect(releasesWith(path), path).toEqual(listReleasesSince('0.12.0'))
})

describe.each(releasesWith('pager.json'))('the memory of the pager of %s', release => {
  const kept: Record<Stage, KeptService[]> = JSON.parse(read(release, 'pager.json'))
  /** The mails of today's check in the next stages, if the upgrade comes during the first one. */
  const play = async (first: Stage, ...next: Stage[]) => {
    using host = upgrade(release)
    const monitor = new Monitor('clients')
    for (const [at, service] of monitor.services.entries()) {
      Object.assign(service, kept[first][at])
      // Monitor has no store, so it gets the memory as a line of the output.
      const options = readOptions(
        '--about',
        'clients',
        '--memory',
        'shop',
        '--previous',
        `HARD,0,OK,OK,OK,${service.output}`,
      )
      service.output = (await loadAlarmState(options, host.probes)) ?? service.output
    }
    expect(readMemory(monitor.services[0]?.output ?? '')).toMatchObject({ state: 'CRITICAL' })
    const mails: string[][] = []
    for (const stage of next)
      mails.push(monitor.settle(await playRun(snapshotOf(release, stage), host.probes, readOptions())))
    return mails
  }

  test('prevents a second mail, and lets a new outage send one', async () =>
    expect(await play('one-outage', 'one-outage', 'two-outages')).toEqual([
      [],
      [expect.stringMatching(/^PROBLEM 2 CRITICAL: .*192\.0\.2\.10:8080/)],
    ]))

  test('lets an outage send a mail that begins during the upgrade', async () =>
    expect(await play('one-outage', 'two-outages')).toEqual([[expect.stringMatching(/^PROBLEM 2 .*:8080/)]]))

  test('keeps two outages quiet until they end', async () =>
    expect(await play('two-outages', 'two-outages', 'repaired')).toEqual([
      [],
      [expect.stringMatching(/^RECOVERY 1/), expect.stringMatching(/^RECOVERY 2/)],
    ]))
})

describe.each(releasesWith('store'))('a monitoring host of %s', release => {
  test.each(['nagios', 'icinga2'] as const)(
    'generates its files for %s and ssh again from the stored descriptions, and every name stays',
    async format => {
      using host = upgrade(release)
      const program = { checks: [...checks.values()], runCheck, probes: host.probes, colour: false }
      const { stdout } = await runObjects([format, '--offline', '--site', siteFile], signal, program)
      const old = listNames(format, readFiles(locateStored(release, format)))
      expect(old).toContainEqual(expect.stringMatching(/lvs2!Agent$/))
      expect(listNames(format, [{ path: '', text: stdout }])).toEqual(
        expect.arrayContaining(old.filter(name => !name.startsWith('file '))),
      )
    },
  )

  test('knows the command that has generated its files', async () => {
    using host = upgrade(release)
    const generated = /--generated (\S+)/.exec(read(release, 'nagios/lvs-shop.cfg'))?.[1] ?? ''
    const options = readOptions('--generated', generated)
    const snapshot = snapshotOf(release, 'healthy')
    expect(await checkGenerated(snapshot, options, host.probes)).toEqual([])
    const grown = {
      ...snapshot,
      layout: { ...snapshot.layout, vips: [...snapshot.layout.vips, '192.0.2.11'] },
    }
    expect(JSON.stringify(await checkGenerated(grown, options, host.probes))).toContain(
      `lvs-checks objects nagios --site ${siteFile} -o /etc/lvs-checks/nagios`,
    )
  })

  test("has a key whose forced command allows today's agent to run each generated call", async () => {
    const forced = /command="(.*?)" /.exec(read(release, 'director/authorized_keys'))?.[1] ?? ''
    const [, verb, ...words] = splitWords(forced)
    const parsed = parseOptions(sshCommandOptions, words)
    if (verb !== 'ssh-command' || !parsed.ok) expect.fail(forced)
    const calls = [...read(release, 'nagios/lvs-shop.cfg').matchAll(/ --call (?:'(.*?)'|(\S+))/g)]
    expect(calls.length).toBeGreaterThan(5)
    for (const [, quoted, bare = ''] of calls) await askKey(quoted ?? bare, ...parsed.values.allow)
  })
})

describe.each(releasesWith('looks'))('%s', release => {
  test.each(Object.entries(stages))(
    'its saved snapshot of the stage %s gives the same answer',
    async (stage, ports) => {
      const program = { checks: parts, probes: realProbes, colour: false, siteDirectory: '' }
      const words = ['--from', locateStored(release, `looks/${stage}.json`)]
      const { stdout, exitCode } = await runStatus(words, signal, program)
      expect(exitCode, stdout).toBe(ports.length === 0 ? 0 : 2)
      for (const port of ports) expect(stdout).toMatch(new RegExp(`^shop is CRITICAL: .*:${port}\\b`))
      expect((await runWhatIf([...words, '--stop', 'lvs1'], signal, program)).stdout).toContain('lvs2')
    },
  )

  test('its history is listed, --at opens it, and a new snapshot continues it', async () => {
    using host = upgrade(release)
    const time = snapshotOf(release, 'repaired').ended + 60_000
    vi.setSystemTime(time)
    const list = async () => JSON.parse((await host.status('--history', '--output', 'json')).stdout).histories
    const [{ cluster, incidents }] = await list()
    expect([cluster, incidents[0], incidents.at(-1)]).toMatchObject([
      'shop',
      { state: 'CRITICAL', rule: 'service-down' },
      { outcome: 'ended' },
    ])
    const { stdout, exitCode } = await host.status('--at', incidents[0].start)
    expect([exitCode, stdout]).toEqual([2, expect.stringContaining('port 80 of 192.0.2.10')])

    const again = { ...snapshotOf(release, 'one-outage'), began: time - 1_000, ended: time }
    await recordSnapshot({ snapshot: again }, readOptions(), host.probes)
    expect(await list()).toMatchObject([{ incidents: { length: incidents.length + 1 } }])
  })

  test('its stored certificates are still known', async () => {
    using host = upgrade(release)
    const { lastCertificates } = await addSavedCertificates(
      snapshotOf(release, 'healthy'),
      readOptions(),
      host.probes,
    )
    expect(lastCertificates?.map(({ host, chain }) => [host, chain?.subject])).toEqual(
      [undefined, 'lvs1', 'lvs2'].map(name => [name, 'www.example.com']),
    )
  })

  test('its shared snapshot and results open, but only the same version takes them instead of asking', async () => {
    using host = upgrade(release)
    const readShared = (name = '') => readFileSync(join(host.own, name), 'utf8').split('\n')
    const [, , look = ''] = readShared(readdirSync(host.own).find(name => /^(?:look|snapshot)-/.test(name)))
    expect(openSnapshot(look.replace(/^\d+ /, '')).layout.name).toBe('shop')

    const options = readOptions('--shared', '70')
    const place = findOutputs(options, '192.0.2.2')
    const [question = '', stamp = '', outputs = ''] = readShared(place.name)
    expect(findOutput(outputs, ['check_keepalived_config'])?.[2]).toMatch(/^KEEPALIVED CONFIG OK/)
    // One second after the release has stored them.
    const [boot = '', uptime, time] = stamp.split(' ')
    host.files
      .set('/proc/sys/kernel/random/boot_id', boot)
      .set('/proc/uptime', `${Number(uptime) / 1000 + 1}`)
    const deadline = { ...makeManualDeadline(), today: () => Number(time) + 1_000 }
    const find = async (asked: string) =>
      (await findShared({ ...place, question: asked }, options.shared, host.probes, deadline))?.text
    expect(await find(question)).toBe(outputs)
    expect(await find(place.question)).toBe(release === version ? outputs : undefined)
  })

  test('its agent has stored counters that show a later rise', async () => {
    using host = upgrade(release, 'director/store')
    const file = readdirSync(host.own).find(name => name.startsWith('counters-')) ?? ''
    const [[name, value]] = JSON.parse(readFileSync(join(host.own, file), 'utf8'))
    const now = Date.now()
    utimesSync(join(host.own, file), new Date(now - 60_000), new Date(now - 60_000))
    host.files.set('/proc/uptime', '1000.00 1000.00\n')
    const namespace = success({ inode: Number(file.slice('counters-'.length)) })
    const probes = { ...host.probes, describeFile: async () => namespace } as unknown as Probes
    const deadline = { ...makeManualDeadline(), today: () => now }
    const rises = await findRises(async () => new Map([[name, value + 5]]), probes, deadline)
    expect(rises.get(name)?.by).toBe(5)
  })
})

describe.each(releasesWith('director/door'))('the past that %s has stored', release => {
  const repaired = snapshotOf(release, 'repaired')
  const time = repaired.ended + 1_000
  const deadline = { ...makeManualDeadline(), today: () => time }
  const next: Snapshot = {
    ...repaired,
    began: time,
    ended: time,
    past: undefined,
    occurrences: undefined,
  }
  const findFile = (folder: string, start: string) =>
    readdirSync(folder).find(name => name.startsWith(start)) ?? expect.fail(`${start} is missing`)
  const listChanges = ({ past }: Snapshot) => new Unpacker().readChanges(past?.hosts[0]?.journal ?? '')

  test('the next snapshot keeps the changes of settings, and adds none', async () => {
    using host = upgrade(release)
    const changes = listChanges(await playRun(next, host.probes, readOptions()))
    expect(JSON.stringify(changes)).toContain(changedSetting)
    expect(changes).toEqual(listChanges(repaired))
  })

  test('the next snapshot knows the spells, the outages and the used pools', async () => {
    using host = upgrade(release)
    const { probes } = host
    // The second run finds them in the file of the first one.
    for (const run of ['first', 'second']) {
      const snapshot: Snapshot = await playRun(next, probes, readOptions())
      expect(makeCluster(snapshot).occurrences, run).toContainEqual(
        expect.objectContaining({ kind: 'fault', after: expect.any(Number) }),
      )
      expect(listEarlierOccurrences(snapshot, 'outage'), run).toHaveLength(2)
      expect(Number(snapshot.occurrences?.run?.ended) < time).toBe(run === 'first')
    }
    expect(await loadUsedPools(next, readOptions(), probes)).toEqual(['web'])
  })

  test('its saved snapshot still knows when its troubles began', () => {
    const cluster = makeCluster(snapshotOf(release, 'two-outages'))
    expect(cluster.occurrences.map(({ kind }) => kind)).toEqual(expect.arrayContaining(['fault', 'outage']))
    expect(cluster.settings.findGoodSnapshot(cluster.problems)?.time).toBeLessThan(
      snapshotOf(release, 'one-outage').ended,
    )
  })

  test('the answers of its websites are valid', () => {
    using host = upgrade(release)
    const stored: [string, unknown][] = JSON.parse(
      readFileSync(join(host.own, findFile(host.own, 'websites-')), 'utf8'),
    )
    expect(stored.map(([, answer]) => answerSchema.parse(answer).isProven)).toContain(true)
  })

  test('its agent knows the traffic of HAProxy', async () => {
    using host = upgrade(release, 'director/store')
    const [, name = '', inode] = /^traffic-(.*)-(\d+)$/.exec(findFile(host.own, 'traffic-HAProxy')) ?? []
    const probes = { ...host.probes, describeFile: async () => success({ inode }) } as unknown as Probes
    const { subjects } = await loadTraffic(name, probes, deadline)
    expect(sumBuckets(subjects.get('web')?.buckets ?? []).requests).toBeGreaterThan(0)
  })

  test('its agent knows the settings that it has sent', () => {
    using host = upgrade(release, 'director/store')
    const sent = ['own-settings-sent', 'own-settings-sent-before'].map(name =>
      readFileSync(join(host.own, name), 'utf8'),
    )
    const own = addOwnPast({ ...next, layout: { ...next.layout, name: 'lvs1' } }, sent)
    expect(JSON.stringify(listChanges(own))).toContain(':8080')
  })

  test("the unit of its privileged helper starts today's keeper, and has the directories that this needs", () => {
    const select = (unit: string) => unit.match(/^(?:ExecStart|RuntimeDirectory|ReadWritePaths)=.*/gm)
    expect(select(read(release, 'director/door.service'))).toEqual(
      select(renderUnit('/usr/lib/nagios/plugins/lvs-checks')),
    )
  })
})
