import { describe, expect, test } from 'vitest'
import { runBinary } from '../../support/binary.ts'
import { checks } from '../../support/contract.ts'

describe('the built program: lvs-checks explain', () => {
  test.concurrent.each(checks)('a rule of $name', async ({ name, rules }) => {
    const [rule = ''] = Object.keys(rules)
    const { exitCode, stdout, stderr } = await runBinary('lvs-checks', ['explain', name, rule])
    expect({ exitCode, stderr }).toEqual({ exitCode: 0, stderr: '' })
    expect(stdout.startsWith(`${rule} of ${name}: `)).toBe(true)
    expect(stdout).toContain('\nHow to fix it\n')
  })

  test('the order of work for a director', async () => {
    const { exitCode, stdout } = await runBinary('lvs-checks', ['explain', 'director'])
    expect(exitCode).toBe(0)
    expect(stdout).toContain('systemctl status keepalived')
  })

  test('an unknown rule: one line', async () => {
    const { exitCode, stdout } = await runBinary('lvs-checks', ['explain', 'split-brian'])
    expect(exitCode).toBe(3)
    expect(stdout).toMatch(/^LVS UNKNOWN - .*'split-brian'.* split-brain\?\n$/)
  })

  test('lvs-checks --help mentions it', async () => {
    const { stdout } = await runBinary('lvs-checks', ['--help'])
    expect(stdout).toContain('lvs-checks explain RULE')
  })
})
