/** Plays an hour in real time, to show that the simulated replay is faithful. REPLAY_MINUTES=10 only plays its beginning. */
import { chmodSync, cpSync } from 'node:fs'
import { setPriority } from 'node:os'
import { setTimeout } from 'node:timers/promises'
import { expect, test } from 'vitest'
import { need } from '../../../support/need.ts'
import { sshNeeds } from '../../../support/sshd.ts'
import { makeDirectory } from '../../../support/temporary.ts'
import { builtChecks } from '../../monitoring-systems/nagios.ts'
import { crawl, faults, generate, inject, minute, type Request, sortRequests } from '../generate.ts'
import { type Mail, Replay } from '../replay.ts'
import { type Cluster, startCluster } from './cluster.ts'

const end: number = Number(process.env.REPLAY_MINUTES ?? 60) * minute

const failing = [4 * minute, 19 * minute] as const
const silent = [11 * minute, 15 * minute] as const
const crawling = [28 * minute, 36 * minute] as const
const slow = [41 * minute, 49 * minute] as const

/** Each of these times causes one mail. */
const changes: readonly number[] = [...failing, ...slow].filter(time => time < end)

/** Nagios chooses the second of its checks, and its retries shift all later ones. */
const maxDifferenceMs: number = 2 * minute

function makeRequests(): Request[] {
  const visits: Request[] = generate({ seed: 1, hours: 1, visitsPerHour: 300, pollers: 2 })
  const healthy: Request[] = sortRequests([...visits, ...crawl(1, ...crawling)])
  const all: Request[] = inject(
    inject(healthy, faults['half fail'], ...failing),
    faults['all are slow'],
    ...slow,
  )
  return all.filter(({ time }) => time < end && (time < silent[0] || time >= silent[1]))
}

function print(title: string, lines: readonly Pick<Mail, 'time' | 'text'>[]): void {
  for (const { time, text } of lines)
    process.stdout.write(`${title.padEnd(16)} ${(time / minute).toFixed(1).padStart(4)} min  ${text}\n`)
}

async function followMails(cluster: Cluster, epoch: number): Promise<Mail[]> {
  const mails: Mail[] = []
  while (Date.now() < epoch + end) {
    await setTimeout(2_000)
    const added: Mail[] = cluster.readMails(epoch).slice(mails.length)
    print(`${cluster.proxy} real`, added)
    mails.push(...added)
  }
  return mails
}

/** The first few requests may only prove a WARNING. That depends on the seconds at which Nagios checks. */
function dropEarlyWarnings(mails: readonly Mail[]): Mail[] {
  return mails.filter(({ state, time }, at) => {
    const next: Mail | undefined = mails[at + 1]
    return !(state === 'WARNING' && next?.state === 'CRITICAL' && next.time - time <= maxDifferenceMs)
  })
}

function compareMails(proxy: string, real: readonly Mail[], replayed: readonly Mail[]): void {
  for (let at = 0; at < Math.max(real.length, replayed.length); at++) {
    print(`${proxy} real`, real.slice(at, at + 1))
    print(`${proxy} replayed`, replayed.slice(at, at + 1))
  }
  const listStates = (mails: readonly Mail[]) => mails.map(({ state }) => state)
  expect.soft(listStates(real), `${proxy}: the states`).toEqual(listStates(replayed))
  const distant = real.filter(
    ({ time }, at) => Math.abs(time - (replayed[at]?.time ?? time)) > maxDifferenceMs,
  )
  expect.soft(distant, `${proxy}: mails at a different time than in the replay`).toEqual([])
  const seen = real.map(({ time, text }) => ({
    after: changes.findLast(each => each < time),
    mail: text.replace(/ \w+:.*/, ''),
  }))
  const expected = changes.map((after, at) => ({ after, mail: `${at % 2 ? 'RECOVERY' : 'PROBLEM'} Clients` }))
  expect.soft(seen, `${proxy}: one mail for each fault and each repair`).toEqual(expected)
}

need(
  ...sshNeeds,
  'keepalived',
  'nginx',
  'haproxy',
  'nagios4',
  'arping',
  'ping',
  'pgrep',
)('thin traffic through the real nginx, HAProxy and Nagios', () => {
  test('each fault sends one PROBLEM and one RECOVERY, as in the replay', {
    timeout: end + 15 * minute,
  }, async () => {
    // All programs inherit this priority, so the load of this machine delays them less.
    setPriority(-10)
    await using stack = new AsyncDisposableStack()
    // A build during the hour must not change the checks.
    const checks: string = stack.use(makeDirectory()).path
    cpSync(builtChecks, checks, { recursive: true, verbatimSymlinks: true })
    chmodSync(checks, 0o755)
    const requests: Request[] = makeRequests()
    const sides: { cluster: Cluster; replayed: Mail[] }[] = []
    for (const source of ['nginx', 'haproxy'] as const) {
      // The replay replaces setTimeout for moments, so nothing else may run meanwhile.
      const replayed: Mail[] = await new Replay(requests, { source }).playUntil(end)
      print(`${source} replayed`, replayed)
      sides.push({ cluster: await startCluster(source, checks, stack), replayed })
    }
    const epoch: number = Date.now() + 2_000
    print('both', [
      { time: 0, text: `${requests.length} requests begin at ${new Date(epoch).toISOString()}` },
    ])
    await Promise.all(
      sides.map(async ({ cluster, replayed }) => {
        const [player, real] = await Promise.all([cluster.play(requests, epoch), followMails(cluster, epoch)])
        expect.soft(player, `${cluster.proxy}: the player`).toMatchObject({ exitCode: 0, stdout: '' })
        print(`${cluster.proxy} log`, cluster.readAlerts(epoch))
        compareMails(cluster.proxy, dropEarlyWarnings(real), replayed)
      }),
    )
  })
})
