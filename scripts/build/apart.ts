/**
 * Moves `lvs-checks explain`, `objects`, `permissions` and the plan of a cluster, with their libraries, from the bundle to an asset. The binary reads
 * an asset only on demand.
 */
import { relative, resolve } from 'node:path'
import type { Plugin } from 'esbuild'

/** The name of this asset. */
export const TOOLS = 'tools'

/** Modules in lib/ that few calls need. */
const tools = /\/(?:objects\/objects|explain\/explain|permissions\/permissions|remedies|whole-cluster)\.ts$/

/** Defines `tool` in the first lines of the bundle: it loads the asset and returns the exports of a module. */
export const toolLoader = `var tools;function tool(path){if(tools===undefined){var made={exports:{}};new(require("node:vm").Script)(asset("${TOOLS}").toString("latin1"),{filename:"lvs-checks-tools.js"}).runInThisContext()(require,made,made.exports,asset);tools=made.exports}return tools[path]()}`

/**
 * @param root the project's folder
 * @param asked collects the path of each module that was moved
 */
export function leaveApart(root: string, asked: Set<string>): Plugin {
  return {
    name: 'apart',
    setup: build => {
      build.onResolve({ filter: tools }, ({ path, resolveDir, kind }) => {
        if (kind !== 'dynamic-import') return undefined
        const name = relative(root, resolve(resolveDir, path))
        asked.add(name)
        return { path: name, namespace: 'apart' }
      })
      build.onLoad({ filter: /./, namespace: 'apart' }, ({ path }) => ({
        contents: `module.exports = tool(${JSON.stringify(path)})`,
      }))
    },
  }
}

/** The first lines of the asset: its modules by path, loaded on demand. */
export function toolsEntry(names: Iterable<string>): string {
  const lines = [...names]
    .sort()
    .map(name => `${JSON.stringify(name)}: () => require(${JSON.stringify(`./${name}`)}),`)
  return `module.exports = {\n${lines.join('\n')}\n}\n`
}
