/** The paths of all keys in a JSON value, each once: `causes[].rule`. */
export function listKeys(whole: unknown): string[] {
  const paths = new Set<string>()
  const visit = (value: unknown, path: string): void => {
    if (Array.isArray(value)) for (const each of value) visit(each, `${path}[]`)
    else if (typeof value === 'object' && value !== null)
      for (const [key, each] of Object.entries(value)) {
        const own: string = path === '' ? key : `${path}.${key}`
        paths.add(own)
        visit(each, own)
      }
  }
  visit(whole, '')
  return [...paths]
}

export interface Schema {
  readonly properties?: Readonly<Record<string, Schema>>
  readonly additionalProperties?: Schema | boolean
  readonly items?: Schema | boolean
  readonly anyOf?: readonly Schema[]
  readonly oneOf?: readonly Schema[]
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
    ...(schema.anyOf ?? schema.oneOf ?? []).flatMap(each => listSchemaKeys(each, path)),
    ...(schema.enum ?? []).map(word => `${path} takes ${JSON.stringify(word)}`),
  ]
}
