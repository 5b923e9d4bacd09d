/** `@lvs/plugin/runner` has the single steps of a run, for a suite that extends them or runs many checks in one process. */

export type { Call, Run, RunEnvironment, Suite, Supervisor, UnrenderedResult } from '../check.ts'
export { defaultsOf, type GivenOption } from '../options/assign.ts'
export {
  type CommonValues,
  commonOptions,
  commonOptionsBeside,
  families,
  idleOnMetrics,
  validateCommon,
} from '../options/common.ts'
export { readFileWords } from '../options/extra-opts/expand.ts'
export type { IniFiles } from '../options/extra-opts/files.ts'
export { columns, helpOf, renderSections, wrap } from '../options/help.ts'
export { describeUnmatched, isGiven } from '../options/ineffective-options.ts'
export { type Single, takesValue } from '../options/option.ts'
export { whyRangeNeverTriggers } from '../options/option-types.ts'
export {
  containsFlag,
  type Parsed,
  parseOptions,
  textsOf,
} from '../options/parse.ts'
export { afterFailedWrite, describeUnwritten, printResult, type Result } from '../output/print.ts'
export {
  describeFamilies,
  type Labels,
  listSamples,
  type Measured,
  renderPrometheus,
  type Sample,
  stateNumbers,
} from '../output/prometheus.ts'
export { countOmitted, paint, perfdataLimit, renderFacts, renderLine, renderText } from '../output/render.ts'
export { cutLists, levelOf, override, type Span, type StateChoice } from '../result/finding.ts'
export { gapLimit, stateDirectoryGap } from '../result/gap.ts'
export { canAlert } from '../result/range.ts'
export { parseState } from '../result/state.ts'
export { describeBug, listGiven, loadCall, readCall, reportBug, tableOf, withoutReason } from '../run/call.ts'
export { graceMs, type RunningDeadline, startDeadline } from '../run/clock.ts'
export { readLostTime, watchLostTime } from '../run/lost-time.ts'
export { isStarved, overload, starvedMs } from '../run/overload.ts'
export { present } from '../run/present.ts'
export { describeProcess, mayColour, runProcess } from '../run/process.ts'
export { applyStates, examine, reportOverload, reportUnfinished, run, runCall } from '../run/run.ts'
export { AbortableSignal } from '../run/signal.ts'
export { limitWaiting, type Timer } from '../run/timer.ts'
