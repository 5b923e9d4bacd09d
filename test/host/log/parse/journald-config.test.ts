import { expect, test } from 'vitest'
import { findDroppingSetting, type JournaldKey } from '../../../../lib/host/log/parse/journald-config.ts'

const find = (key: JournaldKey, ...texts: readonly string[]) =>
  findDroppingSetting(
    key,
    texts.map((text, at) => ({ path: `${at}.conf`, text })),
  )

test.each<[JournaldKey, string, boolean]>([
  ['MaxLevelStore', 'MaxLevelStore=notice', true],
  ['MaxLevelStore', ' MaxLevelStore = 0 ', true],
  ['MaxLevelStore', 'MaxLevelStore=info', false],
  ['MaxLevelStore', 'MaxLevelStore=7', false],
  ['MaxLevelStore', '#MaxLevelStore=notice', false],
  ['MaxLevelStore', 'MaxLevelStore=warn', false],
  ['MaxLevelStore', 'MaxLevelSyslog=err', false],
  ['MaxLevelStore', '[Other]\nMaxLevelStore=err', false],
  ['MaxLevelSyslog', 'MaxLevelSyslog=err', true],
  ['Storage', 'Storage=none', true],
  ['Storage', 'Storage=volatile', false],
])('%s with %j drops lines: %s', (key, line, drops) => {
  expect(find(key, `[Journal]\n${line}\n`) !== undefined).toBe(drops)
})

test('the last valid value counts', () => {
  const [strict, wide, invalid] = ['err', 'debug', 'x'].map(each => `[Journal]\nMaxLevelStore=${each}`)
  expect(find('MaxLevelStore', `${strict}`, `${wide}`)).toBeUndefined()
  expect(find('MaxLevelStore', `${wide}`, `${strict}`, `${invalid}`, 'MaxLevelStore=debug')).toEqual({
    text: 'MaxLevelStore=err',
    path: '1.conf',
  })
})

test("the kernel's command line has other names", () => {
  const text = 'quiet systemd.journald.max_level_store=warning ro\n'
  expect(findDroppingSetting('MaxLevelStore', [{ path: '/proc/cmdline', text }])?.text).toBe(
    'systemd.journald.max_level_store=warning',
  )
})
