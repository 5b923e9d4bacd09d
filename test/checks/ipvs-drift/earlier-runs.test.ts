/** What check_ipvs_drift expects because an earlier run has seen it. */

import { describe, expect, test } from 'vitest'
import { check } from '../../../lib/checks/ipvs-drift/check.ts'
import { readLoadedModel } from '../../../lib/checks/shared/loaded-config/loaded-model.ts'
import { failure, success } from '../../../lib/host/probes/outcome.ts'
import type { Probes } from '../../../lib/host/probes/probes.ts'
import type { StoredText } from '../../../lib/host/state/state-directory.ts'
import { makeManualDeadline } from '../../support/deadline.ts'
import { makeHost, readOptions } from '../../support/drift.ts'
import { deafProbes, probesThatAnswer } from '../../support/probes.ts'
import { judge } from '../../support/scenario.ts'
import { simulateClock } from '../../support/simulated-clock.ts'
import { problemsOf } from '../../support/verdict.ts'
import { real, titles, virtual } from './situations.ts'

simulateClock()

const { readFileEnd, hasReader, environment } = probesThatAnswer(failure('missing', 'no such file'))
const [mode] = check.modes
const started: number = 1e12
const entry = (port: string, ...hosts: string[]): string =>
  `TCP  C000020A:${port} rr\n${hosts.map(host => `  -> C00002${host}:${port}      Route   1      0          0\n`).join('')}`
const web: string = entry('0050', '0B', '0C')
const secure: string = entry('01BB', '0B')
const block = (port: number, ...hosts: number[]): string =>
  virtual(`192.0.2.10 ${port}`, ...hosts.map(host => real(`192.0.2.${host} ${port}`)))
const loaded: string = block(80, 11, 12)

interface Moment {
  readonly config?: string
  readonly table: string
  /** The seconds after the start of keepalived: now, and at the last change of its file. */
  readonly at?: number
  readonly edited?: number
}

/** A director whose state directory lasts from one run to the next. No log shows its reloads. */
function makeDirector(...argv: string[]) {
  const stored = new Map<string, StoredText>()
  const prepare = ({ config = loaded, table, at = 60, edited = -60 }: Moment) => {
    const now: number = started + at * 1000
    const stat = (pid: number, name: string): string => `${pid} (${name}) S 1 ${'1 '.repeat(17)}0\n`
    const files = {
      '/proc/1/stat': stat(1, 'systemd'),
      '/proc/29/stat': stat(29, 'keepalived'),
      '/proc/29/cmdline': '/usr/sbin/keepalived\0-n\0',
      '/proc/29/status': 'Uid:\t0\t0\t0\t0\n',
      '/run/keepalived.pid': '29\n',
      '/proc/uptime': `${at}.00 0.00\n`,
      '/proc/net/ip_vs': titles + table,
      '/proc/29/net/ip_vs': titles + table,
    }
    const store: Probes['store'] = {
      ...deafProbes.store,
      write: async (name, text) => {
        stored.set(name, { text, time: now })
        return success(`/state/${name}`)
      },
      read: async (name, ...rest) => {
        const found: StoredText | undefined = stored.get(name)
        return found === undefined ? deafProbes.store.read(name, ...rest) : success(found)
      },
    }
    const { probes } = makeHost({ config, files, modified: started + edited * 1000 })
    return [
      { ...probes, readFileEnd, hasReader, environment, store },
      { ...makeManualDeadline(), seconds: 1, today: () => now },
    ] as const
  }
  const words: string[] = ['--no-health-checks', ...argv]
  const run = async (moment: Moment) => {
    const facts = await mode.gather(readOptions(words), ...prepare(moment))
    return problemsOf(await judge(check, { argv: words, facts }))
  }
  const listRules = async (moment: Moment) => (await run(moment)).map(({ rule }) => rule).toSorted()
  return { stored, prepare, run, listRules }
}

describe('an edit that waits for its reload', () => {
  const later = { at: 160, edited: 100 }
  const edits = [
    ['a new virtual server', loaded + block(443, 11)],
    ['another port', block(8080, 11, 12)],
    ['other real servers', block(80, 13, 14)],
    ['another forwarding method', loaded.replace('DR', 'NAT')],
  ]

  describe.each([true, false])('with an earlier run: %s', hasRun => {
    test.each(edits)('%s is only a WARNING, and hides no outage', async (_, config) => {
      const director = makeDirector()
      if (hasRun) expect(await director.listRules({ table: web })).toEqual([])
      expect(await director.listRules({ ...later, config, table: web })).toEqual(['config-not-loaded'])
      expect(await director.listRules({ ...later, config, table: entry('0050') })).toContain('no-real-server')
    })
  })

  test('does not explain the loss of a loaded virtual server', async () => {
    const director = makeDirector()
    const config: string = loaded + block(443, 11)
    await director.run({ config, table: web + secure })
    expect(await director.listRules({ ...later, config: config + block(25, 11), table: web })).toEqual([
      'config-not-loaded',
      'virtual-server-missing',
    ])
  })

  test.each(edits)('%s still alarms after a day', async (_, config) => {
    const director = makeDirector()
    await director.run({ table: web })
    expect(await director.listRules({ ...later, at: 86_400, config, table: web })).not.toEqual([])
  })

  test('ends when the table shows the reload', async () => {
    const director = makeDirector()
    const edited = { ...later, config: block(443, 11) }
    await director.run({ table: web })
    expect(await director.listRules({ ...edited, table: secure })).toEqual([])
    expect(await director.listRules({ ...edited, table: web })).toContain('virtual-server-missing')
  })

  test('is not made up if the edit and its reload come while a check runs', async () => {
    const director = makeDirector()
    await director.run({ table: web })
    // This check began before the restart of keepalived, and has saved the old configuration after it.
    for (const [name, { text, time }] of director.stored)
      director.stored.set(name, { text: text.replace(/"readAt":\d+/, `"readAt":${started - 30_000}`), time })
    expect(await director.listRules({ at: 70, edited: -20, config: block(443, 11), table: web })).toContain(
      'virtual-server-missing',
    )
  })

  test('is hidden from the checks that take their servers from --config', async () => {
    const director = makeDirector()
    await director.run({ table: web })
    const prepared = director.prepare({ ...later, config: block(443, 11), table: web })
    expect(await readLoadedModel('/etc/keepalived/keepalived.conf', undefined, ...prepared)).toMatchObject({
      value: { virtualServers: [{ name: '192.0.2.10 80' }] },
    })
  })

  test.each([
    [160, 'eth0'],
    [500, 'eht0'],
  ])('of which the kernel shows nothing counts as waiting until it is due: %i s', async (at, value) => {
    const onLink = (name: string): string =>
      `vrrp_instance WEB {\ninterface ${name}\nvirtual_router_id 51\nvirtual_ipaddress {\n192.0.2.10\n}\n}\n${loaded}`
    const director = makeDirector()
    await director.run({ config: onLink('eth0'), table: web })
    const prepared = director.prepare({ at, edited: 100, config: onLink('eht0'), table: web })
    expect(await readLoadedModel('/etc/keepalived/keepalived.conf', undefined, ...prepared)).toMatchObject({
      value: { instances: [{ interface: { value } }] },
    })
  })

  test('needs no secret in the state directory', async () => {
    const director = makeDirector()
    const checks = [
      'HTTP_GET {',
      'url {',
      'path /hunter2',
      '}',
      '}',
      'MISC_CHECK {',
      'misc_path "/a hunter2"',
      '}',
    ]
    const instance: string =
      'vrrp_instance A {\ninterface eth0\nvirtual_router_id 1\nauthentication {\nauth_type PASS\nauth_pass hunter2\n}\n}\n'
    await director.run({
      config: instance + virtual('192.0.2.10 80', real('192.0.2.11 80', ...checks)),
      table: web,
    })
    const saved: string = JSON.stringify([...director.stored])
    expect(saved).toMatch(/PASS.*HTTP_GET.*MISC_CHECK/)
    expect(saved).not.toContain('hunter2')
  })
})

test.each([
  ['real-server-missing', entry('0050', '0B') + secure],
  ['virtual-server-missing', web],
])('--table-only reports %s until the user follows its hint', async (rule, table) => {
  const director = makeDirector('--table-only')
  expect(await director.run({ table: web + secure })).toEqual([])
  const problems = await director.run({ table, at: 600 })
  expect(problems).toMatchObject([{ rule, actions: [{}, { command: 'rm /state/ipvs-entries' }] }])
  director.stored.delete('ipvs-entries')
  expect(await director.run({ table, at: 900 })).toEqual([])
})
