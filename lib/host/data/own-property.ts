/** The value of a key in a table. A key from outside, such as `constructor`, never finds an inherited property. */
export function getOwn<Value>(table: Readonly<Record<string, Value>>, key: string): Value | undefined {
  return Object.hasOwn(table, key) ? table[key] : undefined
}
