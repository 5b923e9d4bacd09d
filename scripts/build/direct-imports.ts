import { readFileSync } from 'node:fs'
import { createRequire } from 'node:module'
import { dirname, join } from 'node:path'
import type { Plugin } from 'esbuild'

/** A name that an entry point of a package exports, with the file that declares it. */
interface Origin {
  readonly file: string
  readonly name: string
}

const originsByEntry = new Map<string, ReadonlyMap<string, Origin>>()

/** `(await import(ENTRY)).name`, or `{ names } = await import(ENTRY)`. The names of one such import come from one file. */
const lazyImport = /(?:\{\s*(\w+)[^{}]*\} = )?await import\(\s*'(@lvs\/[^']*)'\s*\)(?:\)\.(\w+))?/g

/**
 * Replaces each import from an entry point such as `@lvs/host/network` with imports from the files behind it.
 * Otherwise one import would initialize all files of that entry point, also those that a check only loads on demand.
 */
export const importDirectly: Plugin = {
  name: 'import-directly',
  setup({ onLoad }) {
    onLoad({ filter: /\.ts$/, namespace: 'file' }, ({ path }) => ({
      loader: 'ts',
      contents: resolveEntries(path),
    }))
  },
}

/** Returns the source of a file, in which no import leads to a list of exports. */
function resolveEntries(path: string): string {
  const { resolve } = createRequire(path)
  const isList = (specifier: string): boolean => resolve(specifier).includes('/exports/')
  const findOrigin = (specifier: string, name: string): Origin => {
    const origin = originsByEntry.getOrInsertComputed(resolve(specifier), readOrigins).get(name)
    if (origin === undefined) throw new Error(`${path}: ${specifier} does not export '${name}'`)
    return origin
  }
  return readFileSync(path, 'utf8')
    .replace(/^import \{([^}]*)\} from '(@lvs\/[^']*)'/gm, (statement, list: string, specifier: string) => {
      if (!isList(specifier)) return statement
      return splitNames(list)
        .map(([exported, local]) => {
          const { name, file } = findOrigin(specifier, exported)
          return `import { ${name} as ${local} } from ${JSON.stringify(file)}`
        })
        .join('\n')
    })
    .replace(lazyImport, (expression, first: string | undefined, specifier: string, member?: string) => {
      if (!isList(specifier)) return expression
      const { file } = findOrigin(specifier, member ?? first ?? '')
      return expression.replace(`'${specifier}'`, JSON.stringify(file))
    })
}

function readOrigins(entry: string): Map<string, Origin> {
  const statements = readFileSync(entry, 'utf8').matchAll(/^export \{([^}]*)\} from '([^']*)'/gm)
  return new Map(
    statements.flatMap(([, list = '', file = '']) =>
      splitNames(list).map(
        ([name, exported]) => [exported, { file: join(dirname(entry), file), name }] as const,
      ),
    ),
  )
}

/** The values in `a, b as c, type D`, each with its old and its new name. */
function splitNames(list: string): (readonly [string, string])[] {
  return list
    .split(',')
    .map(part => part.trim())
    .filter(each => each !== '' && !each.startsWith('type '))
    .map(each => {
      const [name = '', alias = name] = each.split(' as ')
      return [name, alias]
    })
}
