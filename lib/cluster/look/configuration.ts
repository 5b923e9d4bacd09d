import { resolve } from 'node:path'
import { elsewhere, fix, type Hint, orElse } from '../../core/action.ts'
import { type Finding, override } from '../../core/finding.ts'
import { say, thisHost } from '../../core/phrase.ts'
import { quoteWord } from '../../core/shell-word.ts'
import { joinWords } from '../../core/text.ts'
import { summarize, toOwnReport } from '../agent/summarize.ts'
import { report } from '../rules/cluster.ts'
import { hasTrait } from '../rules/rule-index.ts'
import { type Director, type DirectorSource, hasOnlyCopies } from '../site/directors.ts'
import type { Plan } from '../site/plan.ts'
import { findOutdated } from '../site/read-copy.ts'
import { formatSiteKey } from '../site/service-key.ts'
import { listStates } from '../site/site-options.ts'
import type { Report } from '../wire/answer.ts'
import type { Asking, Found } from './agents.ts'
import { compareDirectors } from './compare-directors.ts'
import { reportUnmonitored } from './unmonitored.ts'

/**
 * Compares the descriptions of the directors with each other, with their copies, and with the site file.
 * @param others the results of all other checks
 */
export async function checkConfiguration(
  { directors, plan, asking }: Found,
  silentPeers: readonly DirectorSource[],
  others: readonly Report[],
): Promise<Report[]> {
  const current = directors.filter(({ isCurrent }) => isCurrent)
  const absent = directors.flatMap(({ isCurrent, model }) => (isCurrent ? [] : model))
  const compared = compareDirectors(current, absent)
  const own = (host: string, finding: Finding | undefined) =>
    finding === undefined ? [] : [toOwnReport(host, finding)]
  // What only an unknown director has would seem to be gone.
  const isKnown = directors.every(each => each.description) || hasOnlyCopies(directors)

  // The site file accepts a difference in the same way as for a service that compares two copies.
  const states = listStates(asking.site, 'check_keepalived_config')
  const reports: Report[] = [
    ...compared.map(({ finding, ...pair }) => ({
      ...pair,
      check: 'check_keepalived_config',
      target: pair.peer,
      ...summarize(override(finding, states)),
    })),
    ...directors.flatMap(each => own(each.name, reportUndescribed(each, others, asking))),
    ...silentPeers.flatMap(each => own('', reportPeer(each, directors[0]?.name ?? ''))),
    ...own('', reportIgnoredFile(current)),
    ...own('', await reportCopies(current, asking)),
    ...own('', isKnown ? reportSite(plan) : undefined),
    ...own('', asking.options.site === undefined ? undefined : reportUnmonitored(directors, asking.site)),
  ]
  return reports.map(each => ({ ...each, time: asking.deadline.today() }))
}

/** A copy is enough for the other checks, so that an older agent causes no alarm. */
function reportUndescribed(
  { name, silence, copy }: Director,
  others: readonly Report[],
  { options, site }: Asking,
): Finding | undefined {
  if (silence === undefined || (copy !== undefined && !options.configuration)) return undefined
  const isExplained = others.some(
    ({ host, problems }) =>
      host === name && problems.some(({ rule }) => hasTrait(rule, 'hides configuration')),
  )
  if (isExplained) return undefined
  const upgrade = site.transport === 'ssh' ? '' : ', and its file from lvs-checks objects nrpe'
  const actions =
    silence.hint ??
    (silence.kind === 'malformed' && !options.configuration
      ? [fix(`Install the current package nagios-plugins-lvs there${upgrade}`)]
      : [])
  const text = say`${thisHost} does not describe its configuration: ${silence.text}`
  return report('description-missing', text, { values: { reason: silence.text }, actions })
}

function reportPeer({ given: { address }, silence }: DirectorSource, director: string): Finding {
  const text = `${director} has the unicast peer ${address ?? ''}, which does not describe itself: ${silence?.text ?? ''}`
  const actions: Hint = silence?.hint ?? [
    elsewhere(fix('Name all directors', `lvs-checks status ${quoteWord(director)} OTHER`)),
  ]
  return report('description-missing', text, { values: { reason: silence?.text, peer: address }, actions })
}

async function reportCopies(
  directors: readonly Director[],
  { probes, deadline, site }: Asking,
): Promise<Finding | undefined> {
  const found = await Promise.all(directors.map(each => findOutdated(each, probes, deadline)))
  const [first, ...more] = directors.flatMap(({ name, copy }, at) =>
    found[at] === undefined ? [] : { name, path: copy?.path, setting: found[at] },
  )
  if (first === undefined) return undefined
  const rest =
    more.length === 0
      ? ''
      : ` (and so ${more.length === 1 ? 'does that' : 'do those'} of ${joinWords(more.map(({ name }) => name))})`
  const text = `the copy ${first.path} differs from ${first.name} in ${first.setting}${rest}`
  const remove =
    site.directors === undefined
      ? 'Name the directors instead of their files'
      : 'Replace config: in the site file by name: and address:'
  const values = { file: first.path, director: first.name, setting: first.setting }
  return report('copy-outdated', text, { values, actions: [fix(`${remove}, or copy the file again`)] })
}

/** NRPE takes no arguments, so the path only has an effect when the director has its new commands. */
function reportIgnoredFile(directors: readonly Director[]): Finding | undefined {
  const found = directors.find(
    ({ given, description }) => given.file && resolve(given.file) !== description?.file,
  )
  if (found === undefined) return undefined
  const text = `the site file names ${found.given.file} for ${found.name}, but its agent reads ${found.description?.file}`
  const actions = [fix(`Run lvs-checks objects nrpe again, and install the new file on ${found.name}`)]
  return report('site-outdated', text, { actions })
}

/** Something that clients may need comes first. It is no mere mistake in the site file. */
function reportSite({ mismatches }: Plan): Finding | undefined {
  const lost = mismatches.flatMap(each => each.lost ?? [])
  if (lost.length > 0) {
    const vips = [...new Set(lost.map(({ host }) => host))]
    const services = lost.flatMap(each => (each.port === undefined ? [] : formatSiteKey(each)))
    const names = [
      ...services,
      ...vips.filter(vip => lost.every(({ host, port }) => host !== vip || port === undefined)),
    ]
    const text = `no director has ${joinWords(names, 3)} in its keepalived.conf, although the site file does`
    const actions = mismatches.find(({ mayFloat }) => mayFloat)?.refusal.hint ?? [
      fix('Restore the configuration of the directors'),
      orElse(fix('If the change was intended, remove the entry from the site file')),
    ]
    return report('site-outdated', text, { about: { vips }, actions, variant: 'lost' })
  }
  const refusal = mismatches[0]?.refusal
  if (refusal === undefined) return undefined
  const actions = refusal.hint ?? [fix('Correct the site file')]
  return report('site-outdated', `the site file does not fit the directors: ${refusal.message}`, { actions })
}
