export let hasGivenUp: boolean = false

/** giveUp replaces all code that a script lacks. */
export function giveUp(): never {
  hasGivenUp = true
  throw new Error('this call needs the whole check')
}
