/**
 * Detects what the user of the monitoring agent lacks on this host: programs, readable files, ping, the log and the
 * privileged helper. An `AccessRecord` has what the checks have used in a trial run: `paths` with the kind of access, and
 * `programs`, each with whether it is installed.
 */

import type { Stats } from 'node:fs'
import { findProxies } from '@lvs/balancers/proxy'
import { nameHelper, readAllowed, requestHelperWithRetries } from '@lvs/checks/runtime'
import { readTextFile } from '@lvs/host/files'
import { locateConfig } from '@lvs/host/keepalived-conf'
import { readLog } from '@lvs/host/log'
import type { Probes } from '@lvs/host/probes'
import type { Tool } from '@lvs/host/system'
import type { Deadline } from '@lvs/plugin'
import { uniq } from 'es-toolkit/array'
import { findChangeable } from '../door/ownership.ts'
import { type Needs, readRights } from '../door/rights.ts'
import { findRefusal, isUnitCurrent, tryHelper } from '../door/state.ts'
import type { AgentCall } from '../ssh/allowed.ts'
import { type AccessBarrier, hasAccess, listBarriers, requiredPermission, statOf } from './access-barriers.ts'
import type { AgentAccount } from './account.ts'
import type { AllowedHostsPlan } from './allowed-hosts.ts'
import { type AccessRecord, emptyAccessRecord } from './record.ts'

interface HelperSetup {
  readonly program: string
  readonly allow: readonly string[]
  /** True if keys or NRPE commands need all of `allow`. --prune may then remove these options when nothing needs them. */
  readonly prunes: boolean
}

/** What the user of the agent lacks on this host. Plain data. */
export interface MissingAccess {
  /** Programs that are not installed. */
  readonly programs: readonly Tool[]
  /** How to set up the privileged helper. Absent if it responds and allows all calls. */
  readonly helper?: HelperSetup | undefined
  /** The options that the privileged helper should no longer allow. */
  readonly unneeded: readonly string[]
  /** The reasons why the privileged helper withholds data. No generated command should override them. */
  readonly refusals: readonly string[]
  /** The files that the user cannot read without the privileged helper. */
  readonly unseen: readonly string[]
  /** The files that the user cannot read, for checks that do not run through the privileged helper. */
  readonly closed: readonly InaccessiblePath[]
  /** The path of ping, if a check outside the privileged helper needs it and only root may run it. */
  readonly ping?: string | undefined
  /** This host has no log of keepalived, for any user. */
  readonly noLog: boolean
  /** /proc hides processes, and has no group that sees them all. */
  readonly processes: boolean
  /** For --no-door: the sudoers file to install, or why sudo refuses although it is installed. */
  readonly sudo?: { readonly rules?: string; readonly refusal?: string } | undefined
  readonly allowedHosts?: AllowedHostsPlan | undefined
}

/** A file or directory that the user cannot access, and the modes that deny it. */
export interface InaccessiblePath {
  readonly path: string
  readonly barriers: readonly AccessBarrier[]
}

/** The programs that must be installed. The checks work without all others. */
export const neededPrograms: readonly Tool[] = ['arping', 'ip', 'ipvsadm', 'ndisc6', 'ping', 'tcpdump']

const hour: number = 3_600_000

/**
 * Records the barriers of the paths while the process is root.
 * Call the returned function after the process has become the user: it lists the paths that the user cannot access.
 */
export function prepareAccessTest({ paths }: AccessRecord): () => InaccessiblePath[] {
  const all = [...paths].map(([path, use]) => ({ path, use, barriers: listBarriers(path, use) }))
  return () =>
    all.flatMap(({ path, use, barriers }) =>
      hasAccess(path, requiredPermission[use])
        ? []
        : { path, barriers: barriers.filter(barrier => !hasAccess(barrier.path, barrier.lacks)) },
    )
}

/**
 * Joins the paths of several records. Of the files that the checks only stat (`see`), it keeps only the executable ones,
 * so that the directory of a private key stays closed.
 */
export function keepFiles(...records: readonly AccessRecord[]): AccessRecord {
  const paths = records
    .flatMap(({ paths }) => [...paths])
    .filter(([path, use]) => use !== 'see' || isProgram(path))
  return { ...emptyAccessRecord(), paths: new Map(paths) }
}

function isProgram(path: string): boolean {
  const about: Stats | undefined = statOf(path)
  return about?.isFile() === true && (about.mode & 0o111) !== 0
}

/**
 * True if the ssh keys and NRPE commands of the user (`needs`) have each option of these calls that needs `--allow` (`risky`).
 * Otherwise the user has callers that we do not see.
 */
function explainsAll(needs: Needs | undefined, calls: readonly AgentCall[]): needs is Needs {
  return (
    needs?.isComplete === true &&
    calls.every(({ risky }) => risky.every(each => needs.options.includes(each)))
  )
}

/** Lists the options that the privileged helper allows although nothing needs them. Those that were allowed by hand stay. */
export function listUnneeded(
  calls: readonly AgentCall[],
  needs: Needs | undefined,
  account: AgentAccount,
): string[] {
  if (!explainsAll(needs, calls)) return []
  return readRights(nameHelper(account)).automatic.filter(each => !needs.options.includes(each))
}

/**
 * Tests the privileged helper. Returns `helper`, the setup to run, if it does not answer, lacks an option that the calls need,
 * or has an outdated unit. Otherwise it sends each call through the helper, and returns the reasons why that withholds data.
 */
export async function testHelper(
  calls: readonly AgentCall[],
  needs: Needs | undefined,
  account: AgentAccount,
  probes: Probes,
  deadline: Deadline,
): Promise<Pick<MissingAccess, 'helper' | 'refusals'>> {
  if (calls.length === 0 || account.uid === 0) return { refusals: [] }
  const program: string = process.execPath
  const isOpen: boolean = (await tryHelper(account, deadline)).ok
  // Do not suggest a setup that would fail, for example because another user than root may change the binary.
  const refusal: string | undefined = isOpen ? undefined : findRefusal(program)
  if (refusal !== undefined) return { refusals: [refusal] }
  const alreadyAllowed: string[] = readAllowed(nameHelper(account)) ?? []
  const allow: string[] = uniq(calls.flatMap(({ risky }) => risky)).filter(
    each => !alreadyAllowed.includes(each),
  )
  if (!isOpen || allow.length > 0 || !isUnitCurrent(program))
    return { helper: { program, allow, prunes: allow.length > 0 && explainsAll(needs, calls) }, refusals: [] }
  const answers = await Promise.all(
    calls.map(({ check, argv }) =>
      requestHelperWithRetries(
        account,
        { words: [check.name, ...argv], colour: false, isNrpe: false },
        deadline,
      ),
    ),
  )
  const reasons: string[] = [
    ...answers.flatMap(answer =>
      answer.ok ? [] : `the privileged helper is not used, because ${answer.text}`,
    ),
    // The helper only reads for a HAProxy or nginx that no ordinary user can have started or configured.
    ...(await findProxies(probes, deadline)).flatMap(({ name, config, isGenuine }) => {
      if (!isGenuine)
        return `the privileged helper is not used for a process of ${name} that is neither root nor the main process of its unit`
      const changeable = config.ok ? config.value.files.map(findChangeable).find(Boolean) : undefined
      return changeable
        ? `the privileged helper is not used for ${name}, because another user than root may change ${changeable}`
        : []
    }),
  ]
  return { refusals: uniq(reasons) }
}

/** Returns the path of ping if a check needs it and this process may not run it. */
export async function findRefusedPing(
  { programs }: AccessRecord,
  probes: Probes,
  deadline: Deadline,
): Promise<string | undefined> {
  if (!programs.get('ping')) return undefined
  const answer = await probes.ping(
    { target: '127.0.0.1', packets: 1, interval: 1, seconds: 1, size: 56 },
    deadline,
  )
  const path = await probes.findProgram('ping')
  return !answer.ok && answer.kind === 'denied' && path.ok ? path.value : undefined
}

/**
 * True if a check reads the log of keepalived and this host has none.
 * False for keepalived in a container, which may have a log of its own.
 */
export async function lacksLog(
  { programs }: AccessRecord,
  probes: Probes,
  deadline: Deadline,
): Promise<boolean> {
  if (!programs.has('journalctl')) return false
  const located = await locateConfig({}, probes)
  if (located.ok && located.value.manager?.isContainer) return false
  const log = await readLog({ since: deadline.today() - hour, kernel: true }, probes, deadline)
  return !log.ok && log.kind === 'missing'
}

/** True if /proc is mounted with hidepid and without a group that sees all processes. */
export async function hidesProcesses(probes: Probes): Promise<boolean> {
  const mounts = await readTextFile('/proc/mounts', 16_000_000, probes)
  const options: string =
    [...(mounts.ok ? mounts.value : '').matchAll(/^\S+ \/proc proc (\S+)/gm)].at(-1)?.[1] ?? ''
  return options.includes('hidepid=') && !/\bgid=[1-9]/.test(options)
}
