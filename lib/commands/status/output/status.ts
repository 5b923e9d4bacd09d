import { type Cause, type Diagnosis, diagnose } from '../../../cluster/diagnose/diagnose.ts'
import { describeStatement } from '../../../cluster/tell/words/sentence.ts'
import { makeTimeline, type Timeline } from '../../../cluster/tell/words/timeline.ts'
import type { Look } from '../../../cluster/wire/look.ts'
import { drawPicture, type Picture } from '../picture/picture.ts'

/** The answer of `lvs-checks status`, for all its formats. */
export interface Status extends Diagnosis {
  readonly facts: Look
  /** undefined if nothing was checked, or no part of a cluster is known. */
  readonly picture: Picture | undefined
  readonly timeline: Timeline | undefined
}

/** What one run of `lvs-checks status` has found. */
export interface Answer {
  readonly worst: Status
  /** The other clusters of a monitoring host, the worst first. undefined if the question was about one cluster or host. */
  readonly others?: readonly Status[]
}

/** @param since seconds of the timeline */
export function makeStatus(facts: Look, since?: number): Status {
  const diagnosis = diagnose(facts)
  const isChecked = facts.problem === undefined
  const { directors, vips, services } = facts.layout
  const hasParts = directors.length + vips.length + services.length > 0
  return {
    ...diagnosis,
    remarks: [...diagnosis.remarks, ...(facts.notes ?? []).map(note => `note: ${note}`)],
    facts,
    picture: isChecked && hasParts ? drawPicture(facts, diagnosis) : undefined,
    timeline: isChecked && since !== undefined ? makeTimeline(facts, since) : undefined,
  }
}

/** The sentences of the checks behind a cause, each once. */
export function listEvidence({ alike, consequences }: Cause, { graph }: Diagnosis): string[] {
  return [...new Set([...alike, ...consequences].map(each => describeStatement(each, graph)))]
}
