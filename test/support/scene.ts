import { mkdirSync, writeFileSync } from 'node:fs'
import { expect, vi } from 'vitest'
import type { State } from '../../lib/plugin/result/state.ts'
import type { RunOptions } from './binary.ts'
import type { Host } from './hosts/host.ts'
import { hosts, vips } from './lan.ts'
import type { PublishedFinding } from './published.ts'
import type { NeedName } from './requirements.ts'
import { savedFacts } from './scenario.ts'
import { ask, type Verdict } from './verdict.ts'

// A check can take more than four seconds, keepalived needs time too, and a scene runs several of them.
vi.setConfig({ testTimeout: 90_000 })

/** What a check must report. */
export interface Expected {
  readonly state: State
  /** The rule of the worst problem. */
  readonly rule?: string
  /** Values that the first line names: hosts, addresses, interfaces. */
  readonly names?: readonly string[]
  /** A value or a command in the hint of the worst problem. */
  readonly hint?: string | RegExp
}

const exitCodes: Readonly<Record<State, number>> = { OK: 0, WARNING: 1, CRITICAL: 2, UNKNOWN: 3 }

/** Compares a verdict with what is expected. If they differ, the message contains the whole output. */
export function expectVerdict(verdict: Verdict, expected: Expected): void {
  const { exitCode, state, text, rules, problems, stdout } = verdict
  expect({ exitCode, state, rule: rules[0] }, stdout).toEqual({
    exitCode: exitCodes[expected.state],
    state: expected.state,
    rule: expected.rule,
  })
  for (const name of expected.names ?? []) expect(text, stdout).toContain(name)
  if (expected.hint !== undefined) expect(problems[0]?.hint ?? 'no hint', stdout).toMatch(expected.hint)
}

/** One of the problems has this rule, and names all these values. */
export function expectProblem(
  { problems, stdout }: Verdict,
  rule: string,
  ...names: readonly string[]
): PublishedFinding {
  const found = problems.find(
    problem => problem.rule === rule && names.every(name => problem.text.includes(name)),
  )
  expect(found, `no problem ${rule} that names ${names.join(', ')}\n${stdout}`).toBeDefined()
  return found as PublishedFinding
}

/** Options of check_vip_conflict: both VIPs. */
export const vipOptions = ['-H', vips[4], '-H', vips[6]]
/** The directors and the real server, by their MACs or by their addresses. */
export const hostOptions = [
  ...['--director', `d1=${hosts.d1.mac}`, '--director', `d2=${hosts.d2[4]}`],
  ...['--realserver', `r1=${hosts.r1.mac}`],
]

export const allOptions = [...vipOptions, ...hostOptions]

/** What the machine must have for a scene. */
export const sceneNeeds = [
  'netns',
  'keepalived',
  'arping',
  'ndisc6',
  'nft',
  'setpriv',
  'busybox',
  'binaries',
] as const satisfies readonly NeedName[]

/** The user nobody may listen for adverts on this host: tcpdump has the capability there, and only there. */
export async function allowTcpdump(host: Host): Promise<void> {
  await host.shell(`tcpdump=$(command -v tcpdump)
    cp $tcpdump /run
    setcap cap_net_raw+ep /run/tcpdump
    mount --bind /run/tcpdump $tcpdump`)
}

/** Runs a check on a host and compares its result. Saves it as a fixture if SAVE_SCENES is set. */
export async function see(
  scene: string,
  host: Host,
  check: string,
  argv: readonly string[],
  expected: Expected,
  options: RunOptions = {},
): Promise<Verdict> {
  const verdict = await ask(host, check, argv, options)
  expectVerdict(verdict, expected)
  if (process.env.SAVE_SCENES === '1') save(scene, check, argv, verdict)
  return verdict
}

/**
 * `SAVE_SCENES=1 npm test -- test/integration/keepalived` writes each result as `lan-SCENE.json`: a scenario for the tests of the
 * judge, with the facts of this run.
 */
function save(scene: string, check: string, argv: readonly string[], verdict: Verdict): void {
  const { state, facts, problems } = verdict
  const rules = problems.map(({ rule }) => rule)
  mkdirSync(`${savedFacts}/${check}`, { recursive: true })
  writeFileSync(
    `${savedFacts}/${check}/lan-${scene}.json`,
    `${JSON.stringify({ argv, state, rules, facts })}\n`,
  )
}
