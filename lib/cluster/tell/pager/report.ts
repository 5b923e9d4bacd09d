import { look } from '../../../core/action.ts'
import { aboutAll, type Finding, state } from '../../../core/finding.ts'
import { count } from '../../../core/text.ts'
import type { Cause } from '../../diagnose/diagnose.ts'
import type { Graph } from '../../diagnose/graph.ts'
import { aboutOf } from '../../model/problems/statements.ts'
import { type Levels, weigh } from '../../wire/levels.ts'
import { listTargets } from '../words/clients.ts'
import { adviseStay } from '../words/stay.ts'
import { listSteps } from '../words/steps.ts'
import { makeRobust, writeLine, writeStep } from './mail.ts'
import { type Answer, listLevels, type Trouble } from './questions.ts'

export const mostListed = 10

/** An answer, with the command that shows all its details. */
export type Writer = Answer & { readonly status: string; readonly graph: Graph }

/** The worst first, and of these the new ones. Otherwise the order of the diagnosis stays. */
export function rank(troubles: readonly Trouble[], told: Levels): Trouble[] {
  const isOld = ({ key, level }: Trouble) => Number(weigh(level) <= weigh(told.get(key)))
  return troubles.toSorted((one, other) => weigh(other.level) - weigh(one.level) || isOld(one) - isOld(other))
}

/** @param begin makes the beginning of the line from the sentence about clients */
export function reportTroubles(
  troubles: readonly Trouble[],
  writer: Writer,
  begin = (who: string) => who,
): Finding {
  const [first = [], ...others] = Map.groupBy(troubles, ({ cause }) => cause).values()
  const [who, ...more] = writer.describeWho(first)
  const cause = focus(first, writer)
  const listHurt = (some: readonly Trouble[]) => new Set(some.flatMap(({ harm }) => harm?.target ?? []))
  const hurt = [...listHurt(others.flat()).difference(listHurt(first))]
  const which = hurt.length === 0 ? '' : `, for ${listTargets(hurt)}`
  const rest = others.length === 0 ? '' : ` (and ${count(others.length, 'more fault')}${which})`
  const [step, ...steps] = writeSteps(cause, writer)
  const reportOther = (own: readonly Trouble[]): Finding => {
    const [whoElse] = writer.describeWho(own)
    const why = writer.describeCause(own[0]?.cause)
    const text =
      whoElse === undefined || whoElse.text === who?.text ? makeRobust(why) : writeLine(whoElse.text, why)
    return report(own, text, writeSteps(own[0]?.cause, writer).slice(0, 1), writer)
  }
  const main = report(
    first,
    writeLine(
      begin(who?.text ?? ''),
      writer.describeCause(cause),
      rest + (step === undefined ? '' : `. ${step}`),
    ),
    [
      ...new Set([
        ...steps.slice(0, 1),
        ...adviseStay(cause?.stay).map(({ action }) => writeStep(action, writer.status)),
      ]),
    ],
    writer,
  )
  return {
    ...main,
    state: writer.stateOf(listLevels(troubles)),
    children: [
      ...more.map(each => state(each.state, makeRobust(each.text))),
      ...others.slice(0, mostListed).map(reportOther),
    ],
  }
}

/** The cause of these troubles. If only connections show it, it must not name those of an older outage. */
function focus(troubles: readonly Trouble[], { graph }: Writer): Cause | undefined {
  const whole = troubles[0]?.cause
  const shown = new Set(troubles.map(({ harm }) => harm?.statement))
  const alike = whole?.alike.filter(each => each.place === 'service' && shown.has(each)) ?? []
  const [cause] = alike
  if (whole === undefined || cause === undefined) return whole
  return { ...whole, cause, alike, steps: listSteps({ ...whole, cause, alike }, graph) }
}

function report(
  troubles: readonly Trouble[],
  text: string,
  steps: readonly string[],
  writer: Writer,
): Finding {
  const finding = state(writer.stateOf(listLevels(troubles)), text, {
    actions: steps.map(each => look(each)),
  })
  const cause = troubles[0]?.cause
  if (cause === undefined) return finding
  const { rule, values } = cause.cause
  return { ...finding, rule, about: aboutAll(cause.alike.map(aboutOf)), clients: cause.clients, values }
}

/** There is always one thing to do. */
function writeSteps(cause: Cause | undefined, { status }: Writer): string[] {
  if (cause === undefined) return []
  const actions = cause.steps.map(({ action }) => action)
  return [
    ...new Set(
      (actions.length > 0 ? actions : [look('Look next on the monitoring host', status)]).map(each =>
        writeStep(each, status),
      ),
    ),
  ]
}
