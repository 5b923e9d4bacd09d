import { describe, expect, test } from 'vitest'
import { version } from '../../../lib/checks/version.ts'
import { type Run, runBinary } from '../../support/binary.ts'
import { checks, variants } from '../../support/contract.ts'
import { outputOf } from './built-output.ts'

// These promises need the built program: exit code, stdout and stderr of a process.

function readRefusal(run: Run): string {
  const output = outputOf(run)
  expect(output).toMatchObject({ state: 'UNKNOWN', perfdata: [], more: [] })
  return output.sentence
}

describe('the built checks', () => {
  describe.each(checks)('$name', check => {
    const { name } = check
    const unknown = { exitCode: 3, signal: null, stderr: '' }

    // All checks share the code for these options, so the short forms take turns with the long ones.
    const [helpWord, versionWord] = checks.indexOf(check) % 2 === 0 ? ['-h', '--version'] : ['--help', '-V']

    test.each([helpWord])('%s goes to stdout', async word => {
      const run = await runBinary(name, [word])
      expect(run).toMatchObject(unknown)
      expect(run.stdout.startsWith(`${name} ${version} - ${check.summary.slice(0, 20)}`)).toBe(true)
    })
    test.each([versionWord])('%s goes to stdout', async word => {
      expect(await runBinary(name, [word])).toEqual({ ...unknown, stdout: `${name} ${version}\n` })
    })
    test('the link and lvs-checks NAME run the same check, and odd environment variables have no effect', async () => {
      const env = {
        NODE_OPTIONS: '--bogus',
        NODE_EXTRA_CA_CERTS: '/no/such/file',
        LC_ALL: 'xx_XX',
        TERM: 'xterm',
      }
      const run = await runBinary(name, ['--bogus'], { env })
      expect(readRefusal(run)).toMatch(/^unknown option '--bogus'/)
      expect(await runBinary('lvs-checks', [name, '--bogus'])).toEqual(run)
    })
  })

  describe.each(variants)('$title', ({ check, table, choice }) => {
    // If the parser accepts the words by mistake, -4 with -6 still keeps the check from asking the hosts of the examples.
    const refuse = async (...words: string[]) =>
      readRefusal(await runBinary(check.name, [...choice, '-4', '-6', ...words]))
    const valued = Object.entries(table).flatMap(([name, option]) =>
      'kind' in option && option.type !== 'maybe' && !('valueIsOptional' in option)
        ? [{ typed: `--${name}`, option }]
        : [],
    )
    // contract.test.ts tries each mistake with each option, without a process.
    test('its last option with an invalid value', async () => {
      const { typed } =
        valued.findLast(
          ({ option }) =>
            option.type === 'single' &&
            !option.lastWins &&
            !option.mayBeEmpty &&
            option.kind.parse('') === undefined,
        ) ?? expect.fail()
      expect(await refuse(`${typed}=`)).toContain(`${typed}: `)
    })
    test('an unknown option: the message suggests the right one', async () => {
      expect(await refuse('--tiemout=5')).toBe("unknown option '--tiemout', did you mean --timeout?")
    })
  })
})
