/** One difference between a recording and its scenario. */
export interface Flaw {
  /** It is short, because `knownMiss` repeats it. */
  readonly text: string
  /** The output that shows it. */
  readonly detail?: string
}
