import { getEventListeners } from 'node:events'
import { describe, expect, test } from 'vitest'
import { isPeersFault } from '../../../lib/checks/shared/requests/facts.ts'
import { version } from '../../../lib/checks/version.ts'
import { describeProgram } from '../../../lib/cluster/commands/help/program.ts'
import { runCheck } from '../../../lib/cluster/registry.ts'
import { fix } from '../../../lib/host/findings/action.ts'
import { type Failure, failure, failureKinds } from '../../../lib/host/probes/outcome.ts'
import type { Probes } from '../../../lib/host/probes/probes.ts'
import { exitCodes } from '../../../lib/plugin/result/state.ts'
import { startDeadline } from '../../../lib/plugin/run/clock.ts'
import {
  type Call,
  checks,
  examples,
  firstExamples,
  readCall,
  variants,
  withOption,
} from '../../support/contract.ts'
import { type Output, parseOutput } from '../../support/output.ts'
import { deafProbes, probesThat, probesThatAnswer } from '../../support/probes.ts'
import { wrapFacts } from '../../support/scenario.ts'
import { simulateClock } from '../../support/simulated-clock.ts'
import { takeSample } from '../../support/sweep.ts'

simulateClock()

// Every check in the registry must keep these promises. New checks are tested automatically.

/** Lower case, except for check_http's --IP-address. */
const kebabCase = /^(IP|[a-z0-9]+)(-[a-z0-9]+)*$/

const never = new AbortController().signal

/** Hostile peers and odd file names can cause such a message. */
const hostile = 'it said |load=99 <b>\x1b[31m\u202e\n\0 and hung up'
const failures: readonly Failure[] = failureKinds.map(kind =>
  failure(kind, hostile, [fix('try this', `${hostile}`)]),
)

async function call(name: string, argv: readonly string[], probes = deafProbes, signal = never) {
  const result = await runCheck([name, ...argv], signal, { probes, colour: false })
  return { ...result, output: () => parseOutput(result.stdout) }
}

const ask = ({ variant, argv }: Call, probes: Probes) => call(variant.check.name, argv, probes)

/** Expects one line, UNKNOWN and exit code 3, and returns the output. */
async function refusal(name: string, argv: readonly string[]): Promise<Output> {
  const { exitCode, output } = await call(name, argv)
  expect(exitCode).toBe(3)
  expect(output()).toMatchObject({ state: 'UNKNOWN', perfdata: [], more: [] })
  return output()
}

/** Several checks have these rules, with the same meaning. If you add one, its remedy must be the same everywhere. */
const shared = [
  'addresses-unreadable',
  'asked-itself',
  'backup-age',
  'backup-differs',
  'backup-line-ends',
  'backup-missing',
  'backup-unreadable',
  'bond-link-lost',
  'cannot-ask',
  'cluster-unreadable',
  'config-not-loaded',
  'config-unreadable',
  'conntrack-drops',
  'conntrack-full',
  'door-failed',
  'firewall',
  'firewall-allowlist',
  'firewall-limit',
  'firewall-refuses',
  'firewall-unreadable',
  'no-files',
  'not-permitted',
  'nothing-configured',
  'slow-link',
  'table-unreadable',
  'takeover-unproven',
]

test('a rule id has the same meaning in every check', () => {
  const asked = new Set(['check_vip_ping', 'check_vip_service', 'check_lvs_realserver'])
  const holders = (id: string) =>
    checks.filter(({ rules }) => Object.hasOwn(rules, id)).map(({ name }) => name)
  const ids = new Set(checks.flatMap(({ rules }) => Object.keys(rules)))
  const twice = [...ids].filter(id => holders(id).length > 1)
  // check_lvs_realserver sends the same requests as the other two, and has their rules.
  const own = twice.filter(id => !holders(id).every(name => asked.has(name)))
  expect(own.toSorted()).toEqual(shared)
})

test('lvs-checks --help fits on one screen, and names every check', () => {
  const lines = describeProgram('--help', checks).stdout.trimEnd().split('\n')
  expect(lines.length).toBeLessThanOrEqual(40)
  expect(lines.filter(line => line.length > 80)).toEqual([])
  for (const { name } of checks) expect(lines.join('\n')).toContain(`\n  ${name} `)
})

describe.each(checks)('$name', check => {
  test.each([['-h'], ['--help'], ['help']])('%s fits on one screen and exits 3', async word => {
    for (const { choice } of variants.filter(each => each.check === check)) {
      const { exitCode, stdout } = await call(check.name, word === 'help' ? [word] : [...choice, word])
      expect(exitCode).toBe(3)
      expect(stdout.startsWith(`${check.name} ${version} - `)).toBe(true)
      expect(stdout).toMatch(/^ +-\w, --\w.*\n[\s\S]*^ +--help all/m)
      const lines = stdout.trimEnd().split('\n')
      expect(lines.length).toBeLessThanOrEqual(40)
      expect(lines.filter(line => line.length > 80)).toEqual([])
    }
  })
  test.each([['--help', 'all'], ['--help=all'], ['-h', 'all']])(
    '%s %s prints everything',
    async (...argv) => {
      const { exitCode, stdout } = await call(check.name, argv)
      expect(exitCode).toBe(3)
      for (const rule of Object.keys(check.rules)) expect(stdout).toContain(`\n  ${rule}`)
      for (const { mode } of variants.filter(each => each.check === check)) {
        for (const name of Object.keys(mode.options)) expect(stdout).toContain(`--${name}`)
      }
    },
  )
  test('-4 and -6 together are refused in every mode', async () => {
    for (const { mode } of variants.filter(each => each.check === check)) {
      const { sentence } = await refusal(check.name, [...(mode.examples[0]?.argv ?? []), '-4', '-6'])
      expect(sentence).toMatch(/-4.*-6/)
    }
  })
  test.each(['-V', '--version'])('%s prints the version and exits 3', async word => {
    expect(await call(check.name, [word])).toMatchObject({
      exitCode: 3,
      stdout: `${check.name} ${version}\n`,
    })
  })
  test('without arguments: reports what is missing, or that the defaults find nothing', async () => {
    const nothing = probesThatAnswer(failure('missing', 'there is nothing'))
    const { exitCode, output } = await call(check.name, [], nothing)
    expect(exitCode).toBe(3)
    expect(output().state).toBe('UNKNOWN')
    expect(output().sentence).not.toContain('internal error')
  })
  test('its name, its service and its rules have the usual form', () => {
    expect(check.name).toMatch(/^check_[a-z0-9]+(_[a-z0-9]+)*$/)
    expect(check.service).toMatch(/^[A-Z0-9]+( [A-Z0-9]+)*$/)
    expect(check.summary).toMatch(/^[A-Z][^\n|<>]{10,100}[^.]$/)
    expect(Object.keys(check.rules).length).toBeGreaterThan(0)
    for (const rule of Object.keys(check.rules)) expect(rule).toMatch(/^[a-z0-9]+(-[a-z0-9]+)*$/)
  })
})

describe.each(variants)('$title', ({ check, mode, table, choice }) => {
  const valued = Object.entries(table).flatMap(([name, option]) =>
    'kind' in option ? [{ name, option, typed: `--${name}` }] : [],
  )
  const refuse = (...words: string[]) => refusal(check.name, [...choice, ...words])

  test('options have a description, a name in kebab-case, and a letter that no other option uses', () => {
    const letters = Object.values(table).flatMap(option => option.short ?? [])
    expect(letters).toEqual([...new Set(letters)])
    for (const letter of letters) expect(letter).toMatch(/^[A-Za-z0-9]$/)
    for (const [name, option] of Object.entries(mode.options)) {
      expect(name).toMatch(kebabCase)
      expect.soft(option.help, name).toMatch(/^[A-Z-][^\n]*\.$/)
    }
  })
  test.each(valued)('$typed accepts its own example', ({ option }) => {
    expect(option.kind.parse(option.kind.example)).toBeDefined()
  })
  test.each(valued.filter(({ option }) => option.type !== 'maybe' && !('valueIsOptional' in option)))(
    '$typed without a value',
    async ({ typed, option }) => {
      expect((await refuse(typed)).sentence).toContain(`${typed} needs a value: `)
      // Without a number, -n is --nohtml of check_ping.
      if (option.short !== undefined && typed !== '--number') {
        expect((await refuse(`-${option.short}`)).sentence).toContain(`-${option.short} needs a value: `)
      }
    },
  )
  test.each(valued)('$typed with an invalid value', async ({ typed, option }) => {
    const garbage = ['', '\0', '| <b>\n', '-1e999', '\ud800', 'x'.repeat(100_000)]
    for (const value of garbage
      .slice(option.mayBeEmpty === true ? 1 : 0)
      .filter(each => option.kind.parse(each) === undefined)) {
      expect((await refuse(`${typed}=${value}`)).sentence).toContain(`${typed}: `)
    }
  })
  test.each(valued.filter(({ option }) => option.type === 'single' && !option.lastWins))(
    '$typed with two values',
    async ({ typed, option }) => {
      const { example } = option.kind
      expect((await refuse(typed, example, typed, `${example}0`)).sentence).toMatch(
        new RegExp(`^${typed} .*2 times`),
      )
    },
  )
  test('an unknown option: the message suggests the right one', async () => {
    for (const name of Object.keys(table).filter(each => each.length > 6)) {
      const mistyped = `--${name.slice(0, -2)}${name.at(-1)}${name.at(-2)}x`
      expect((await refuse(mistyped)).sentence).toMatch(/^unknown option '--.*', did you mean --[\w-]+\?$/)
    }
    expect((await refuse('--qqqqqqqqqq')).sentence).toBe("unknown option '--qqqqqqqqqq', see --help")
  })
})

describe.each(takeSample(examples, 6))('$title', example => {
  const { check, mode, choice } = example.variant

  test('is a valid call', () => {
    expect(readCall(example)).not.toHaveProperty('problem')
    for (const word of choice) expect(example.argv).toContain(word)
  })

  test("ignores the empty word of an unset '$ARG1$', before each option and at the end", async () => {
    const { argv } = example
    const places: number[] = [...argv.keys()].filter(at => at === 0 || /^-\D/.test(argv[at] ?? ''))
    const probes: Probes = probesThatAnswer(failure('refused', 'connection refused'))
    const { stdout } = await ask(example, probes)
    for (const at of [...places, argv.length]) {
      const changed: Call = { ...example, argv: argv.toSpliced(at, 0, '') }
      expect(readCall(changed)).toEqual(readCall(example))
      if (at === argv.length) expect((await ask(changed, probes)).stdout).toBe(stdout)
    }
  })

  test.each(failures)('if every probe fails: $kind', async given => {
    const { exitCode, output } = await ask(example, probesThatAnswer(given))
    const { state, service, perfdata } = output()
    expect(service).toBe(check.service)
    expect(exitCode).toBe(exitCodes[state])
    expect(state).not.toBe('OK')
    if (!isPeersFault(given.kind)) expect(state).toBe('UNKNOWN')
    const labels = perfdata.map(item => item.label)
    expect(labels).toEqual([...new Set(labels)])
  })

  test.each(failures)('as JSON, if every probe fails: $kind', async given => {
    const asText = await ask(example, probesThatAnswer(given))
    const { exitCode, stdout } = await ask(
      withOption(example, 'output', '--output=json'),
      probesThatAnswer(given),
    )
    expect(exitCode).toBe(asText.exitCode)
    const result = JSON.parse(stdout)
    expect(result).toMatchObject({ check: check.name, state: asText.output().state, exitCode })
    // check_lvs_cluster also reports the rules of the checks that it runs.
    const owners = check.name === 'check_lvs_cluster' ? variants.map(each => each.check) : [check]
    const declared = owners.flatMap(({ rules }) => Object.keys(rules))
    const reported = rulesIn(result.finding)
    expect(reported).not.toEqual([])
    for (const rule of reported) expect(declared).toContain(rule)
  })

  test('-vvv shows the facts, and they are enough to reach the same verdict', async () => {
    const verbose = withOption(example, 'verbose', '-vvv')
    for (const given of failures) {
      const { output } = await ask(verbose, probesThatAnswer(given))
      const last = output().more.at(-1) ?? ''
      expect(last).toMatch(/^facts: /)
      const facts: unknown = JSON.parse(last.slice('facts: '.length))
      const read = readCall(example)
      if ('problem' in read) throw new Error(read.problem)
      const deadline = startDeadline(
        ['check_lvs_cluster', 'check_lvs_failover'].includes(check.name) ? 30 : 1,
        never,
      )
      const gathered = await mode.gather(read.values, probesThatAnswer(given), deadline)
      deadline.stop()
      expect(await mode.judge(wrapFacts(mode, facts), read.values)).toEqual(
        await mode.judge(gathered, read.values),
      )
    }
  })

  test.each([
    ['rejects', () => Promise.reject(new Error(hostile))],
    [
      'throws',
      () => {
        throw new TypeError(hostile)
      },
    ],
  ])('a probe that %s is reported as an internal error', async (_, act) => {
    const { exitCode, output } = await ask(example, probesThat(act))
    expect(exitCode).toBe(3)
    expect(output()).toMatchObject({ state: 'UNKNOWN', more: [], perfdata: [] })
    expect(output().sentence).toMatch(/^internal error: /)
  })

  test('--state works for every rule', async () => {
    for (const rule of Object.keys(check.rules)) {
      const changed = withOption(example, 'state', '--state', `${rule}=warning`)
      expect(readCall(changed)).not.toHaveProperty('problem')
      const { output } = await ask(changed, probesThatAnswer(failure('refused', 'connection refused')))
      expect(output().sentence).not.toContain('--state')
    }
  })
})

describe('ends at its timeout, although no probe answers', () => {
  test.concurrent.each(firstExamples)('$title', async example => {
    const timeouts = ['0.2', '1', '2', '4'].map(seconds => withOption(example, 'timeout', '-t', seconds))
    const short = timeouts.find(each => !('problem' in readCall(each)))
    if (short === undefined) throw new Error('the check accepts no short timeout')
    const { exitCode, output } = await ask(short, deafProbes)
    expect(exitCode).toBe(3)
    expect(output().sentence).toMatch(/ did not finish .* [\d.]+ s(?:: .* is overloaded)?$/)
  })
})

describe('stops at once if the signal was aborted before the start', () => {
  test.concurrent.each(takeSample(examples, 6))('$title', async ({ variant, argv }) => {
    const { check } = variant
    const controller = new AbortController()
    controller.abort()
    const { exitCode, output } = await call(check.name, argv, deafProbes, controller.signal)
    expect(exitCode).toBe(3)
    expect(output().sentence).toMatch(new RegExp(`^${check.name} was stopped`))
    expect(getEventListeners(controller.signal, 'abort')).toEqual([])
  })
})

describe('secrets are never shown', () => {
  const secrets = firstExamples.flatMap(example =>
    Object.entries(example.variant.table).flatMap(([name, option]) =>
      option.secret === true && 'kind' in option
        ? [{ example, name, title: `${example.variant.title} --${name}` }]
        : [],
    ),
  )
  const secret = 'monitor:hunter2'
  const traces = new RegExp(`hunter2|${Buffer.from(secret).toString('base64').slice(12)}`)

  test.each(secrets)('$title', async ({ example, name }) => {
    const given = withOption(example, name, `--${name}`, secret)
    const calls = [
      given,
      withOption(given, 'verbose', '-vvv'),
      withOption(given, 'output', '--output=json', '-vvv'),
    ]
    calls.push(
      { ...given, argv: [...given.argv, `--${name}`, `${secret}0`] },
      { ...given, argv: [...given.argv, '--bogus'] },
    )
    for (const each of calls) {
      for (const answer of failures)
        expect((await ask(each, probesThatAnswer(answer))).stdout).not.toMatch(traces)
      expect(
        (
          await ask(
            each,
            probesThat(() => Promise.reject(new Error('boom'))),
          )
        ).stdout,
      ).not.toMatch(traces)
    }
  })
})

/** The rule ids in a finding of the JSON output. */
function rulesIn(finding: { rule?: string; children: [] }): string[] {
  return [...(finding.rule === undefined ? [] : [finding.rule]), ...finding.children.flatMap(rulesIn)]
}
