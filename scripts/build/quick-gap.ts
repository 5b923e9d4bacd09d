/** This replaces all code that the quick script lacks. */
export let hasGivenUp: boolean = false

export function giveUp(): never {
  hasGivenUp = true
  throw new Error('this call needs the whole check')
}

export { giveUp as judgeCluster, giveUp as makeCluster }
