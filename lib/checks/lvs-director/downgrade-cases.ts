/** The name of a case that a judge selects. */
export const ifNotLoadedYet = 'if keepalived may not have loaded the changed file yet'

/** The cases of each rule that compares the configuration with this host: see allowForChange(). */
export const softerCases = {
  'while keepalived starts': 'OK',
  [ifNotLoadedYet]: 'WARNING',
} as const
