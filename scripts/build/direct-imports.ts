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

/**
 * Replaces each import from an entry point such as `@lvs/checks/probe` with imports from the files behind it.
 * Otherwise one import would initialize all files of that entry point, also those that a check only loads on demand.
 */
export const importDirectly: Plugin = {
  name: 'import-directly',
  setup({ onLoad }) {
    onLoad({ filter: /\.ts$/, namespace: 'file' }, ({ path }) => ({
      loader: 'ts',
      contents: readFileSync(path, 'utf8').replace(
        /^import \{([^}]*)\} from '(@lvs\/[^']*)'/gm,
        (statement, list: string, specifier: string) => {
          const entry = createRequire(path).resolve(specifier)
          if (!entry.includes('/exports/')) return statement
          const origins = originsByEntry.getOrInsertComputed(entry, readOrigins)
          return splitNames(list)
            .map(([exported, local]) => {
              const origin = origins.get(exported)
              if (origin === undefined) throw new Error(`${specifier} does not export ${exported}`)
              return `import { ${origin.name} as ${local} } from ${JSON.stringify(origin.file)}`
            })
            .join('\n')
        },
      ),
    }))
  },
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
