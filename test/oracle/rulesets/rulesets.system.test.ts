import { expect, test } from 'vitest'
import { runProgram } from '../../support/binary.ts'
import { need } from '../../support/need.ts'

need(
  'root',
  'netns',
  'nft',
  'iptables',
)('the kernel and the check of the firewall', () => {
  test('agree on the usual rule sets, and on 30 random ones', { timeout: 300_000 }, async () => {
    const words = [
      process.execPath,
      `${import.meta.dirname}/play.ts`,
      '30',
      '--seed',
      process.env.TEST_SEED ?? '1',
    ]
    const { exitCode, stdout, stderr } = await runProgram(words, { seconds: 290 })
    expect(exitCode, stdout + stderr).toBe(0)
    const { passes, blocked } = JSON.parse(stdout.trim().split('\n').at(-1) ?? '')
    expect(Math.min(passes, blocked)).toBeGreaterThan(10)
  })
})
