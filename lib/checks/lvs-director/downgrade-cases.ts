/** A key of `cases` in a rule. A judge passes it as `case` to `report`, and the finding gets the state of that case. */
export const ifNotLoadedYet = 'if keepalived may not have loaded the changed file yet'

/** The milder states for each rule that compares keepalived.conf with this host. allowForChange() selects one of them. */
export const softerCases = {
  'while keepalived starts': 'OK',
  [ifNotLoadedYet]: 'WARNING',
} as const
