/**
 * The default texts of the HTML status page, which everybody may read.
 * The sentence or the command of a finding may quote a firewall rule, a setting or a log, so none of them appears.
 * The fixed description of its rule stands in its place, with the names of what it is about.
 */

import { shortenKey } from '@lvs/host/addresses'
import { aboutAll, type ProblemSubjects } from '@lvs/host/findings'
import { count, joinWords, listSome, withVerb } from '@lvs/plugin/text'
import { uniq } from 'es-toolkit/array'
import type { Cluster } from '#model/cluster.ts'
import type { Fault } from '#model/fault.ts'
import type { ListedSetting } from '#model/group/changes/inquiry.ts'
import { type Concern, hostsOf, type Problem } from '#model/problem.ts'
import { formatSection } from '#model/settings/sentences.ts'
import { isFault } from '#report/notifications/causes.ts'
import { makeTimeline } from '#report/sentences/timeline.ts'
import { tables } from '#rules/findings.ts'
import { findRule } from '#rules/rule-index.ts'
import type { Status } from '../output/status.ts'
import type { PageStep, PageTexts } from './texts.ts'

const command: string = 'sudo lvs-checks status'
const step: PageStep = {
  label: 'next step',
  lead: 'See the details and the fix on the monitoring host: ',
  command,
}
const maxNames: number = 3
const maxEffects: number = 5

/**
 * Returns the texts of one cluster. `since` is the length of its timeline, in seconds.
 * A problem is something that is wrong at present. A concern is a finding of a prediction, which check_lvs_failover makes.
 */
export function makePublicTexts(status: Status, since: number): PageTexts {
  const { cluster } = status
  const hidePaths = prepareHidingOfPaths(cluster)
  const describeConcern = (
    { rule, about }: Pick<Concern, 'rule' | 'about'>,
    check: string = 'check_lvs_failover',
  ): string => hidePaths(describeRule(check, rule) + mentionSubjects(about, cluster))
  // Describes problems with the same rule in one sentence. The second parameter is the one that stands for them.
  const describeProblems = (same: readonly Problem[], { rule, check, place }: Problem): string => {
    const about: ProblemSubjects = aboutAll(same.map(problem => problem.about))
    const hosts: string =
      place === 'director' || place === 'real server'
        ? joinWords(hostsOf(same.filter(each => each.place === place)), maxNames)
        : ''
    return `${hosts && `${hosts}: `}${describeConcern({ rule, about }, check)}`
  }
  const listChanges = (fault: Fault): string[] =>
    uniq(status.explain(fault).details.inquiry?.changes.map(describeChange) ?? [])
  const { length: remarkCount } = status.remarks
  return {
    showsSettings: false,
    calm: hidePaths([status.sentence, ...status.basis].join('. ')),
    remarks: [
      ...(cluster.planned.length > 0 ? [`${withVerb(cluster.planned)} in maintenance`] : []),
      ...(remarkCount > 0 ? [`${command} -v shows ${count(remarkCount, 'remark')}`] : []),
    ],
    // `true` selects the public texts of the events.
    timeline: makeTimeline(cluster, since, true),
    describeVerdict: ({ text }) => hidePaths(text),
    describeCause(cause) {
      if (!isFault(cause)) return { summary: describeConcern(cause), step }
      return { summary: describeProblems(cause.alike, cause.cause), step }
    },
    describeFault: fault => ({
      sentence: describeProblems(fault.alike, fault.cause),
      lines: listChanges(fault),
      steps: [],
      follows: [...Map.groupBy(fault.consequences, ({ rule }) => rule).values()]
        .slice(0, maxEffects)
        .map(same => describeProblems(same, same[0] ?? fault.cause)),
      evidence: [],
      namesRule: true,
    }),
    // A safe forecast has no `concern`. `isAsNow`: its worst result is the fault that clients already have.
    describeForecast({ result, concern, isAsNow }) {
      if (concern === undefined) return hidePaths(result)
      return isAsNow
        ? hidePaths(`the present fault remains${mentionSubjects(concern.about, cluster)}`)
        : describeConcern(concern)
    },
  }
}

/**
 * Returns the fixed description of a rule. It searches all checks, because a concern of a prediction does not name its check.
 * For a rule that only a newer agent knows, it returns the id.
 */
function describeRule(check: string, id: string): string {
  const [when = id] = [check, ...Object.keys(tables)].flatMap(each => findRule(each, id)?.when ?? [])
  // The options that enable a rule do not matter here.
  return when.replace(/^with(?:out)? -[^:]*: /, '')
}

/**
 * Returns the suffix with the names: ` (web1; 192.0.2.10:80)`. It has all failing parts, and then the most exact kind of what
 * they affect.
 */
function mentionSubjects(about: ProblemSubjects, { index }: Cluster): string {
  const { trackers, interfaces, backEnds, realServers, websites, pools, services, vips, instances } = about
  const failingParts = [trackers, interfaces, backEnds ?? realServers?.map(address => index.nameOf(address))]
  const affected = [websites, pools, services?.map(shortenKey), vips, instances].find(names => names?.length)
  const lists: string[] = [...failingParts, affected].flatMap(names =>
    names?.length ? listSome(uniq(names), maxNames) : [],
  )
  return lists.length === 0 ? '' : ` (${lists.join('; ')})`
}

function describeChange({ hosts, section }: ListedSetting): string {
  return `Changed on ${joinWords(hosts, maxNames)}: ${formatSection(section)}`
}

/** Returns a function that replaces the paths of websites in a text with `/…`, because they are settings of the proxy. */
function prepareHidingOfPaths({ trees }: Cluster): (text: string) => string {
  const paths: string[] = trees
    .flatMap(({ websites }) => websites.flatMap(({ routes }) => routes))
    .flatMap(({ path = '' }) => (path.length > 1 ? path : []))
  const longestFirst: string[] = uniq(paths).sort((one, other) => other.length - one.length)
  return text => longestFirst.reduce((rest, path) => rest.replaceAll(path, '/…'), text)
}
