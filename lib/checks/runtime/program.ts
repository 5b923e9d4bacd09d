/** The word before the state if the program fails outside of any check. */
export const programService = 'LVS'

/** The command that explains a rule. */
export const explainCommand = 'lvs-checks explain'
