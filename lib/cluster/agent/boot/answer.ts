/**
 * Finds out on an agent whether a reboot restores all that the cluster needs from this host, for `what-if --reboot`.
 * Each item gets an `effect`: `restored`, `lost` (certainly), or `not found` (the host may restore it in an unseen way).
 * Its `topics` are the kinds of files that could still restore it, if the agent cannot read one of them.
 */

import { deflateSync } from 'node:zlib'
import {
  addAddress,
  type Boot,
  type BootEffect,
  type KnownBootInputs,
  listWords,
  ofKeepalived,
  readBoot,
  type Topic,
  type Unread,
  unknown,
} from '@lvs/host/boot'
import { orderBy } from '@lvs/host/data'
import { failure, type Outcome, type Probes, success } from '@lvs/host/probes'
import type { Deadline, Gap } from '@lvs/plugin'
import { gapLimit } from '@lvs/plugin/runner'
import { type BootAnswer, type BootFact, bootFormat, maxFacts } from '#wire/boot.ts'
import { type BootFirewall, findMarks, readFilters } from './find/filter.ts'
import { findAddresses, findGateways, findGueGap, findInterfaces, findVips } from './find/network.ts'
import { findOpenings } from './find/openings.ts'
import { findKeepalived, findServices } from './find/services.ts'
import { findModules, findSettings } from './find/settings.ts'
import { type OwnKeepalived, type Roles, readRoles } from './roles.ts'
import type { BootNeedResult } from './search.ts'

/** The maximum size of the response in bytes. NRPE silently cuts it at 64 KiB. */
const maxBytes = 60_000

/** How the output names each topic whose files were not checked. */
const subjects: Readonly<Record<Topic, string>> = {
  units: 'a service',
  scripts: 'a script of the boot',
  cron: 'the jobs of cron',
  network: 'the settings of the network',
  firewall: 'the saved rules of the firewall',
  openings: 'the firewall after a boot',
  marks: 'the marks after a boot',
  sysctl: 'the settings of the kernel',
}

/**
 * Returns what `check_lvs_cluster --agent --boot` prints: one line of JSON. wire/boot.ts parses it.
 * @param calls the command lines of the checks of this host
 */
export async function answerBoot(
  calls: readonly string[],
  probes: Probes,
  deadline: Deadline,
): Promise<string> {
  const roles = await readRoles(calls, probes, deadline)
  return writeBoot(roles.ok ? success(await compareWithBoot(roles.value, probes, deadline)) : roles)
}

/** Serializes the response. A long one is compressed, and one that is still too long becomes an error. */
export function writeBoot(answer: Outcome<BootAnswer>): string {
  if (!answer.ok)
    return `${JSON.stringify({ boot: bootFormat, problem: { text: answer.text, actions: answer.hint } })}\n`
  const plain: string = JSON.stringify({ boot: bootFormat, ...answer.value })
  if (Buffer.byteLength(plain) < maxBytes) return `${plain}\n`
  const packed: string = deflateSync(plain).toString('base64')
  return packed.length < maxBytes
    ? `${JSON.stringify({ boot: bootFormat, packed })}\n`
    : writeBoot(failure('malformed', `its answer is too long: the limit is ${maxBytes} bytes`))
}

/**
 * Lists what the cluster needs from this host, and looks for the place that restores each after a boot.
 * The find functions also note unreadable files in `boot.files`, so they run before selectUnread().
 * The restored items come last, so that the limit drops them first.
 */
async function compareWithBoot(roles: Roles, probes: Probes, deadline: Deadline): Promise<BootAnswer> {
  const { director, scripts, interfaces } = roles
  const known: KnownBootInputs = { commands: listCommands(director), scripts, interfaces }
  const read: Boot = await readBoot(known, probes, deadline)
  const boot: Boot = { ...read, effects: [...read.effects, ...listStatic(director)] }
  const filters: BootFirewall = await readFilters(roles, boot)
  const found: BootNeedResult[] = [
    ...(director === undefined ? [] : [await findKeepalived(director, boot)]),
    ...(await findServices(roles, boot)),
    ...findInterfaces(roles, boot),
    ...findAddresses(roles, boot),
    ...(await findVips(roles, boot, filters)),
    ...(await findGateways(roles, boot)),
    ...(await findModules(roles, boot)),
    ...(await findSettings(roles, boot)),
    ...findMarks(roles, filters),
    ...(await findOpenings(roles, filters)),
  ]
  const unread: Unread[] = selectUnread(found, boot)
  const facts: BootFact[] = found
    .map(result => qualifyByUnreadFiles(addLookalikeCharacterObstacle(result, boot), unread))
    .toSorted(orderBy(({ effect }) => effect === 'restored'))
    .slice(0, maxFacts)
  return {
    facts,
    gaps: [...unread.map(toGap), ...(await findGueGap(roles, boot))],
    hasSystemd: boot.services.hasSystemd,
    strict: director && findStrictness(director),
  }
}

/**
 * Returns the scripts that keepalived runs after its start. A tracked script often starts the program that it finds missing.
 * `notify` also gets the arguments that keepalived adds for a new MASTER. `unknown` stands for the name of the instance.
 */
function listCommands(director: OwnKeepalived | undefined): KnownBootInputs['commands'] {
  return (director?.model.scripts ?? [])
    .filter(({ keyword }) =>
      /^(?:notify(?:_master|_backup)?|script|startup_script|quorum_up|.*fifo_script)$/.test(keyword),
    )
    .map(({ keyword, words, mark }) => ({
      words: keyword === 'notify' ? [...words, 'INSTANCE', unknown, 'MASTER'] : words,
      place: `${mark.file}:${mark.line}`,
    }))
}

/**
 * With reload_check_config, each mistake in keepalived.conf prevents the start. Returns undefined without that keyword.
 * `insecure`: the file has scripts, but no enable_script_security.
 */
function findStrictness({ lines, model }: OwnKeepalived): BootAnswer['strict'] {
  if (!lines.some(({ text }) => /^reload_check_config\b/.test(text))) return undefined
  const hasScripts: boolean = model.scripts.some(
    ({ keyword }) => !/^(?:startup|shutdown)_script$/.test(keyword),
  )
  return hasScripts && !model.global.scriptSecurity ? 'insecure' : 'yes'
}

/** Returns the addresses of static_ipaddress as effects of the boot, because keepalived adds them at its start. */
function listStatic(director: OwnKeepalived | undefined): BootEffect[] {
  let isInside = false
  const lines = (director?.lines ?? []).filter(({ text }) => {
    const isPart: boolean = isInside || text.startsWith('static_ipaddress')
    isInside = isPart && !text.includes('}')
    return isPart
  })
  return lines.flatMap(({ text, place }) => {
    const [, address = '', device = ''] = /(\S+) (?:.* )?dev (\S+)/.exec(text.replace(/.*\{ ?/, '')) ?? []
    return addAddress(address, device).map(change => ({ ...change, task: ofKeepalived, place, isSure: true }))
  })
}

/**
 * Selects the unreadable files that could change the result, at most two for each topic.
 * These are the files of the topics of all items that are not restored, and those of cron if an item was not found.
 * A doubt about the firewall (`openings`) always counts. So does a file of sysctl.d: it may override what another one restores.
 */
function selectUnread(found: readonly BootNeedResult[], { files }: Boot): Unread[] {
  const unrestored = found.filter(({ effect }) => effect !== 'restored')
  const topics = new Set<Topic>(['openings', ...unrestored.flatMap(result => result.topics ?? [])])
  if (unrestored.some(({ effect }) => effect === 'not found')) topics.add('cron')
  if (found.some(({ kind }) => kind === 'setting')) topics.add('sysctl')
  const byTopic = Map.groupBy(files.unread.values(), ({ topic }) => topic)
  return [...topics].flatMap(topic => byTopic.get(topic)?.slice(0, 2) ?? []).slice(0, gapLimit + 2)
}

/**
 * Adds as the obstacle a line that would restore the item, but has a character that only looks like ASCII.
 * `files.pasted` has such lines by their place. An obstacle that is already known stays, unless it is only `unknown form`.
 */
function addLookalikeCharacterObstacle(found: BootNeedResult, { files }: Boot): BootNeedResult {
  const { kind, name, effect, obstacle, place } = found
  if (effect === 'restored' || (obstacle !== undefined && obstacle.reason !== 'unknown form')) return found
  // A script names a setting by its path.
  const namesItem = (line: string): boolean =>
    kind === 'setting' ? line.replaceAll('/', '.').includes(name) : listWords(line).includes(name)
  for (const [at, { corrected, character }] of files.pasted) {
    const detail: string = character.charCodeAt(0).toString(16)
    if (at === place || namesItem(corrected))
      return { ...found, place: at, obstacle: { reason: 'pasted character', name: at, detail } }
  }
  return found
}

/**
 * Downgrades a loss to "not found" if an unreadable file could prevent it. `hiddenBy` is the index of that file's gap.
 * A file of cron downgrades it too, but is not named in `hiddenBy`.
 */
function qualifyByUnreadFiles({ topics = [], ...fact }: BootNeedResult, unread: readonly Unread[]): BootFact {
  if (fact.effect === 'restored') return fact
  const at: number = unread.findIndex(({ topic }) => topic !== 'cron' && topics.includes(topic))
  if (at >= 0) return { ...fact, effect: 'not found', hiddenBy: at }
  return unread.some(({ topic }) => topics.includes(topic)) ? { ...fact, effect: 'not found' } : fact
}

function toGap({ topic, problem }: Unread): Gap {
  // Give no hint for cron: nobody should open the crontab of root to an agent.
  return {
    subject: subjects[topic],
    reason: problem.text,
    actions: topic === 'cron' ? [] : (problem.hint?.slice(0, 1) ?? []),
  }
}
