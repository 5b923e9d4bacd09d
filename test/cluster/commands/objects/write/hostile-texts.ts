import fc from 'fast-check'

/** Characters with a special meaning for one of the programs, and ordinary ones. */
const characters = [
  ...'!;$\\\'"`|&<>(){}[]*?~#%=, :\t',
  '$$',
  '\\!',
  '\\;',
  '$HOME',
  '$ARG1$',
  'a',
  'B',
  '7',
  'ä',
  '€',
]
const texts = fc
  .array(fc.constantFrom(...characters), { minLength: 1, maxLength: 12 })
  .map(each => each.join(''))
export const some = fc.sample(texts, { numRuns: 300, seed: 1 })
