export { type Check, defineMode, type Mode } from '../check.ts'
export {
  type CommonValues,
  chosenFamily,
  families,
  familyIdle,
  type Given,
  idleOnMetrics,
} from '../options/common.ts'
export { describeUnmatched, type Idle, isGiven } from '../options/idle.ts'
export {
  flag,
  type Kind,
  many,
  maybe,
  type Option,
  type Single,
  single,
  type Table,
  takesValue,
  type Values,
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
  whyRangeNeverTriggers,
} from '../options/option-types.ts'
export { type Action, spellAction, spellHint } from '../result/action.ts'
export {
  type Extras,
  type Finding,
  group,
  levelOf,
  makeReporter,
  measure,
  metricsOf,
  type Span,
  type StateChoice,
  state,
  statementsOf,
  worstFirst,
} from '../result/finding.ts'
export { type Gap, gapLimit, mentionGaps, storeGap } from '../result/gap.ts'
export { countMetric, judgeMetric, type Metric } from '../result/metric.ts'
export { joinPhrases, type Phrase, type Placeholder, say, spell } from '../result/phrase.ts'
export {
  alerts,
  atLeast,
  canAlert,
  describeRange,
  formatNumber,
  parseDecimal,
  parseRange,
  type Range,
  warnsFirst,
} from '../result/range.ts'
export type { Rule } from '../result/rule.ts'
export { exitCodes, type Level, parseState, type State, severity, worst } from '../result/state.ts'
export { type Deadline, raceDeadline, remaining, withinSeconds } from '../run/deadline.ts'
export { runPlugin } from '../run/process.ts'
export type { Signal } from '../run/signal.ts'
