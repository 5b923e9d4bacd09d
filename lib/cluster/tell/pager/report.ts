import { look } from '../../../core/action.ts'
import { type Finding, state } from '../../../core/finding.ts'
import type { RuleId } from '../../../core/rule.ts'
import { count } from '../../../core/text.ts'
import { forReaders } from '../../../core/values.ts'
import type { Cluster } from '../../model/cluster.ts'
import { type Levels, weigh } from '../../wire/levels.ts'
import { type Account, explain, type ToldFault } from '../story.ts'
import { listTargets } from '../words/clients.ts'
import { usualRoom, writeFirstLine } from '../words/first-line.ts'
import { adviseStay } from '../words/stay.ts'
import { makeRobust, writeStep } from './mail.ts'
import { type Alarm, listLevels, type PagerAnswer } from './questions.ts'

export const mostListed = 10

/** An answer, with the command that shows all its details. */
export type Writer = PagerAnswer & { readonly status: string; readonly cluster: Cluster }

/** The worst first, and of these the new ones. Otherwise the order of the diagnosis stays. */
export function rank(alarms: readonly Alarm[], told: Levels): Alarm[] {
  const isOld = ({ key, level }: Alarm) => Number(weigh(level) <= weigh(told.get(key)))
  return alarms.toSorted((one, other) => weigh(other.level) - weigh(one.level) || isOld(one) - isOld(other))
}

/** @param begin makes the beginning of the line from the sentence about clients */
export function reportAlarms(
  alarms: readonly Alarm[],
  writer: Writer,
  begin = (who: string) => who,
): Finding {
  const [first = [], ...others] = Map.groupBy(alarms, ({ cause }) => cause).values()
  const [who, ...more] = writer.describeWho(first)
  const cause = focus(first, writer)
  const listHurt = (some: readonly Alarm[]) => new Set(some.flatMap(({ harm }) => harm?.target ?? []))
  const hurt = [...listHurt(others.flat()).difference(listHurt(first))]
  const which = hurt.length === 0 ? '' : `, for ${listTargets(hurt)}`
  const ends: string[] =
    others.length === 0 ? [] : [which, ''].map(each => ` (and ${count(others.length, 'more fault')}${each})`)
  const reportOther = (own: readonly Alarm[]): Finding => {
    const [whoElse] = writer.describeWho(own)
    const [why] = writer.describeCause(own[0]?.cause)
    const text = [...(whoElse.text === who.text ? [] : [whoElse.text]), why].map(makeRobust).join('. ')
    return report(own, text, writeSteps(own[0]?.cause, writer).slice(0, 1), writer)
  }
  const starts: string[] = [who.text, who.brief].flatMap(each => (each === undefined ? [] : begin(each)))
  const { line, rest } = writeFirstLine(starts, writer.describeCause(cause), ends)
  const [step, ...steps] = writeSteps(cause, writer)
  // The usual mail of Nagios has only the first line.
  const whole: string = `${makeRobust(line)}. ${step}`
  const hasStep: boolean = step !== undefined && whole.length <= usualRoom
  const forStay = adviseStay(findCause(first)?.stay).map(({ action }) => writeStep(action, writer.status))
  const hints = new Set([...(hasStep || step === undefined ? [] : [step]), ...steps.slice(0, 1), ...forStay])
  return {
    ...report(first, hasStep ? whole : makeRobust(line), [...hints], writer),
    state: writer.stateOf(listLevels(alarms)),
    explanation: [...rest, ...(cause?.explanation ?? [])].map(makeRobust),
    children: [
      ...more.map(each => state(each.state, makeRobust(each.text))),
      ...others.slice(0, mostListed).map(reportOther),
    ],
  }
}

/** The cause of these alarms. If only connections show it, it must not name those of an older outage. */
function focus(alarms: readonly Alarm[], { cluster }: Writer): Account | undefined {
  const whole = findCause(alarms)
  const shown = new Set(alarms.map(({ harm }) => harm?.statement))
  const alike = whole?.alike.filter(each => each.place === 'service' && shown.has(each)) ?? []
  const [cause] = alike
  if (whole === undefined || cause === undefined) return alarms[0]?.cause
  const narrow = { ...whole, cause, alike }
  return alike.length === whole.alike.length ? whole : explain(narrow, cluster)
}

function report(alarms: readonly Alarm[], text: string, steps: readonly string[], writer: Writer): Finding {
  const finding = state(writer.stateOf(listLevels(alarms)), text, {
    actions: steps.map(each => look(each)),
  })
  const cause = alarms[0]?.cause
  if (cause === undefined) return finding
  const { rule, values } = cause.cause
  return {
    ...finding,
    rule: rule as RuleId,
    about: cause.about,
    clients: cause.clients,
    values: forReaders(values),
  }
}

/** There is always one thing to do. */
function writeSteps(cause: Account | undefined, { status }: Writer): string[] {
  if (cause === undefined) return []
  const steps = cause.steps.map(({ action }) => writeStep(action, status))
  return steps.length > 0
    ? [...new Set(steps)]
    : [writeStep(look('Look next on the monitoring host', status), status)]
}

/** undefined for a weakness, and for a doubt without a cause. */
function findCause([first]: readonly Alarm[]): ToldFault | undefined {
  return first?.cause !== undefined && 'alike' in first.cause ? first.cause : undefined
}
