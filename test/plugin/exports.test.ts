import { readFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { expect, test } from 'vitest'

const library = join(import.meta.dirname, '../../lib/plugin')
const { exports }: { exports: Record<string, string> } = JSON.parse(
  readFileSync(join(library, 'package.json'), 'utf8'),
)

test.each(Object.entries(exports))('each export of %s has a description', (_, entry) => {
  const statements = [...readFileSync(join(library, entry), 'utf8').matchAll(/\{([^}]*)\} from '([^']*)'/g)]
  const undescribed = statements.flatMap(([, list = '', file = '']) => {
    const source = readFileSync(join(library, dirname(entry), file), 'utf8')
    const names = list.match(/\w+(?=,|\s*$)/g) ?? []
    return names.filter(name => !new RegExp(`\\*/\nexport (?:async )?\\w+\\*? ${name}\\b`).test(source))
  })
  expect(statements.length).toBeGreaterThan(5)
  expect(undescribed).toEqual([])
})
