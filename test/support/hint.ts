import { type Hint, spellHint } from '../../lib/core/action.ts'

/** Matches actions whose words and commands contain this. */
export function hintWith(expected: string | RegExp): unknown {
  return {
    asymmetricMatch: (hint: Hint | undefined) => {
      const spelled = spellHint(hint) ?? ''
      return typeof expected === 'string' ? spelled.includes(expected) : expected.test(spelled)
    },
    toString: () => `a hint with ${expected}`,
  }
}
