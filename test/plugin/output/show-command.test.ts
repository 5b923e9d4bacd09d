import { expect, test } from 'vitest'
import { cleanStep, fitsFirstLine, showAction } from '../../../lib/plugin/output/show-command.ts'
import { quoteWord } from '../../../lib/plugin/text/shell-word.ts'
import { fix } from '../support.ts'

test.each([
  'echo ip_vs > /etc/modules-load.d/ip_vs.conf',
  // Without its quotes, this one removes an r from each line.
  String.raw`sed -i 's/\r$//' keepalived.conf`,
  'for each in a b; do ip link set $each up; done',
])('only a terminal shows %s', command => {
  expect(showAction(fix('Fix it', command), true)).toBe(`Fix it: ${command}`)
  expect(showAction(fix('Fix it', command), false)).toMatch(/^Fix it\. [\w ,]+ terminal$/)
  expect(showAction(fix('Run', command), false)).toMatch(/^Run [\w ]+ terminal$/)
})

test('commands that depend on each other get numbers for a mail', () => {
  const action = fix('Run', 'modprobe ipip && ip link set tunl0 up')
  expect(showAction(action, false)).toBe('Run: (1) modprobe ipip (2) ip link set tunl0 up')
})

test.each([true, false])('a check prints no pipe (terminal: %s)', isTerminal => {
  expect(showAction(fix('Count a | b', 'ss | wc'), isTerminal)).not.toContain('|')
})

test('a terminal gets the operators of a command, but text from outside stays escaped', () => {
  const command = `echo ${quoteWord("it's > <b> | \x1b")} | cat > file\n`
  expect(cleanStep(`a > b: ${command}`, command)).toBe(
    String.raw`a › b: echo 'it'\''s › ‹b› ¦ \x1b' | cat > file\n`,
  )
})

test.each([
  ['ip rule', true],
  ['ip rule; ip route', false],
  ['ip rule && ip route', false],
])('%s fits into a first line: %s', (command, expected) => {
  expect(fitsFirstLine(fix('Run', command))).toBe(expected)
})
