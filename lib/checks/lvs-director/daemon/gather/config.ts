import type { ReadConfig } from '../../../../parsers/keepalived/read.ts'
import type { Deadline } from '../../../../probe/deadline.ts'
import { readWhole } from '../../../../probe/host/config-model.ts'
import type { Keepalived } from '../../../../probe/host/keepalived.ts'
import { type Outcome, success } from '../../../../probe/outcome.ts'
import type { Probes } from '../../../../probe/probes.ts'
import type { ExpectedFacts } from '../../facts.ts'
import type { DirectorOptions } from '../../options.ts'
import { readExpected } from './expected.ts'

/** The configuration itself is too long for the facts, and contains passwords. */
export async function gatherExpected(
  config: string,
  options: DirectorOptions,
  withServices: boolean,
  probes: Probes,
  deadline: Deadline,
): Promise<{ readonly expected: Outcome<ExpectedFacts>; readonly read?: ReadConfig }> {
  const files = await probes.configFiles(config, options['config-id'], deadline)
  if (!files.ok) return { expected: files }
  const read = await readWhole(files.value)
  if (!read.ok) return { expected: read }
  return {
    expected: success(await readExpected(files.value, read.value, withServices, probes)),
    read: read.value,
  }
}

/** The file of the option -f, if it is not this one under another name. */
export async function findOtherConfig(
  config: string,
  running: Keepalived | undefined,
  probes: Probes,
): Promise<string | undefined> {
  const given = running?.arguments.config
  if (given === undefined || given === config || running?.contained === true) return undefined
  const [own, other] = await Promise.all([probes.describeFile(config), probes.describeFile(given)])
  return own.ok && other.ok && own.value.inode !== other.value.inode ? given : undefined
}

export function isNewer(expected: ExpectedFacts | undefined, started: number | undefined): boolean {
  const modified = expected?.newest?.modified
  return modified !== undefined && started !== undefined && modified > started
}
