/** The cases of each rule that compares the configuration with this host: see allowForChange(). */
export const softerCases = {
  'while keepalived starts': 'OK',
  'if keepalived may not have loaded the changed file yet': 'WARNING',
} as const
