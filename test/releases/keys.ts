/** The paths of all keys in a JSON value: `causes[].rule`. */
export function listKeys(value: unknown, path = ''): string[] {
  if (Array.isArray(value)) return value.flatMap(each => listKeys(each, `${path}[]`))
  if (typeof value !== 'object' || value === null) return []
  return Object.entries(value).flatMap(([key, each]) => {
    const own = path === '' ? key : `${path}.${key}`
    return [own, ...listKeys(each, own)]
  })
}

export interface Schema {
  readonly properties?: Readonly<Record<string, Schema>>
  readonly additionalProperties?: Schema | boolean
  readonly items?: Schema | boolean
  readonly anyOf?: readonly Schema[]
  readonly enum?: readonly unknown[]
}

/** The same for a JSON schema, with the words that a key takes. `*` is a name that the user chooses. */
export function listSchemaKeys(schema: Schema | boolean | undefined, path = ''): string[] {
  if (typeof schema !== 'object') return []
  const below = (key: string): string => (path === '' ? key : `${path}.${key}`)
  return [
    ...Object.entries(schema.properties ?? {}).flatMap(([key, each]) => [
      below(key),
      ...listSchemaKeys(each, below(key)),
    ]),
    ...listSchemaKeys(schema.additionalProperties, below('*')),
    ...listSchemaKeys(schema.items, `${path}[]`),
    ...(schema.anyOf ?? []).flatMap(each => listSchemaKeys(each, path)),
    ...(schema.enum ?? []).map(word => `${path} takes ${JSON.stringify(word)}`),
  ]
}
