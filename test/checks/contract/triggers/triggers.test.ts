import { afterAll, beforeAll, describe, expect, test, vi } from 'vitest'
import { formatOption } from '../../../../lib/plugin/options/ineffective-options.ts'
import { statementsOf } from '../../../../lib/plugin/result/finding.ts'
import { readCall } from '../../../../lib/plugin/run/call.ts'
import { describeCall } from '../../../../lib/plugin/run/present.ts'
import { runCall } from '../../../../lib/plugin/run/run.ts'
import { tracking } from '../../../cluster/lvs-failover/cluster.ts'
import { examples, type Variant, variants } from '../../../support/contract.ts'
import { hostScenes } from '../pairs/host-scenes.ts'
import { now, skipPauses, type World } from '../pairs/observe.ts'
import { configOf, recordedHost, worldOf } from '../pairs/worlds.ts'
import { type Cases, casesByMode, otherOptions } from './cases.ts'

// A threshold or a pattern that can never trigger gets a note: give its kind a `whyNeverTriggers`. If the OK of such a call
// would be wrong, refuse the call instead. Each new option with a value needs a line in cases.ts.

beforeAll(() => void vi.useFakeTimers({ now, toFake: ['setTimeout', 'clearTimeout', 'Date', 'hrtime'] }))
afterAll(() => void vi.useRealTimers())

/** It tracks a script, and has no connection tracking table. */
const director: World = worldOf({
  ...recordedHost(['a healthy director'], {
    'readFile /proc/sys/net/netfilter/nf_conntrack_count': undefined,
  }),
  configFiles: configOf(tracking(-20)(150)),
})

function variantOf(title: string): Variant {
  return variants.find(each => each.title === title) as Variant
}

/** The notes of a call; undefined if it is UNKNOWN. */
async function listNotes(
  variant: Variant,
  line: string,
  needsRun?: true,
): Promise<readonly string[] | undefined> {
  const words = line.split(' ').flatMap(word => (word === "''" ? '' : word || []))
  const call = readCall(variant.check, [...variant.choice, ...words, '--output', 'json'])
  if ('exitCode' in call) return undefined
  if (!needsRun) return describeCall(call)
  const world = variant.title === 'check_lvs_director' ? director : hostScenes[variant.title]?.worlds[0]
  const surroundings = { probes: (world as World)(() => {}), colour: false }
  const { finding } = JSON.parse(
    (await skipPauses(runCall(call, new AbortController().signal, surroundings))).stdout,
  )
  return statementsOf(finding).some(({ rule, text }) => rule === 'nothing-configured' || /^--/.test(text))
    ? undefined
    : (finding.notes ?? [])
}

describe.each(variants)('$title', variant => {
  const [base = '', byOption = {}] = casesByMode[variant.title] ?? []

  test('each threshold and each pattern has its cases', () => {
    // -s of ping is the size of the request. The tests of --state are below.
    const others = [...otherOptions, 'state', ...(variant.title === 'check_vip_ping' ? ['size'] : [])]
    const judging = Object.entries(variant.table).filter(
      ([name, option]) => 'kind' in option && (option.kind.whyNeverTriggers || !others.includes(name)),
    )
    expect(Object.keys(byOption).sort()).toEqual(judging.map(([name]) => name).sort())
  })

  const entries = Object.entries(byOption).filter(
    (each): each is [string, Cases] => typeof each[1] !== 'string',
  )
  for (const [name, { never = [], triggers, refused = [], beside = '', needsRun }] of entries)
    test(`--${name} gets a note only if it can never trigger`, async () => {
      const classify = async (value: string) => {
        const notes = await listNotes(variant, `${base} ${beside} --${name} ${value}`, needsRun)
        const own = notes?.filter(note => note.startsWith(`${formatOption(variant.table, name)} `))
        return own === undefined ? 'refused' : ['triggers', 'never'][own.length]
      }
      for (const [expected, values] of Object.entries({ never, triggers, refused }))
        for (const value of values) expect.soft(await classify(value), value).toBe(expected)
    })
})

test('no example has a threshold or a pattern that can never trigger', () => {
  const notes = examples.flatMap(({ variant, argv }) => {
    const call = readCall(variant.check, argv)
    return 'exitCode' in call ? call.stdout : describeCall(call)
  })
  expect(notes).toEqual([])
})

test('a threshold for connection tracking gets a note on a host without it', async () => {
  const variant = variantOf('check_lvs_director')
  expect(await listNotes(variant, '--conntrack-warning 70', true)).toEqual([
    expect.stringMatching(/^--conntrack-warning can never trigger/),
  ])
  expect(await listNotes(variant, '', true)).toEqual([])
})

test('--loaded-within is UNKNOWN with --no-log', async () => {
  const variant = variantOf('check_lvs_director')
  expect(await listNotes(variant, '--loaded-within 1s --no-log', true)).toBeUndefined()
  expect(await listNotes(variant, '--loaded-within 1s', true)).toEqual([])
})

describe('--state', () => {
  test.each([
    ['check_lvs_director', '-H lvs1', 'host-down', 'vip-missing'],
    ['check_lvs_director', '', 'vip-missing', 'host-down'],
    ['check_lvs_realserver', '-H web1', 'no-reply', 'load'],
    ['check_lvs_realserver', '--vip 192.0.2.10', 'load', 'no-reply'],
    ['check_vip_service', '192.0.2.10', 'status', 'mismatch'],
    ['check_vip_service --tcp', '192.0.2.10:25', 'mismatch', 'status'],
    ['check_vip_service --dns', '192.0.2.10 -l a', 'dns-error', 'content'],
    ['check_vip_service --udp', '192.0.2.10:7 -s a', 'mismatch', 'certificate-expires'],
  ])('%s %s can report %s, but not %s', async (title, base, own, foreign) => {
    expect(
      await listNotes(variantOf(title), `${base} --state ${own}=ok --state ${foreign}=critical`),
    ).toEqual([expect.stringContaining(`--state '${foreign}'`)])
  })
})
