import { describe, expect, test } from 'vitest'
import {
  compareFailovers,
  compareWeights,
} from '../../lib/checks/keepalived-config/pair/gather/failover-flaws.ts'
import { simulateSingleFailures } from '../../lib/checks/keepalived-config/pair/gather/simulate-failures.ts'
import { check } from '../../lib/cluster/checks/lvs-failover.ts'
import { describeReason } from '../../lib/cluster/commands/status/output/data.ts'
import { makeCluster } from '../../lib/cluster/model/cluster.ts'
import { predictFailure } from '../../lib/cluster/predict/failures.ts'
import type { Snapshot } from '../../lib/cluster/wire/snapshot.ts'
import { readConfig } from '../../lib/host/keepalived-conf/read.ts'
import { success } from '../../lib/host/probes/outcome.ts'
import type { PingRequest } from '../../lib/host/requests/ping/ping.ts'
import { formatPhrase } from '../../lib/plugin/result/phrase.ts'
import { readCall } from '../../lib/plugin/run/call.ts'
import { examine } from '../../lib/plugin/run/run.ts'
import { sourcesOf } from '../support/config-sources.ts'
import { modelOf } from './description/support.ts'
import { explainAll } from './diagnose.ts'
import { failures, ping } from './generated/network.ts'
import {
  type Director,
  instance,
  pair,
  probesOf,
  siteFile,
  stopped,
  tracking,
  vip,
} from './lvs-failover/cluster.ts'
import { reportOf } from './support.ts'

const tracker = { kind: 'script', name: 'chk_haproxy' } as const
type Config = (priority: number) => string

/** One run of check_lvs_failover. A silent director is down. */
async function run(directors: readonly Director[]) {
  const call = readCall(check, ['--site', siteFile, '-t', '600'])
  if ('exitCode' in call) throw new Error(call.stdout)
  const isUp = (target: string) => target !== '192.0.2.2' || !directors[1]?.isSilent
  const probes = probesOf(directors, `services: { "${vip}:80": { check: tcp } }`)
  const stdout = 'connect to address 192.0.2.2 port 5666: No route to host'
  const noRoute = success({ exitCode: 2, signal: undefined, stdout, stderr: '', cut: false })
  const command: typeof probes.command = async (...given) =>
    given[1].every(isUp) ? probes.command(...given) : noRoute
  const tcp: typeof probes.tcp = async (...given) =>
    isUp(given[0].target.host) ? probes.tcp(...given) : failures.unreachable
  return examine(call, new AbortController().signal, {
    probes: { ...probes, command, tcp, ping: async ({ target }: PingRequest) => ping(target, isUp(target)) },
    colour: false,
  })
}

/** The service is dead on lvs1, and its script fails there. */
async function askStatus(config: Config, standby: Partial<Director>) {
  const { snapshot } = (await run(pair(config, { failing: [tracker.name] }, standby))).facts as {
    snapshot: Snapshot
  }
  const affected = { about: { vips: [vip], services: [`TCP ${vip}:80`] }, clients: 'all fail' } as const
  const dead = [
    reportOf({ host: vip, check: 'check_vip_service', port: 80 }, 'refused', 'refused', affected),
    reportOf({ host: 'lvs1', check: 'check_lvs_realserver' }, 'service-down', 'nothing listens', {
      ...affected,
      values: { role: 'holder' },
    }),
  ]
  const reports = [...snapshot.reports.filter(({ host }) => host !== vip), ...dead]
  const { lines, steps, details } =
    explainAll({ ...snapshot, reports }).find(each => each.details.stay) ?? expect.fail()
  const json = details.stay?.reason && describeReason(details.stay.reason)
  return {
    sentence: lines.join('. '),
    fix: steps.find(({ label }) => label === 'for the next failover')?.text,
    json,
  }
}

/** All is well on lvs1. */
async function askPredictions(config: Config, standby: Partial<Director>) {
  const { facts, finding } = await run(pair(config, {}, standby))
  const { concerns } = predictFailure(makeCluster((facts as { snapshot: Snapshot }).snapshot), [
    { host: 'lvs1', tracker },
  ])
  return { whatIf: concerns[0] ?? expect.fail(), failover: JSON.stringify(finding) }
}

function askPeer(config: Config): string[] {
  const names: Record<string, string> = { host: 'lvs1', peer: 'lvs2' }
  const models = { own: modelOf(config(150)), peer: modelOf(config(100)) }
  const trials = simulateSingleFailures(models) ?? []
  const found = [...compareWeights(trials, models), ...compareFailovers(trials, models)]
  const texts = found.flatMap(({ text, fixes }) => [text, ...fixes])
  return texts.map(each => formatPhrase(each, ({ of, text }) => names[of] ?? text))
}

const grouped = (lines: string) => (priority: number) =>
  `${tracking(-60)(priority)}${instance(priority, '', { name: 'API', id: 52, address: '192.0.2.11' })}vrrp_sync_group G {\ngroup {\nWEB\nAPI\n}\n${lines}\n}\n`
const owning = (priority: number) => tracking(-200)(priority === 150 ? 255 : priority)
const trackers = [expect.objectContaining(tracker)]
const contest = { standby: 'lvs2', trackers, instance: 'WEB', master: 90, backup: 100, neededWeight: 0 }
const ignored = { kind: 'ignored', trackers }

describe('status, what-if, check_lvs_failover and --peer give the same reason and the same advice', () => {
  // The last two columns are public: `values.reason` of a concern, and `stay.reason` in the JSON of status.
  test.for<readonly [string, Config, string, object]>([
    [
      'a small weight',
      tracking(-20),
      'weight',
      { ...contest, kind: 'weight', master: 130, neededWeight: -60 },
    ],
    [
      'a small positive weight',
      tracking(20),
      'weight',
      { ...contest, kind: 'weight', master: 150, backup: 120, neededWeight: 60 },
    ],
    ['nopreempt', tracking(-60, 'nopreempt'), 'nopreempt', { ...contest, kind: 'nopreempt' }],
    [
      'preempt_delay',
      tracking(-60, 'preempt_delay 300'),
      '',
      { kind: 'preempt-delay', standby: 'lvs2', seconds: 300 },
    ],
    [
      'a member of a sync group that does not track',
      grouped('sync_group_tracking_weight'),
      'weight',
      { ...contest, kind: 'group-member', instance: 'API', master: 150 },
    ],
    ['a weight in a sync group', grouped(''), 'tracker ignored', ignored],
    ['a weight with priority 255', owning, 'tracker ignored', ignored],
  ])('%s', async ([, config, id, json]) => {
    const status = await askStatus(config, {})
    const { whatIf, failover } = await askPredictions(config, {})
    const [because, fix] = [whatIf.because ?? expect.fail(), whatIf.actions[0]?.text ?? expect.fail()]

    expect(status).toEqual({ sentence: expect.stringContaining(`because ${because}`), fix, json })
    expect(whatIf.values?.reason ?? '').toBe(id)
    expect(failover).toContain(because)
    expect(failover).toContain(fix)
    if (json === ignored) {
      // One file shows this mistake, so --peer does not repeat it.
      const { diagnostics } = readConfig(sourcesOf(config(150)), { configId: 'd1', version: '2.2.7' })
      expect(diagnostics.flatMap(({ hint = [] }) => hint.map(({ text }) => text))).toContain(fix)
    } else expect(askPeer(config)).toEqual(expect.arrayContaining([expect.stringContaining(because), fix]))
  })
})

describe('status and the predictions name the same fault of a standby, which no file shows', () => {
  const unable = (role: string) => ({ kind: 'standby-unable', standby: 'lvs2', role })
  test.for<readonly [string, Partial<Director>, object]>([
    ['FAULT', { role: 'FAULT' }, unable('FAULT')],
    ['stopped', stopped, unable('stopped')],
    ['host down', { isSilent: true }, unable('down')],
    ['weight', { failing: [tracker.name] }, { kind: 'standby-fails-too', standby: 'lvs2', trackers }],
  ])('%s', async ([id, standby, json]) => {
    const status = await askStatus(tracking(-60), standby)
    const { whatIf } = await askPredictions(tracking(-60), standby)
    const [{ kind, text } = expect.fail()] = whatIf.actions

    // Otherwise the advice is to run status.
    const fix = kind === 'fix' ? text : undefined
    expect(status).toEqual({ sentence: expect.stringContaining(`because ${whatIf.because}`), fix, json })
    expect(whatIf.values?.reason).toBe(id)
  })
})
