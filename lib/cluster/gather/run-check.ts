import { spellHint } from '../../core/action.ts'
import { parseAddress } from '../../core/address.ts'
import { type Finding, metricsOf, statementsOf, worstFirst } from '../../core/finding.ts'
import { spell } from '../../core/phrase.ts'
import { placed } from '../../core/render.ts'
import { quote, shorten } from '../../core/text.ts'
import { type Deadline, remaining } from '../../probe/deadline.ts'
import type { Probes } from '../../probe/probes.ts'
import type { Check } from '../../runtime/check.ts'
import { graceMs } from '../../runtime/clock.ts'
import { describeTarget, examine, type Result, readCall, reportBug } from '../../runtime/run.ts'
import type { ClusterFacts, Problem, Report } from '../facts.ts'

/** The checks by name. */
export type Loaders = Readonly<Record<string, () => Promise<Check>>>

/** What all checks of one run share. */
export interface Context {
  readonly checks: Loaders
  readonly probes: Probes
  readonly deadline: Deadline
  /** Is told about each check that has run. The lab records its scenes with it. */
  readonly listen?: ((words: readonly string[], checked: Checked) => void) | undefined
}

export type Gathered = Omit<ClusterFacts, 'began' | 'ended'>

export interface Checked {
  readonly report: Omit<Report, 'host'>
  readonly options?: Readonly<Record<string, unknown>>
  readonly facts?: unknown
}

/** With less time, even a healthy server might answer too late. */
const leastSeconds = 2
const mostProblems = 50
const mostMentions = 200
const longestText = 1_000

/** Seconds that are left for a check or an agent, so that it ends before the whole run does. */
export function secondsLeft(deadline: Deadline): number {
  return Math.floor((remaining(deadline) - graceMs) / 100) / 10
}

/** Runs a check in this process. The first word is its name. */
export async function runCheck([name = '', ...words]: readonly string[], context: Context): Promise<Checked> {
  const { checks, probes, deadline } = context
  const check = Object.hasOwn(checks, name) ? await checks[name]?.() : undefined
  if (check === undefined) return notChecked('check_lvs_cluster', '', `--call: unknown check ${quote(name)}`)
  const call = readCall(check, words)
  if ('exitCode' in call) return notChecked(name, '', `${name}: ${sentenceOf(call)}`)
  const target = describeTarget(call)
  const left = secondsLeft(deadline)
  if (left < Math.min(leastSeconds, call.values.timeout))
    return notChecked(
      name,
      target,
      `no time was left for ${name} within ${deadline.seconds} s`,
      'Use a larger -t',
    )
  const values = { ...call.values, timeout: Math.min(call.values.timeout, left) }
  try {
    const { finding, facts } = await examine({ ...call, values }, deadline.signal, { probes, colour: false })
    const checked = { report: { check: name, target, ...summarize(finding) }, options: values, facts }
    context.listen?.([name, ...words], checked)
    return checked
  } catch (error) {
    return notChecked(name, target, sentenceOf(reportBug(check, error)))
  }
}

function notChecked(check: string, target: string, text: string, hint?: string): Checked {
  const problems = [{ rule: 'not-checked', state: 'UNKNOWN', text, hint, mentions: [] } as const]
  return { report: { check, target, state: 'UNKNOWN', problems, metrics: [] } }
}

function sentenceOf({ stdout }: Result): string {
  return (stdout.split('\n', 1)[0] ?? '').replace(/^[A-Z ]+ - /, '')
}

/** The part of a result that matters for the whole cluster. */
export function summarize(finding: Finding): Pick<Report, 'state' | 'problems' | 'metrics'> {
  const problems = worstFirst(statementsOf(finding).filter(({ state }) => state !== 'OK'))
  return {
    state: finding.state,
    problems: problems.slice(0, mostProblems).map(each => toProblem(unwrapCertificate(each))),
    metrics: metricsOf(finding).map(({ label, value, unit }) => ({
      label: shorten(label, 200),
      value: Number.isFinite(value) ? value : undefined,
      unit,
    })),
  }
}

/** If connections only fail because of a certificate, the certificate is the problem. */
function unwrapCertificate(finding: Finding): Finding {
  if (finding.rule !== 'connections-failed' && finding.rule !== 'vip-failed') return finding
  const [first, ...others] = reasonsOf(finding)
  if (!first?.rule?.startsWith('certificate-') || others.some(({ rule }) => rule !== first.rule))
    return finding
  const isEverywhere = metricsOf(finding).some(({ label, value }) => label === 'failed' && value === 100)
  return {
    ...finding,
    rule: first.rule,
    variant: undefined,
    actions: first.actions,
    text: (isEverywhere ? first : finding).text,
  }
}

function reasonsOf(finding: Finding): Finding[] {
  const failed = finding.children.filter(({ state }) => state !== 'OK')
  return failed.length === 0 || finding.rule?.startsWith('certificate-')
    ? [finding]
    : failed.flatMap(reasonsOf)
}

function toProblem(finding: Finding): Problem {
  const { rule = 'not-checked', variant, state } = finding
  const hint = spellHint(finding.actions)
  return {
    rule,
    variant,
    state,
    text: shorten(placed(finding), longestText),
    // Half a command must not be pasted.
    hint: hint !== undefined && hint.length <= longestText ? hint : undefined,
    mentions: [...new Set(textsOf(finding).flatMap(findMentions))].slice(0, mostMentions),
  }
}

/** Not the details: they may list the whole table. A part that could not be asked does not belong to a known problem. */
function textsOf({ text, state, children }: Finding): string[] {
  const isPart = (child: Finding) =>
    child.state !== 'OK' && (child.state !== 'UNKNOWN' || state === 'UNKNOWN')
  return [spell(text), ...children.filter(isPart).flatMap(textsOf)]
}

const mention =
  /(?:FWM|fwmark) (\d{1,10})( IPv6)?|(?<![\w.:])(?:(\d{1,3}(?:\.\d{1,3}){3})|\[?((?:[\da-f]{0,4}:){2,7}[\da-f]{1,4})\]?)(?:[: ](\d{1,5})\b(?![.:]\d))?/g

/** The addresses, endpoints and firewall marks in a text, each in one spelling. */
export function findMentions(text: string): string[] {
  return [...text.slice(0, 5 * longestText).matchAll(mention)].flatMap(
    ([, mark, family = '', ipv4, ipv6, port]) => {
      if (mark !== undefined) return `FWM ${mark}${family}`
      const address = parseAddress(ipv4 ?? ipv6 ?? '')?.text
      return address === undefined ? [] : port === undefined ? address : `${address} ${port}`
    },
  )
}
