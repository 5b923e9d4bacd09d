import { expect, test } from 'vitest'
import { check } from '../../../lib/checks/vip-conflict/check.ts'
import { commonOptions } from '../../../lib/plugin/options/common.ts'
import { parseOptions } from '../../../lib/plugin/options/parse.ts'

test.each([
  ['no VIP', [], '-H VIP'],
  ['an unknown owner', ['192.0.2.10', '--owner', 'lvs1'], '--director lvs1=ADDRESS'],
  ['a VIP of the other family', ['192.0.2.10', '-6'], '192.0.2.10'],
  ['one VIP twice', ['192.0.2.10', '-H', '192.0.2.10'], '192.0.2.10'],
  ['one name twice', ['192.0.2.10', '--director', 'a=192.0.2.1', '--realserver', 'a=192.0.2.2'], 'a '],
  ['--neighbour alone', ['192.0.2.10', '--neighbour', '/a'], '--config FILE'],
  ['--peer alone', ['192.0.2.10', '--peer', '/a'], '--config FILE'],
  ['too short a time', ['192.0.2.10', '-t', '2'], '-t 4'],
  ['too short a time to listen', ['192.0.2.10', '--listen', '30'], '-t 32'],
])('%s is refused: %j', (_, argv, named) => {
  const mode = check.modes[0]
  const parsed = parseOptions({ ...commonOptions, ...mode.options }, argv, mode.positional)
  if (!parsed.ok) throw new Error(parsed.problem)
  expect(mode.validate?.(parsed.values as Parameters<typeof mode.judge>[1])).toContain(named)
})
