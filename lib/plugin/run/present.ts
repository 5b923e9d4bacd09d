import type { Call, RunEnvironment, UnrenderedResult } from '../check.ts'
import {
  describeIneffectiveOptions,
  describeNeverTriggering,
  describeUnmatched,
} from '../options/ineffective-options.ts'
import type { OptionTable } from '../options/option.ts'
import type { Result } from '../output/print.ts'
import { describeFamilies, listSamples, renderPrometheus } from '../output/prometheus.ts'
import { renderJson, renderText } from '../output/render.ts'
import { type Finding, metricsOf, statementsOf, withHost } from '../result/finding.ts'
import { fillLabels } from '../result/metric.ts'
import type { Rules } from '../result/rule.ts'
import { exitCodes } from '../result/state.ts'
import { ineffectiveOptionsOf, listGiven, tableOf } from './call.ts'

/** The notes that follow from the options of a call alone. */
export function describeCall(call: Call): string[] {
  const { check, mode, values } = call
  const table: OptionTable = tableOf(check, mode)
  const possible: Rules = mode.listRules?.(values) ?? check.rules
  const foreign = values.state.filter(({ rule }) => !Object.hasOwn(possible, rule))
  return [
    ...describeIneffectiveOptions(ineffectiveOptionsOf(mode), table, values),
    ...describeNeverTriggering(table, values, listGiven(call)),
    ...describeUnmatched(
      'state',
      foreign.map(({ rule }) => rule),
      'rule that this call can report',
    ),
  ]
}

/** Renders the result of a call in the format that `--output` selects. */
export function present(call: Call, examined: UnrenderedResult, surroundings?: RunEnvironment): Result {
  const { check, mode, values } = call
  const { name, version, service, suite = {} } = check
  const annotated: Finding = suite.annotate?.(call, examined.finding) ?? examined.finding
  const notes = [...describeCall(call), ...(annotated.notes ?? [])]
  const finding: Finding = { ...annotated, notes: notes.length === 0 ? undefined : notes }
  const exitCode = exitCodes[finding.state]
  const answer = examined.facts === undefined ? undefined : mode.answer?.(examined.facts, values)
  // A mode may respond to another program, instead of the usual output.
  if (answer !== undefined) return { exitCode, stdout: answer }
  if (values.output === 'prometheus') {
    const problems = statementsOf(finding).filter(finding => finding.state !== 'OK')
    const measured = { state: finding.state, problems, metrics: metricsOf(finding) }
    const prefix: string = suite.metricPrefix ?? 'check'
    const samples = listSamples(prefix, measured, { check: name, target: suite.describeTarget?.(call) ?? '' })
    return { exitCode, stdout: renderPrometheus(samples, describeFamilies(prefix)) }
  }
  const all = values.verbose > 2 ? examined.facts : undefined
  const facts = all !== undefined && mode.selectFacts ? mode.selectFacts(all) : all
  const perfdata = mode.listLabels && fillLabels(mode.listLabels(values, examined.facts), metricsOf(finding))
  if (values.output === 'json') {
    // node:os is loaded on demand, because an import would slow down each start.
    const located = mode.isAboutItsHost?.(values)
      ? withHost(finding, process.getBuiltinModule('node:os').hostname())
      : finding
    return { exitCode, stdout: renderJson(located, { check: name, version }, facts, perfdata) }
  }
  const style = {
    service,
    explainCommand: suite.explainCommand,
    verbosity: values.verbose,
    colour: surroundings?.colour === true,
    isTerminal: surroundings?.isTerminal,
  }
  return { exitCode, stdout: renderText(finding, style, facts, perfdata) }
}
