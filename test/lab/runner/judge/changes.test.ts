import { expect, test } from 'vitest'
import { mutateFiles } from '../../random-changes/candidates/programs.ts'
import type { Change } from '../../random-changes/change.ts'
import { countShown, findNamingLine, listSuspicions } from './changes.ts'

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
  ['shop is CRITICAL\nnext step on lvs1: Check lb_kind', undefined],
])('finds the change in %j', (output, expected) => {
  expect(findNamingLine(output, harmful)).toBe(expected)
})

test.each([
  ['clients fail\n  changed on lvs2: weight from 1 to 8\nfix it on lvs1: Add web1', 0],
  ['lvs2 has the weight 8', 1],
  ['clients fail\nfix it on web1 and web2: ip route add default', 2],
  ['clients fail\nfix it: On lvs1 and lvs2, drain web1', 1],
])('suspects a false cause in %j', (output, count) => {
  expect(listSuspicions(output, output.match(/^fix.*/gm) ?? [], [harmless, harmful])).toHaveLength(count)
})

test('finds the end of a sysctl, but not that of an address', () => {
  const change: Change = { ...harmful, namedBy: [['ip_forward'], ['10']] }
  expect(findNamingLine('lvs1 has 192.0.2.10\non lvs1, net.ipv4.ip_forward is 0', change)).toBe(2)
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
