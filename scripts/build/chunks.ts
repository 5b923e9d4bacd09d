/**
 * esbuild splits the checks into chunks along their imports. Here each chunk becomes a function, so that a script and its code
 * cache contain only the chunks that one call needs.
 */
import { basename } from 'node:path'
import type { OutputFile } from 'esbuild'
import { toolLoader } from './apart.ts'

/** The asset with all chunks. */
export const BUNDLE = 'bundle'

/** Functions, as text. The first one starts the program. */
export type Chunks = readonly string[]

/**
 * Turns minified ES modules into functions. An import is read only once, so no module may export a variable that changes.
 * @param entry the name of the module that starts the program
 */
export function makeChunks(modules: readonly OutputFile[], entry: string): Chunks {
  const isEntry = ({ path }: OutputFile) => basename(path) === entry
  const files = [...modules.filter(isEntry), ...modules.filter(each => !isEntry(each))]
  const names = files.map(({ path }) => `./${basename(path)}`)
  const load = (name: string) =>
    names.includes(name) ? `load(${names.indexOf(name)})` : `require("${name}")`
  return files.map(({ text }) => `(require,asset,load,tool)=>{${rewriteModule(text, load)}}`)
}

/** Other forms of import and export remain, so that the script does not compile and the build fails. */
function rewriteModule(text: string, load: (name: string) => string): string {
  const rename = (list: string, order: string) => list.replace(/([\w$]+) as ([\w$]+)/g, order)
  const bind = (list: string, from: string) => `var${rename(list, '$1:$2')}=${load(from)}`
  return text
    .replace(/\bimport"(\.\/[\w.-]+|node:\w+)"/g, (_, from) => load(from))
    .replace(/\bimport(\{[\w$ ,]*\})from"(.+?)"/g, (_, list, from) => bind(list, from))
    .replace(/\bimport\("(.+?)"\)/g, (_, from) => `(async()=>${load(from)})()`)
    .replace(/\bexport(\{[\w$ ,]*\});\n$/, (_, list) => `return${rename(list, '$2:$1')}`)
    .replace(/\bexport default (?=[\w$]+\(\);\n$)/, 'return ')
}

/** Wraps code in the function that the binary calls. `asset` returns an asset. */
export function wrap(code: string): string {
  return `(function(require,module,exports,asset){${code}})`
}

const chunkLoader = [
  `function read([at,length]){return require("node:vm").runInThisContext(asset("${BUNDLE}").toString("latin1",at,at+length),"lvs-checks.js")}`,
  'function load(id){var chunk=chunks[id];return loaded[id]??=(Array.isArray(chunk)?read(chunk):chunk)(require,asset,load,tool)??{}}',
].join('')

/** A script with all these chunks. Its function returns an array, with an entry for each chunk that it loads. */
export function joinAll(chunks: Chunks): string {
  return wrap(`${toolLoader}${chunkLoader}var loaded=[],chunks=[${chunks.join(',')}];load(0);return loaded`)
}

/** A script with the selected chunks. For each other one, it contains the place in the asset with all chunks. */
export function joinSelected(chunks: Chunks, selected: ReadonlySet<number>): string {
  const all = joinAll(chunks)
  const locate = (chunk: string) => `[${all.indexOf(chunk)},${chunk.length}]`
  return joinAll(chunks.map((chunk, id) => (selected.has(id) ? chunk : locate(chunk))))
}
