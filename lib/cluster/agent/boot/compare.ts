import { type Gap, gapLimit } from '../../../core/gap.ts'
import type { Line } from '../../../parsers/host/boot/script.ts'
import type { Deadline } from '../../../probe/deadline.ts'
import { type Boot, readBoot } from '../../../probe/host/boot/boot.ts'
import type { Topic, Unread } from '../../../probe/host/boot/files.ts'
import type { Source } from '../../../probe/host/boot/source.ts'
import type { Probes } from '../../../probe/probes.ts'
import { type BootAnswer, type BootFact, mostFacts, type Need } from '../../wire/boot.ts'
import { findAddresses, findGateways, findInterfaces, findMarks, findVips } from './find/network.ts'
import { findKeepalived, findServices } from './find/services.ts'
import { findModules, findSettings } from './find/settings.ts'
import type { OwnKeepalived, Roles } from './roles.ts'
import { type Found, listAddresses } from './search.ts'

const subjects: Readonly<Record<Topic, string>> = {
  units: 'a service',
  scripts: 'a script of the boot',
  cron: 'the jobs of cron',
  network: 'the settings of the network',
  firewall: 'the saved rules of the packet filter',
  sysctl: 'the settings of the kernel',
}

/** Lists what the cluster needs from this host, and looks for the place that restores each after a boot. */
export async function compareWithBoot(roles: Roles, probes: Probes, deadline: Deadline): Promise<BootAnswer> {
  const { director, scripts } = roles
  const read: Boot = await readBoot({ commands: listCommands(director), scripts }, probes, deadline)
  const boot: Boot = { ...read, sources: [...read.sources, ...listStatic(director)] }
  const found: (Need & Found)[] = [
    ...(director === undefined ? [] : [await findKeepalived(director, boot)]),
    ...(await findServices(roles, boot)),
    ...findInterfaces(roles, boot),
    ...findAddresses(roles, boot),
    ...(await findVips(roles, boot)),
    ...(await findGateways(roles, boot)),
    ...(await findModules(roles, boot)),
    ...(await findSettings(roles, boot)),
    ...findMarks(roles, boot),
  ]
  const unread: Unread[] = selectUnread(found, boot)
  return {
    facts: found
      .map(each => weigh(each, unread))
      .toSorted((one, other) => Number(one.effect === 'restored') - Number(other.effect === 'restored'))
      .slice(0, mostFacts),
    gaps: unread.map(toGap),
    hasSystemd: boot.services.hasSystemd,
    strict: director && findStrictness(director),
    entries: director === undefined ? [] : listEntries(boot),
  }
}

/** The scripts that keepalived runs after its start. A tracked script often starts the program that it misses. */
function listCommands(director: OwnKeepalived | undefined): Line[] {
  return (director?.model.scripts ?? [])
    .filter(({ keyword }) =>
      /^(?:notify(?:_master|_backup)?|script|startup_script|quorum_up|.*fifo_script)$/.test(keyword),
    )
    .map(({ words, mark }) => ({ text: words.join(' ').slice(0, 2_000), place: `${mark.file}:${mark.line}` }))
}

function findStrictness({ lines, model }: OwnKeepalived): BootAnswer['strict'] {
  if (!lines.some(({ text }) => /^reload_check_config\b/.test(text))) return undefined
  const hasScripts: boolean = model.scripts.some(
    ({ keyword }) => !/^(?:startup|shutdown)_script$/.test(keyword),
  )
  return hasScripts && !model.global.scriptSecurity ? 'insecure' : 'yes'
}

/** keepalived adds the addresses of static_ipaddress at its start. */
function listStatic(director: OwnKeepalived | undefined): Source[] {
  let isInside = false
  const lines = (director?.lines ?? []).filter(({ text }) => {
    const isPart: boolean = isInside || text.startsWith('static_ipaddress')
    isInside = isPart && !text.includes('}')
    return isPart
  })
  return [{ kind: 'network', lines }]
}

/** Only those that matter. A file of sysctl.d may also override what another one restores. */
function selectUnread(found: readonly (Need & Found)[], { files }: Boot): Unread[] {
  const open = found.filter(({ effect }) => effect !== 'restored')
  const topics = new Set<Topic>(open.flatMap(each => each.topics ?? []))
  if (open.some(({ effect }) => effect === 'not found')) topics.add('cron')
  if (found.some(({ kind }) => kind === 'setting')) topics.add('sysctl')
  const byTopic = Map.groupBy(files.unread.values(), ({ topic }) => topic)
  return [...topics].flatMap(topic => byTopic.get(topic)?.slice(0, 2) ?? []).slice(0, gapLimit + 2)
}

/** A loss is only certain if no unread file could prevent it. */
function weigh({ topics = [], ...fact }: Need & Found, unread: readonly Unread[]): BootFact {
  if (fact.effect === 'restored') return fact
  const at: number = unread.findIndex(({ topic }) => topic !== 'cron' && topics.includes(topic))
  if (at >= 0) return { ...fact, effect: 'not found', hiddenBy: at }
  return unread.some(({ topic }) => topics.includes(topic)) ? { ...fact, effect: 'not found' } : fact
}

function toGap({ topic, problem }: Unread): Gap {
  // Nobody should open the crontab of root to an agent.
  return {
    subject: subjects[topic],
    reason: problem.text,
    actions: topic === 'cron' ? [] : (problem.hint?.slice(0, 1) ?? []),
  }
}

function listEntries({ sources }: Boot): BootAnswer['entries'] {
  const entries = new Map<string, string>()
  for (const { lines } of sources.filter(({ obstacle }) => obstacle === undefined))
    for (const line of lines.filter(({ text }) => /(?:^|ipvsadm )-[AaEe] -[tuf] /.test(text)))
      for (const name of [...listAddresses(line), ...(/(?<= -f )\d{1,10}/.exec(line.text) ?? [])])
        entries.getOrInsert(name, line.place)
  return [...entries].slice(0, mostFacts)
}
