/** The cases of each rule that compares the configuration with this host: see allowForChange(). */
export const softerCases = {
  'while keepalived starts': 'OK',
  'if a change may not be loaded': 'WARNING',
} as const
