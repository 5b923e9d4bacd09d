/** Something that the user lacks, and its effect: one sentence each. */
export interface AccessProblem {
  readonly text: string
  readonly effect: string
}
