import { harmlessRules } from '../../../../parsers/keepalived/rules/harmless.ts'
import { completeRemedies } from './steps.ts'

/** What to do with lines that change nothing. */
export const harmlessRemedies = completeRemedies(harmlessRules, {
  'no-effect': {
    means: 'Nothing is wrong: keepalived does the same with and without this line.',
    fix: 'Remove the line when you next change the file. It is not urgent.',
    load: 'nothing',
  },
  'unused-words': {
    means: 'Nothing is wrong: keepalived works as this line says, but does not need all of it.',
    fix: 'Remove the words if they confuse you. It is not urgent.',
    load: 'nothing',
  },
})
