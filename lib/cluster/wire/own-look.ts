import type { Look } from './look.ts'

/**
 * Reads what writeSavedLook() of this version has written to the private store. Most services of a cluster do that, and the
 * schema for files of other people would double their cost. Returns undefined for a damaged text.
 */
export function readOwnLook(text: string): Look | undefined {
  try {
    return JSON.parse(text, text.includes('{"number":"') ? restoreNumber : undefined).look
  } catch {
    return undefined
  }
}

function restoreNumber(_: string, value: unknown): unknown {
  const { number } = Object(value)
  return ['NaN', 'Infinity', '-Infinity'].includes(number) ? Number(number) : value
}
