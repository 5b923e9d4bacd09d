/**
 * Tests whether a proxy would start with the files that are on its disk.
 * The check only tests that if they are newer than the process.
 */

import { type Hint, inspect } from '@lvs/host/findings'
import { findLastError, readUnitLog } from '@lvs/host/log'
import { failure, noteGap, type Probes, pause } from '@lvs/host/probes'
import { findConfigError } from '@lvs/host/secrets'
import { readLastReload } from '@lvs/host/system'
import { type Deadline, withinSeconds } from '@lvs/plugin'
import type { FailedChange } from '#pools/program.ts'
import { listDeclared } from './declared.ts'
import type { LocatedConfig, ProxyConfig, RunningProxy } from './proxy.ts'
import { formatTest } from './reload.ts'
import { findProxies } from './running.ts'

/** The maximum number of files that are examined for the start of one proxy. */
export const maxNeeds: number = 100
/** The precision in milliseconds with which the start of a process is known. */
const toleranceMs: number = 300
/** Milliseconds in which a reload starts new workers. nginx tries for 2.5 s to open a port. */
const reloadMs: number = 3_000

export function isAfterLoad(time: number, { loaded }: RunningProxy): boolean {
  return time > loaded + toleranceMs
}

/**
 * Finds the last change of the files since the start of the worker. Its time is 0 if a file is missing.
 * `files` are the configuration and its directories, `listed` the files found in those, and `needs` certificates and the like.
 * `isOfConfig`: the configuration itself has changed, so it may name servers that the proxy does not use yet.
 * A directory also changes for the swap file of an editor, so it only counts if a listed file has a new ctime (`entered`).
 */
export async function findEdit(
  proxy: RunningProxy,
  { files, listed, needs }: LocatedConfig,
  probes: Probes,
): Promise<{ readonly time: number; readonly isOfConfig: boolean } | undefined> {
  const describe = (paths: readonly string[]) => Promise.all(paths.map(path => probes.describeFile(path)))
  const isNew = (time: number = Infinity): boolean => isAfterLoad(time, proxy)
  const listChanged = async (paths: readonly string[]) =>
    (await describe(paths)).flatMap(outcome => {
      if (!outcome.ok) return outcome.kind === 'missing' ? { modified: 0, type: 'missing' } : []
      return isNew(outcome.value.modified) ? outcome.value : []
    })
  const [own, others] = [await listChanged(files), await listChanged(needs.slice(0, maxNeeds))]
  if (own.length + others.length === 0) return undefined
  const hasNewEntry = async (): Promise<boolean> =>
    (await describe(listed)).some(outcome => !outcome.ok || isNew(outcome.value.entered))
  return {
    time: Math.max(...[...own, ...others].map(({ modified }) => modified)),
    isOfConfig: own.some(({ type }) => type !== 'directory') || (own.length > 0 && (await hasNewEntry())),
  }
}

/**
 * True if a map or a list has changed since the proxy has loaded it, which it only does at its start.
 * Its operator may have made the same change through its socket.
 */
export async function hasEditedList(
  proxy: RunningProxy,
  { lists = [] }: LocatedConfig,
  probes: Probes,
): Promise<boolean> {
  const described = await Promise.all(lists.map(list => probes.describeFile(list)))
  return described.some(outcome => outcome.ok && isAfterLoad(outcome.value.modified, proxy))
}

/**
 * Tests the files that were changed at the time `edited`. Returns undefined unless the test or a reload has failed.
 * `pasted` describes the lines with a lookalike character, such as a curly quote, which may be the cause.
 */
export async function testChange(
  proxy: RunningProxy,
  config: ProxyConfig & Pick<LocatedConfig, 'pasted'>,
  edited: number,
  probes: Probes,
  deadline: Deadline,
): Promise<FailedChange | undefined> {
  const { usesEnvironment, pasted = [] } = config
  const test: string = formatTest(proxy)
  const declared: Set<string> = listDeclared(config)
  const [found, reload] = await Promise.all([
    runTest(proxy, test, declared, probes, deadline),
    findFailedReload(proxy, edited, declared, probes, deadline),
  ])
  if (found !== undefined && usesEnvironment) {
    const text: string = 'their test fails, but it lacks the environment variables that they use'
    const hint: Hint = [inspect('Set the variables of its service, then run as root', test)]
    noteGap(`the changed files of ${proxy.name}`, failure('missing', text, hint), probes)
  }
  const cause: string | undefined =
    pasted.find(each => found?.includes(each.split(' ', 1).join())) ?? pasted[0]
  const error: string | undefined = usesEnvironment
    ? undefined
    : found && [cause ?? [], found].flat().join('. ')
  return error === undefined && reload === undefined ? undefined : { test, error, reload }
}

/**
 * Runs the configuration test of the proxy, and returns its error.
 * In the privileged helper (`probes.helper`), it tests no files that load scripts, because the test would run them.
 * It only runs the binary of the process if the process is genuine and only root can change that file.
 */
async function runTest(
  { name, process: program, words: [path = ''], isGenuine, runsCode, reader, paths }: RunningProxy,
  test: string,
  declared: ReadonlySet<string>,
  probes: Probes,
  deadline: Deadline,
): Promise<string | undefined> {
  const byHand: Hint = [inspect('Run as root', test)]
  if (probes.helper !== undefined && runsCode) {
    noteGap(`the changed files of ${name}`, failure('denied', 'their test would run scripts', byHand), probes)
    return undefined
  }
  const about =
    path.startsWith('/') && !path.includes('/..') && isGenuine ? await probes.describeFile(path) : undefined
  const file: string = about?.ok && about.value.changeable.length === 0 ? path : program
  const { usual, own } = reader.formatTest(paths)
  const soon: Deadline = withinSeconds(5, deadline)
  let run = await probes.command(file, [...usual, ...own], soon)
  // nginx before 1.19.5 lacks -e.
  // Without that option, its test writes to its error log, which the privileged helper prevents.
  if (run.ok && run.value.stderr.includes('invalid option') && probes.helper !== undefined)
    run = await probes.command(file, usual, soon)
  if (run.ok && run.value.exitCode === 0) return undefined
  const output: string = run.ok ? `${run.value.stderr}\n${run.value.stdout}` : ''
  // Only the pid file has failed, which belongs to root.
  if (output.includes('syntax is ok') && /Permission denied|Read-only file system/.test(output))
    return undefined
  // In the privileged helper, the test reads all that root reads, but it cannot write.
  const error: string | undefined = probes.helper
    ? findConfigError(output.replace(/^.*(?:permi(?:ssion|tted)|Read-only).*$/gim, ''), true, declared)
    : findConfigError(output, process.getuid?.() === 0, declared)
  const reason: string = output.includes('invalid option')
    ? 'this version cannot test them without writing to its log'
    : 'its test fails for this user'
  const text: string = run.ok ? reason : run.text
  if (error === undefined) noteGap(`the changed files of ${name}`, failure('denied', text, byHand), probes)
  return error
}

/** Finds a reload after which the proxy has kept its old workers. systemd reports such a reload as done. */
async function findFailedReload(
  { unit, loaded, worker }: RunningProxy,
  edited: number,
  declared: ReadonlySet<string>,
  probes: Probes,
  deadline: Deadline,
): Promise<FailedChange['reload']> {
  const last = unit === undefined ? undefined : await readLastReload(unit, probes, deadline)
  // systemd shows whole seconds.
  if (
    unit === undefined ||
    !last?.ok ||
    last.value === null ||
    last.value < loaded ||
    last.value + 1_000 < edited
  )
    return undefined
  await pause(Math.min(reloadMs, Math.max(0, last.value + reloadMs - deadline.today())), deadline)
  // Without `share`, the processes are read again, and not taken from a cache.
  const running = await findProxies({ ...probes, share: undefined }, deadline)
  if (deadline.signal.aborted || !running.some(proxy => proxy.worker === worker)) return undefined
  const [lines, now] = [await readUnitLog(unit, true, probes, deadline), deadline.today()]
  const seconds: number = Math.max(0, Math.round((now - last.value) / 1000))
  return { seconds, error: findLastError(lines, last.value, now, declared)?.text }
}
