import type { Finding } from '../../../../lib/cluster/rules/findings.ts'
import type { Snapshot } from '../../../../lib/cluster/wire/snapshot.ts'
import type { Action } from '../../../../lib/host/findings/action.ts'
import type { ProblemSubjects } from '../../../../lib/host/findings/subjects.ts'
import { formatPhrase } from '../../../../lib/plugin/result/phrase.ts'
import type { State } from '../../../../lib/plugin/result/state.ts'
import { Views } from '../../agreement/views.ts'

export interface JsonProblem {
  readonly rule: string
  readonly state: State
  readonly host: string
  readonly text: string
  readonly about: ProblemSubjects
  readonly actions: readonly Action[]
}

export interface JsonCause {
  readonly rule: string
  readonly state: State
  readonly hosts: readonly string[]
  readonly sentence: string
  readonly explanation?: readonly string[]
  readonly steps: readonly Action[]
  readonly statements: readonly JsonProblem[]
  readonly consequences: readonly JsonProblem[]
}

/** Output is what users see of one snapshot. The laws read no type of the model, so they cannot share its mistakes. */
export class Output {
  readonly snapshot: Snapshot
  readonly views: Pick<Views, 'text' | 'metrics' | 'failures' | 'predictions' | 'checkAfter'>
  /** The JSON of `status`. */
  readonly status: { readonly state: State; readonly sentence: string; readonly causes: readonly JsonCause[] }
  /** The causes and the consequences in that JSON. */
  readonly problems: readonly JsonProblem[]
  readonly clients: Finding
  readonly redundancy: Finding
  /** What this run saves for the next one. */
  readonly saved: Snapshot['occurrences']

  /** @param previous the run before it, whose results the monitoring system passes on */
  constructor(snapshot: Snapshot, previous?: Output) {
    const views = new Views(snapshot)
    this.snapshot = snapshot
    this.views = views
    this.status = JSON.parse(views.json)
    this.problems = this.status.causes.flatMap(each => [...each.statements, ...each.consequences])
    this.saved = { list: [...views.cluster.occurrences] }
    this.clients = views.checkAfter('clients', previous?.clients)
    this.redundancy = views.checkAfter('redundancy', previous?.redundancy)
  }
}

/** Returns all words of a mail. */
export function readMail({ text, explanation = [], actions = [], children }: Finding): string {
  const steps: string[] = actions.map(each => `${each.text} ${each.command ?? ''}`)
  return [formatPhrase(text), ...explanation, ...steps, ...children.map(readMail)].join('\n')
}

export function isAlarm({ state }: { readonly state: State }): boolean {
  return state === 'WARNING' || state === 'CRITICAL'
}
