/** Converts the finding of a check into the compact report that an agent sends and a snapshot contains. */

import { notAsked, syncDaemonGap } from '@lvs/checks/facts'
import { type FindingOf, shareRules } from '@lvs/checks/rules'
import { type Action, firewallKind } from '@lvs/host/findings'
import { type Gap, metricsOf, statementsOf, worstFirst } from '@lvs/plugin'
import { formatHint, formatPhrase, say, shorten } from '@lvs/plugin/text'
import type { Finding } from '#rules/findings.ts'
import { hasTrait } from '#rules/rule-index.ts'
import { observedIn } from './merge-observed.ts'
import type { Report, SentProblem } from './report.ts'
import type { Snapshot } from './snapshot.ts'

const maxProblems = 50
const maxTextLength = 1_000

/**
 * Returns the part of a check's result that matters for the whole cluster: its problems, its gaps, its observed facts and its
 * metrics. Of the findings that are OK, it keeps the advice about uneven or full real servers (`shares`), tracked scripts that
 * stop keepalived (`stoppers`), and the command that would permit reading the firewall (`filterGrant`, empty if there is none).
 */
export function summarize(result: FindingOf): Omit<Report, 'host' | 'check' | 'target'> {
  // Each check reports only the rules of its table.
  const finding = result as Finding
  const statements: Finding[] = statementsOf(finding)
  const problems = worstFirst(statements.filter(({ state }) => state !== 'OK'))
  const acceptedFirewallGap = statements.find(
    ({ rule, state }) => rule === 'firewall-unreadable' && state === 'OK',
  )
  const shares = statements.filter(
    ({ rule = '', advice }) => advice && (rule in shareRules || rule === 'real-servers-full'),
  )
  const stoppers = statements.filter(({ rule }) => rule === 'script-stops-keepalived')
  const gaps = finding.unchecked?.filter(isGapRelevantToCluster) ?? []
  return {
    ...(shares.length > 0 && { shares: shares.slice(0, 3).map(toProblem) }),
    ...(stoppers.length > 0 && { stoppers: stoppers.slice(0, 3).map(toProblem) }),
    ...(acceptedFirewallGap && { filterGrant: acceptedFirewallGap.actions?.[0]?.command ?? '' }),
    ...(gaps.length > 0 && { unchecked: gaps.map(shortenGap) }),
    state: finding.state,
    observed: observedIn(finding),
    problems: problems.slice(0, maxProblems).map(problem => toProblem(unwrapCertificate(problem))),
    metrics: metricsOf(finding).map(({ label, value, unit }) => ({
      label: shorten(label, 200),
      value: Number.isFinite(value) ? value : undefined,
      unit,
    })),
  }
}

/** Builds a report for a problem that check_lvs_cluster itself has found. `host` is empty for the monitoring host. */
export function toOwnReport(host: string, finding: Finding, time?: number): Report {
  return { host, check: 'check_lvs_cluster', target: '', ...summarize(finding), time }
}

/**
 * True if a gap is worth reporting for the cluster. The options of the sync daemon are not, because check_lvs_director covers it.
 * Nor is a firewall that was not queried: the site file decides whether the agents read it.
 */
function isGapRelevantToCluster({ kind, subject, reason }: Gap): boolean {
  return subject !== syncDaemonGap && !(kind === firewallKind && reason === notAsked.text)
}

function shortenGap({ kind, subject, reason, actions }: Gap): Gap {
  return { kind, subject: shorten(subject, 200), reason: shorten(reason, 300), actions: actions.slice(0, 1) }
}

/** Builds the `problem` of a snapshot: the reason why nothing was checked. */
export function describeFailure(
  text: string,
  actions: readonly Action[] = [],
): NonNullable<Snapshot['problem']> {
  return { text, actions }
}

/**
 * Replaces a connection failure with the certificate problem, if the connections fail only because of it.
 * If only some connections fail, it keeps the text that counts them. A certificate that affects no client yet keeps that impact.
 */
function unwrapCertificate(finding: Finding): Finding {
  if (finding.rule !== 'connections-failed' && finding.rule !== 'vip-failed') return finding
  const [first, ...others] = reasonsOf(finding)
  if (first === undefined || !isAboutCertificate(first) || others.some(({ rule }) => rule !== first.rule))
    return finding
  const isEverywhere = finding.values?.failed === finding.values?.connections
  const clients = first.clients === 'nothing yet' ? first.clients : finding.clients
  const { rule, actions } = first
  return {
    ...finding,
    rule,
    variant: undefined,
    actions,
    clients,
    text: (isEverywhere ? first : finding).text,
  }
}

function isAboutCertificate({ rule }: Finding): boolean {
  return hasTrait(rule, 'certificate')
}

/** Returns the deepest findings that are not OK. The search stops at a finding about a certificate. */
function reasonsOf(finding: Finding): Finding[] {
  const failed = finding.children.filter(({ state }) => state !== 'OK')
  return failed.length === 0 || isAboutCertificate(finding) ? [finding] : failed.flatMap(reasonsOf)
}

/**
 * Converts a finding for sending. `span` is its place in a file. `phrase` is its text with placeholders for the names of hosts.
 */
function toProblem(finding: Finding): SentProblem {
  const {
    rule = 'not-checked',
    variant,
    state,
    span,
    about = {},
    clients = 'unknown',
    actions = [],
  } = finding
  const phrase =
    span === undefined ? finding.text : say`${span.file}:${span.line}:${span.column}: ${finding.text}`
  const text = formatPhrase(phrase)
  // Drop whole actions instead of cutting them: half a command must not be pasted.
  // Those for the next reboot (`isLasting`) go first.
  const choices = [actions, actions.filter(({ isLasting }) => !isLasting)]
  const keptActions = choices.find(each => (formatHint(each)?.length ?? 0) <= maxTextLength) ?? []
  return {
    rule,
    variant,
    state,
    text: shorten(text, maxTextLength),
    phrase: typeof phrase === 'string' || text.length > maxTextLength ? undefined : phrase,
    about,
    clients,
    values: { ...finding.values, ...(span && { file: span.file, line: span.line }) },
    actions: keptActions,
  }
}
