/** Finds the processes of keepalived in /proc: the parent and its children. */

import { uniq } from 'es-toolkit/array'
import { readTextFile } from '#files/text-file.ts'
import { type Outcome, success } from '#probes/outcome.ts'
import type { Probes } from '#probes/probes.ts'
import { readShared } from '#probes/share.ts'
import { isAlive, type Process } from '#system/parse/processes.ts'
import { listProcesses, readCommandLine, readProcess, readProcessStatus } from '#system/probe/processes.ts'
import { isKeepalived, readKeepalivedArguments } from '../command-line.ts'

type NeededProbes = Pick<Probes, 'readFile' | 'listDirectory' | 'share'>

/** A running keepalived. Calls such as `keepalived -t`, which only test or print something, do not count. */
export interface KeepalivedProcessCandidate {
  readonly process: Process
  readonly words: readonly string[]
}

async function readCandidate(
  pid: number,
  probes: NeededProbes,
): Promise<KeepalivedProcessCandidate | undefined> {
  const process = await readProcess(pid, probes)
  return process.ok ? toCandidate(process.value, probes) : undefined
}

async function toCandidate(
  process: Process,
  probes: NeededProbes,
): Promise<KeepalivedProcessCandidate | undefined> {
  if (!isAlive(process)) return undefined
  const words = await readCommandLine(process.pid, probes)
  if (!isKeepalived(process, words) || readKeepalivedArguments(words).isErrand) return undefined
  return { process, words }
}

export interface KeepalivedProcessTree extends KeepalivedProcessCandidate {
  readonly children: readonly Process[]
}

/** The parent process of a keepalived and its children. `pid` may be any of them. */
export async function readKeepalivedProcessTree(
  pid: number,
  probes: NeededProbes,
): Promise<KeepalivedProcessTree | undefined> {
  const named = await readCandidate(pid, probes)
  if (named === undefined) return undefined
  const above = await readCandidate(named.process.parent, probes)
  const parent = above ?? named
  const children = await readChildren(parent.process.pid, probes)
  return { ...parent, children: children ?? (above === undefined ? [] : [named.process]) }
}

/**
 * Returns the child processes of a keepalived.
 * Without CONFIG_PROC_CHILDREN, the kernel does not list the children: then this searches all processes.
 */
async function readChildren(pid: number, probes: NeededProbes): Promise<readonly Process[] | undefined> {
  const listed = await readTextFile(`/proc/${pid}/task/${pid}/children`, 65_536, probes)
  if (!listed.ok || !/^[\d\s]*$/.test(listed.value)) {
    const all = await readAllCandidates(probes)
    return all.ok ? childrenOf(pid, all.value) : undefined
  }
  const pids = uniq(listed.value.split(/\s+/).filter(Boolean).map(Number))
  const children = await Promise.all(pids.map(pid => readCandidate(pid, probes)))
  return children.flatMap(child => child?.process ?? [])
}

export function childrenOf(pid: number, candidates: readonly KeepalivedProcessCandidate[]): Process[] {
  return candidates.map(({ process }) => process).filter(({ parent }) => parent === pid)
}

/**
 * Returns all processes that run keepalived. It first tests those with this name, with their parents and children.
 * A process can change its name, so if that finds none, it reads the command lines of all processes.
 */
export async function readAllCandidates(
  probes: NeededProbes,
): Promise<Outcome<readonly KeepalivedProcessCandidate[]>> {
  const processes = await listProcesses(probes)
  if (!processes.ok) return processes
  // Threads of the kernel have kthreadd (process 2) as their parent.
  const programs = processes.value.filter(({ pid, parent }) => pid !== 2 && parent !== 2)
  const named = programs.filter(({ name }) => /^keepalived$/i.test(name))
  const above = named.map(({ parent }) => parent).filter(pid => pid > 1)
  const known = new Set([...named.map(({ pid }) => pid), ...above])
  const family = programs.filter(({ pid, parent }) => known.has(pid) || known.has(parent))
  const select = async (few: readonly Process[]): Promise<KeepalivedProcessCandidate[]> => {
    const candidates: KeepalivedProcessCandidate[] = []
    for (const process of few) {
      const candidate = await toCandidate(process, probes)
      if (candidate !== undefined && (await mayBeRoot(process.pid, probes))) candidates.push(candidate)
    }
    return candidates
  }
  const usual = await select(family)
  if (usual.length > 0) return success(usual)
  return success(await readShared('command lines', () => select(programs), probes))
}

/** True if the process may run as root, which keepalived needs. In a container (`depth` above 1), root may have another id. */
async function mayBeRoot(pid: number, probes: NeededProbes): Promise<boolean> {
  const { user, depth } = await readProcessStatus(pid, probes)
  return user === undefined || user === 0 || depth > 1
}
