/** `@lvs/plugin` has all that a check needs: its options, its findings with their thresholds, and its deadline. */

export { type Check, defineMode, type Mode } from '../check.ts'
export { chosenFamily, type Given } from '../options/common.ts'
export type { IneffectiveOptions } from '../options/ineffective-options.ts'
export {
  flag,
  inSection,
  many,
  maybe,
  type Option,
  type OptionTable,
  type OptionValues,
  type OptionValueType,
  single,
  withDefault,
} from '../options/option.ts'
export {
  choice,
  duration,
  file,
  integer,
  percentRange,
  port,
  range,
  seconds,
  text,
} from '../options/option-types.ts'
export type { Action } from '../result/action.ts'
export {
  type Extras,
  type Finding,
  group,
  makeReporter,
  measure,
  metricsOf,
  state,
  statementsOf,
  worstFirst,
} from '../result/finding.ts'
export type { Gap } from '../result/gap.ts'
export { countMetric, judgeMetric, type Metric } from '../result/metric.ts'
export { alerts, atLeast, parseRange, type Range, warnsFirst } from '../result/range.ts'
export type { Rule } from '../result/rule.ts'
export { exitCodes, type Level, type State, severity, worst } from '../result/state.ts'
export { type Deadline, raceDeadline, remaining, withinSeconds } from '../run/deadline.ts'
export { runPlugin } from '../run/process.ts'
export type { Signal } from '../run/signal.ts'
