/** Reads the JSON output of programs such as ip and nft without trusting its types. */

import { parseAddress } from '#addresses/address.ts'

/** An object in the JSON output of a program. Each field is checked when it is read. */
export type Fields = Readonly<Record<string, unknown>>

/** undefined if the text is not JSON. */
export function parseJson(text: string): unknown {
  try {
    return JSON.parse(text)
  } catch {
    return undefined
  }
}

/** The objects of a JSON list; undefined for any other text. */
export function parseObjects(text: string): readonly Fields[] | undefined {
  const value = parseJson(text)
  return Array.isArray(value) && value.every(isObject) ? value : undefined
}

/** Reads each object of a JSON list. undefined if `read` does not understand one. A filter of old versions of ip leaves empty objects. */
export function readEach<T>(text: string, read: (fields: Fields) => T | undefined): T[] | undefined {
  const values = parseObjects(text)?.filter(isFilled).map(read)
  return values?.every(each => each !== undefined) ? values : undefined
}

export function isFilled(fields: Fields): boolean {
  return Object.keys(fields).length > 0
}

/** Returns the objects in a JSON list, or none if the value is no list. */
export function objectsIn(value: unknown): readonly Fields[] {
  return Array.isArray(value) ? value.filter(isObject) : []
}

/** Returns the value if it is a string. */
export function textIn(value: unknown): string | undefined {
  return typeof value === 'string' ? value : undefined
}

/** Returns the canonical text of an address; undefined for any other value. */
export function addressIn(value: unknown): string | undefined {
  return parseAddress(textIn(value) ?? '')?.text
}

export function numberIn(value: unknown): number | undefined {
  return typeof value === 'number' && Number.isFinite(value) ? value : undefined
}

/** Returns the strings in a JSON list, or none if the value is no list. */
export function textsIn(value: unknown): readonly string[] {
  return Array.isArray(value) ? value.filter(each => typeof each === 'string') : []
}

/** True for a JSON object, false for a list or any other value. */
export function isObject(value: unknown): value is Fields {
  return typeof value === 'object' && value !== null && !Array.isArray(value)
}
