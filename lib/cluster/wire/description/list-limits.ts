/** The limits of a description. A director needs them also when it loads no schema. */
export const maxListed = {
  addresses: 100,
  listening: 200,
  interfaces: 500,
  mistakes: 40,
  characters: 500,
} as const
