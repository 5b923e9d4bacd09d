import type { Instance } from './design.ts'

export const instance = (number: number): Instance => ({
  number,
  vips: [`198.51.100.${10 + number}`],
  favourite: 'd1',
  weight: 0,
  lines: [],
})
