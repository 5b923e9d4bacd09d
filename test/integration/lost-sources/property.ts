/** The property: a check that loses one of its sources never reports a better state without naming the loss. */
import { readFileSync } from 'node:fs'
import { setTimeout as sleep } from 'node:timers/promises'
import { fileURLToPath } from 'node:url'
import { expect } from 'vitest'
import { plugins } from '../../lab/machine/guest.ts'
import { compileShim } from '../../lab/machine/shim.ts'
import type { Run } from '../../support/binary.ts'
import type { Fault } from './faults.ts'
import { type HostName, type Hosts, startCluster } from './hosts.ts'

interface Loss {
  readonly path: string
  readonly how: 'forbidden' | 'missing'
}

const dist: string = fileURLToPath(new URL('../../../dist', import.meta.url))
const stateDirectory = '/run/state'
const isOfConfig = (path: string): boolean => /^\/(?:etc\/keepalived|run\/(?:copy|peer))\//.test(path)

/** True if the loss is an edit: a copy has no process that could still use a file which has matched a pattern. */
const isEdit = ({ path, how }: Loss): boolean =>
  how === 'missing' && /^\/run\/(?:copy|peer)\/conf\.d\/./.test(path)

/** True if the loss looks like the first run, which cannot know what has left the IPVS table. */
const isFirstRun = ({ path, how }: Loss): boolean => how === 'missing' && path.endsWith('/ipvs-entries')

/** Each run gets its own copy of the state directory, as the run before the fault has left it. */
const withCopiedState = `state=$(mktemp -d); cp -a ${stateDirectory}/. $state
case $LOSE in ${stateDirectory}*) LOSE=$state\${LOSE#${stateDirectory}};; esac
LVS_CHECKS_CACHE=$state LD_PRELOAD=$0 "$@" 2>$state.found; code=$?
while read -r line; do case $line in "found $state"*) echo "found ${stateDirectory}\${line#found $state}";; *) echo "$line";; esac; done <$state.found >&2
exit $code`

const listFound = ({ stderr }: Run): Set<string> =>
  new Set(Array.from(stderr.matchAll(/^found (.+?)\/?$/gm), ([, path = '']) => path))
const listGaps = ({ stdout }: Run): string[] =>
  Array.from(stdout.matchAll(/^not checked: (.+?): /gm), ([, subject = '']) => subject)
const firstLine = ({ stdout }: Run): string => stdout.split(/ \| |\n/, 1)[0] ?? ''

/** Says how the result after a loss violates the property. */
function findViolation(before: Run, after: Run, { path }: Loss): string | undefined {
  const gaps: string[] = listGaps(after).filter(gap => !listGaps(before).includes(gap))
  if (after.stdout === '' || after.stdout.includes('internal error')) return 'it crashes'
  // This check tests the files for the next reload. It names a deleted one, but must not block that reload.
  if (after.exitCode === 0 && isOfConfig(path) && !firstLine(after).includes('missing includes'))
    return 'it is OK without a part of keepalived.conf'
  if (after.exitCode === 0 && !gaps.some(gap => firstLine(after).includes(gap))) return 'it is silently OK'
  if (after.exitCode === 1 && before.exitCode === 2 && gaps.length === 0) return 'it is silently WARNING'
  return undefined
}

/**
 * Causes a fault, and takes away each file, directory and program that the built check finds, one at a time.
 * Returns a line for each violation.
 * @param only selects the paths to take away. Default: the pattern in SOURCES, or all.
 */
export async function listViolations(
  hosts: Hosts,
  { on, call, prepare = ':', cause }: Fault,
  {
    isInGuest = false,
    only = new RegExp(process.env.SOURCES ?? ''),
  }: { readonly isInGuest?: boolean; readonly only?: RegExp } = {},
): Promise<string[]> {
  const host = hosts[on]
  const [check, ...argv] = call.split(' ')
  const program = `${isInGuest ? plugins : dist}/${check}`
  const words: string[] = [program, ...argv, ...(argv.includes('-t') ? [] : ['-t', '60'])]
  const shims = `/var/log/lose.so${isInGuest ? ':/share/fork.so' : ''}`
  const run = (command: readonly string[], loss?: Loss): Promise<Run> =>
    host.run(['sh', '-c', withCopiedState, shims, ...command], {
      user: 'nobody',
      env: loss && { LOSE: loss.path, LOSE_HOW: loss.how },
    })

  await startCluster(hosts, isInGuest)
  // In its first ten seconds, keepalived may still lack a process or its table.
  const started: Promise<void> = sleep(11_000)
  await host.run(['sh', '-c', 'base64 -d >/var/log/lose.so'], {
    stdin: readFileSync(await compileShim('lose'), 'base64'),
  })
  await host.shell(`install -d -o nobody ${stateDirectory}\n${prepare}`)
  await host.run(words, { user: 'nobody', env: { LVS_CHECKS_CACHE: stateDirectory } })
  await started
  for (const [name, script] of Object.entries(cause)) await hosts[name as HostName].shell(script)

  const before: Run = await run(words)
  expect([1, 2, 3], before.stdout).toContain(before.exitCode)
  const ofNode: Set<string> = listFound(await run([program, '--version']))
  // Later runs have other numbers for their own process and for their temporary files.
  const sources: string[] = [...listFound(before).difference(ofNode)].filter(
    path => only.test(path) && !/^\/$|^\/proc\/self\/fd\b|^\/run\/state\/.*\/\./.test(path),
  )
  const losses = sources.flatMap(path => (['forbidden', 'missing'] as const).map(how => ({ path, how })))
  const violations: string[] = []
  for (const loss of losses.filter(each => !isEdit(each) && !isFirstRun(each))) {
    const after: Run = await run(words, loss)
    const violation: string | undefined = findViolation(before, after, loss)
    if (violation) violations.push(`${loss.path} is ${loss.how}, and ${violation}: ${firstLine(after)}`)
  }
  expect((await run(words)).exitCode, 'the fault has lasted').toBe(before.exitCode)
  console.log(`${call}: ${losses.length} losses after ${firstLine(before)}`)
  expect(losses).not.toEqual([])
  return violations
}
