import { readdirSync } from 'node:fs'
import { describe, expect, test } from 'vitest'
import { mutateFiles } from './candidates/programs.ts'
import { knownFlaws } from './known-flaws.ts'
import { type Change, type Played, readScenes, shapes } from './plan.ts'
import { listFlaws, scoreScene } from './report.ts'
import { countShown, findNamingLine, listSuspicions } from './score.ts'

async function edit(line: string, result: string, on: string): Promise<Change> {
  const all = await mutateFiles(async () => `/etc/keepalived.conf:${line}\n`, 'keepalived', '', '')
  const found = all.find(({ title }) => title?.endsWith(`to "${result}"`))
  if (found === undefined) throw new Error(`no mutation gives ${result}`)
  return { ...found, on: [on] }
}

const harmful: Change = { ...(await edit('31:  lb_kind DR', 'lb_kind NAT', 'lvs1')), isHarmful: true }
const harmless: Change = await edit('40:  weight 1', 'weight 8', 'lvs2')

test.each([
  ['shop is CRITICAL\n  on lvs1: lb_kind from DR to NAT', 2],
  ['on lvs1: a line (keepalived.conf:31)', 1],
  ['on lvs1: a line (keepalived.conf:310)', undefined],
  ['on lvs2: lb_kind', undefined],
  ['lvs1 fails\n  lb_kind', undefined],
  ['1\n2\n3\n4\n5\non lvs1: lb_kind', undefined],
  ['shop is CRITICAL\nlook next on lvs1: Check lb_kind', undefined],
])('finds the change in %j', (output, expected) => {
  expect(findNamingLine(output, harmful)).toBe(expected)
})

test.each([
  ['clients fail\n  changed on lvs2: weight from 1 to 8\nfix it on lvs1: Add web1', 0],
  ['lvs2 has the weight 8', 1],
  ['clients fail\nfix it on web1 and web2: ip route add default', 2],
  ['clients fail\nfix it: On lvs1 and lvs2, drain web1', 1],
])('suspects a false cause in %j', (output, count) => {
  expect(
    listSuspicions(
      output,
      output.match(/^fix.*/gm) ?? [],
      { changes: [harmless, harmful], needsFailover: false },
      'dr',
    ),
  ).toHaveLength(count)
})

test('finds the end of a sysctl, but not that of an address', () => {
  const change: Change = { ...harmful, namedBy: [['ip_forward'], ['10']] }
  expect(findNamingLine('lvs1 has 192.0.2.10\non lvs1, net.ipv4.ip_forward is 0', change)).toBe(2)
})

test.each([
  [2, 'nat', 'nat-6', /^fault.*no answer.*200 kbit/m],
  [3, 'dr', 'dr-14', /^(?:fault|fix).*ip_forward/m],
] as const)('in seed %i, %s, %s has no false second cause', (seed, shape, name, cause) => {
  const { output } = scoreScene(shape, name, readScenes('looks', seed, shape)[name] as Played)
  expect(output).toContain('fault 2')
  expect(output).not.toMatch(cause)
})

test('each further line with a change counts against the output', () => {
  const lines: string[] = [
    'changed at 03:11, on lvs1: lb_kind',
    'changed at 03:11, on lvs2: weight',
    'a difference: MTU',
  ]
  expect(countShown(['A setting has changed on lvs1', ...lines].join('\n'), harmful)).toEqual({
    harmful: 1,
    others: 2,
  })
})

describe.each(Object.entries(knownFlaws))('seed %s', (seed, known) => {
  const scenes = shapes.flatMap(shape =>
    Object.entries(readScenes('looks', Number(seed), shape)).map(([name, played]) => ({
      shape,
      name,
      played,
    })),
  )

  test.each(scenes)('$name is right, or has its known flaws', ({ shape, name, played }) => {
    expect(listFlaws(scoreScene(shape, name, played)).join('; ')).toBe(known[name] ?? '')
  })

  test('has each scene with a known flaw', () => {
    expect(scenes.map(({ name }) => name)).toEqual(expect.arrayContaining(Object.keys(known)))
  })
})

test('known-flaws.ts lists each recorded seed', () => {
  const files: string[] = readdirSync(new URL('../../fixtures/gallery/changes', import.meta.url))
  const seeds = new Set(files.flatMap(name => /^(\d+)-\w+-looks/.exec(name)?.[1] ?? []))
  expect(new Set(Object.keys(knownFlaws))).toEqual(seeds)
})
