import { declareValues, type Rules } from '@lvs/host/findings'
import { lintAdvice, minorRisk } from '#core/rule-defaults.ts'
import { wrongAnswer } from '../connection/rules.ts'

const wrongContent = ['wrong content', 'answered'] as const

/** The rules for a web server that responds, but not as expected. */
export const httpRules = {
  status: {
    values: declareValues<{ status?: number; namesCause?: boolean }>(),
    ...wrongAnswer,
    cases: { 'for 4xx': 'WARNING' },
    traits: ['error answer', 'answered'],
    when: 'the status is 4xx or 5xx, or -e expects another one',
  },
  content: {
    ...wrongAnswer,
    cases: { 'if a part of the page was not searched': 'UNKNOWN' },
    traits: wrongContent,
    when: 'the page or its headers do not match -s, -d, -r, -R or --not-string',
  },
  redirect: {
    ...wrongAnswer,
    stateOption: '-f',
    traits: ['answered'],
    when: 'a redirect cannot be followed, or -f does not allow it',
  },
  size: {
    ...wrongAnswer,
    state: 'WARNING',
    cases: { 'if the page was not read to its end': 'UNKNOWN' },
    traits: wrongContent,
    when: 'the page is smaller or larger than -m allows',
  },
  'document-age': {
    ...wrongAnswer,
    traits: wrongContent,
    when: 'the page is older than -M allows, or its age is unknown',
  },
  'http-version': {
    ...minorRisk,
    when: 'the server answers, but not with the HTTP/2 that --http-version asks for',
  },
  'sloppy-http': {
    ...lintAdvice,
    when: 'the answer breaks a rule of HTTP, but curl or browsers accept it',
    breaks: [],
  },
} as const satisfies Rules
