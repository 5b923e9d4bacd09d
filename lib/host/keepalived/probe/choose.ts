/** Decides which keepalived a check means on a host that runs several, or reports that the choice is ambiguous. */

import { joinWords, quote, quoteWord } from '@lvs/plugin/text'
import { fix } from '#findings/action.ts'
import { findFileOf } from '#keepalived-conf/probe/running-file.ts'
import { type Failure, failure } from '#probes/outcome.ts'
import type { Probes } from '#probes/probes.ts'
import { isSameFile, isStartedByRoot } from '#system/probe/processes.ts'
import { readKeepalivedProcessTree } from './family.ts'
import { relateToConfig } from './owner.ts'
import { listPidFiles, readPid } from './pid-files.ts'
import { describeKeepalived, type Keepalived } from './process.ts'
import { startsAtBoot } from './service.ts'

type NeededProbes = Pick<Probes, 'readFile' | 'listDirectory' | 'describeFile'>

/**
 * True if the running keepalived may be a second one, so that it proves nothing about keepalived.service: it has a container,
 * an `instance` or a namespace, and does not use `ofService`. That is the file of keepalived.service, and must not be empty.
 */
export async function hidesOwnKeepalived(
  running: Keepalived,
  ofService: string,
  probes: NeededProbes,
): Promise<boolean> {
  if (!running.contained && (running.instance ?? running.namespace) === undefined) return false
  const about = await probes.describeFile(ofService)
  if (!about.ok || about.value.size === 0) return false
  return (await relateToConfig(running, { config: ofService }, probes)) !== 'owner'
}

/**
 * True if the host's own keepalived should run: it starts at boot, or has left its pid file behind.
 * The pid file only counts beside `other`, a running keepalived that is not the host's own.
 */
export async function isOwnExpected(other: Keepalived | undefined, probes: NeededProbes): Promise<boolean> {
  const pids = await Promise.all(listPidFiles({}).map(file => readPid(file, probes)))
  // A container may share /run with the host. The pid file then has the id that `other` has inside (`ownPids`).
  const own = other && (other.ownPids?.[other.parent.pid] ?? other.parent.pid)
  return (other !== undefined && pids.some(pid => pid.ok && pid.value !== own)) || startsAtBoot(probes)
}

export function explainTwoFiles({ arguments: { config = '' } }: Keepalived, ofService: string): Failure {
  return failure('malformed', `a keepalived runs with ${quote(config)}, but none with ${quote(ofService)}`, [
    fix(`Name the file to check, for example with --config ${quoteWord(config)}`),
  ])
}

/**
 * Returns a failure if several keepaliveds fit equally well, but use different configurations.
 * `running.others` are the process ids of the other ones. `usual` is the file that keepalived reads without -f.
 */
export async function explainSeveral(
  running: Keepalived,
  configId: string | undefined,
  usual: string,
  probes: NeededProbes,
): Promise<Failure | undefined> {
  if (running.others.length === 0) return undefined
  const all = [running]
  for (const pid of running.others) {
    const family = (await isStartedByRoot(pid, probes))
      ? await readKeepalivedProcessTree(pid, probes)
      : undefined
    if (family !== undefined) all.push(await describeKeepalived(family, '/proc', probes))
  }
  const nameFile = async (each: Keepalived) => {
    const file = await findFileOf(each, usual, probes)
    if (!file.ok) return each.arguments.config ?? usual
    // Without a file on the host, the paths of two containers look the same.
    return file.value.isInside ? file.value.source : file.value.path
  }
  const files: string[] = []
  for (const file of await Promise.all(all.map(nameFile))) {
    const isSame = await Promise.all(files.map(each => isSameFile(each, file, probes)))
    if (!isSame.includes(true)) files.push(file)
  }
  if (files.length > 1) {
    return failure(
      'malformed',
      `several keepaliveds run, with ${joinWords(
        files.map(file => quote(file)),
        4,
      )}`,
      [
        fix(
          'Check each of them with --config, for example',
          `check_lvs_director --config ${quoteWord(files[0] ?? usual)}`,
        ),
      ],
    )
  }
  const several = `several keepaliveds run with ${quote(files[0] ?? usual)}`
  if (new Set(all.map(({ arguments: { namespace } }) => namespace)).size > 1)
    return failure('malformed', `${several}, but in different namespaces`, [
      fix('Run the check for each of them, with --pid-file FILE'),
    ])
  if (configId !== undefined || new Set(all.map(({ arguments: { configId } }) => configId)).size === 1)
    return undefined
  return failure('malformed', `${several}, but with different ids`, [
    fix('Run the check for each of them, with --pid-file FILE or --config-id ID'),
  ])
}
