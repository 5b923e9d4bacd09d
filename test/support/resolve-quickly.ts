import { type ResolveFnOutput, registerHooks } from 'node:module'

// Each process of the tests loads up to 1,400 modules of ours. For each import, Node.js would examine the file and search for
// its package.json, which takes a third of that time. Our imports name their files in full, and tsc verifies them.

const lib: string = new URL('../../lib/', import.meta.url).href
const packages = new Map<string, ResolveFnOutput>()

registerHooks({
  resolve(specifier, context, resolve) {
    const parent: string = context.parentURL ?? ''
    if (!parent.startsWith(lib)) return resolve(specifier, context)
    const [name] = parent.slice(lib.length).split('/')
    if (specifier.startsWith('#')) return ofSource(`${lib}${name}/${specifier.slice(1)}`)
    if (specifier.startsWith('@lvs/'))
      return {
        ...packages.getOrInsertComputed(specifier, () => resolve(specifier, context)),
        shortCircuit: true,
      }
    return specifier.endsWith('.ts') ? ofSource(new URL(specifier, parent).href) : resolve(specifier, context)
  },
})

function ofSource(url: string): ResolveFnOutput {
  return { url, format: 'module-typescript', shortCircuit: true }
}
