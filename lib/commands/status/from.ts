/** `--from`: a saved look stands for the hosts. */

import { findPlannedHosts } from '../../cluster/look/planned-hosts.ts'
import type { ClusterOptions } from '../../cluster/site/options.ts'
import { Refusal } from '../../cluster/site/refusal.ts'
import type { Look } from '../../cluster/wire/look.ts'
import type { SavedLook } from '../../cluster/wire/saved-look.ts'
import { advise } from '../../core/nearest.ts'
import { quote } from '../../core/text.ts'
import { readTextFile } from '../../probe/host/text-file.ts'
import type { Probes } from '../../probe/probes.ts'

const asking = ['site', 'config', 'config-id', 'ssh', 'ssh-option', 'check-nrpe', 'call'] as const

/**
 * The looks in a file, with the options that change their answer.
 * @throws Refusal
 */
export async function loadLooks(path: string, options: ClusterOptions, probes: Probes): Promise<SavedLook> {
  const needless = asking.find(name => [options[name] || []].flat().length > 0)
  if (needless !== undefined)
    throw new Refusal(
      `--from asks no host: remove ${needless === 'config' ? 'the directors' : `--${needless}`}`,
    )
  // Not imported: the schema would slow down each other run.
  const { readSavedLook, savedLookLimit } = await import('../../cluster/wire/saved-look.ts')
  const text = await readTextFile(path, savedLookLimit, probes)
  if (!text.ok) throw new Refusal(`--from: ${text.text}`, text.hint)
  const read = readSavedLook(text.value)
  if (!read.ok) throw new Refusal(`cannot use ${quote(path)}: ${read.text}`, read.hint)
  const all = [read.value.look, ...(read.value.others ?? [])]
  const chosen = all.filter(({ layout }) => layout.name === (options.cluster ?? layout.name))
  const stranger = options.planned.find(host => chosen.every(look => lacksHost(look, host)))
  const [look, ...others] = chosen.map(each => addOptions(each, options))
  if (look === undefined) {
    const advice = advise(
      options.cluster ?? '',
      all.map(({ layout }) => layout.name),
    )
    throw new Refusal(`--cluster: unknown cluster ${quote(options.cluster ?? '')}, ${advice}`)
  }
  if (stranger !== undefined) throw new Refusal(describeStranger(stranger))
  return { ...read.value, look, others: read.value.others && others }
}

function addOptions(look: Look, { planned, preference }: ClusterOptions): Look {
  if (planned.length + preference.length === 0) return look
  const found = findPlannedHosts(
    { planned: [], downtimes: [...(look.planned ?? []), ...planned] },
    look.layout,
  )
  return { ...look, ...found, preferences: [...(look.preferences ?? []), ...preference] }
}

export function lacksHost({ problem, layout }: Look, host: string): boolean {
  return (
    problem === undefined &&
    findPlannedHosts({ planned: [host], downtimes: [] }, layout).problem !== undefined
  )
}

export function describeStranger(host: string): string {
  return `--planned: unknown host ${quote(host)}, lvs-checks status -v shows their names`
}
