/** The texts of the HTML status page. The renderers take each sentence about a problem or an event from here. */

import type { Fault } from '#model/fault.ts'
import type { Forecast } from '#predict/single-failures/forecasts.ts'
import { type Cause, explainCause } from '#report/notifications/causes.ts'
import type { Verdict } from '#report/notifications/verdicts.ts'
import { describeStay } from '#report/sentences/missed-failover.ts'
import type { NextStep } from '#report/sentences/steps.ts'
import { makeTimeline, type Timeline } from '#report/sentences/timeline.ts'
import { listEvidence, type Status } from '../output/status.ts'

export type PageStep = Pick<NextStep, 'label' | 'lead' | 'command'>

interface FaultTexts {
  readonly sentence: string
  readonly lines: readonly string[]
  readonly steps: readonly PageStep[]
  readonly follows: readonly string[]
  readonly evidence: readonly string[]
  /** False if the rule is only a guess, so that its explanation would mislead. */
  readonly namesRule: boolean
}

export interface PageTexts {
  /** Whether the diagram shows schedulers, weights, priorities and the paths of websites. */
  readonly showsSettings: boolean
  /** The sentences about a cluster without a fault. */
  readonly calm: string
  readonly remarks: readonly string[]
  readonly timeline: Timeline
  describeVerdict(verdict: Verdict): string
  describeCause(cause: Cause): { readonly summary: string; readonly step: PageStep | undefined }
  describeFault(fault: Fault): FaultTexts
  describeForecast(forecast: Forecast): string
}

/** Returns the texts for `--html-details`, which are those of the terminal. */
export function makeDetailedTexts(status: Status, since: number): PageTexts {
  return {
    showsSettings: true,
    calm: [status.sentence, ...status.basis].join('. '),
    remarks: status.remarks,
    timeline: makeTimeline(status.cluster, since),
    describeVerdict: ({ text }) => text,
    describeCause(cause) {
      const { reason, details, steps } = explainCause(cause, status)
      return { summary: [reason[0], ...describeStay(details.stay)].join('. '), step: steps[0] }
    },
    describeFault(fault) {
      const explanation = status.explain(fault)
      const namesRule: boolean = !explanation.details.inquiry?.doubt
      return { ...explanation, evidence: listEvidence(fault, status), namesRule }
    },
    describeForecast: ({ result }) => result,
  }
}
