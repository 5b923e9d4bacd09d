import { readFileSync } from 'node:fs'
import { createRequire } from 'node:module'
import { dirname, relative } from 'node:path'
import { fileURLToPath } from 'node:url'
import { type BuildOptions, build, type Plugin } from 'esbuild'
import { isAgentCheck } from '../../lib/checks/core/ssh-call.ts'
import type { SourceRange } from './compile-ranges.ts'
import { importDirectly } from './direct-imports.ts'
import { unreachedByWarmCalls } from './warm-calls.ts'

export const root = dirname(dirname(dirname(fileURLToPath(import.meta.url))))

const shared = {
  bundle: true,
  write: false,
  minify: true,
  format: 'cjs',
  platform: 'node',
  target: 'node26',
  // The binary reads its bundle as Latin-1, which needs no decoding. So the bundle may contain only ASCII.
  charset: 'ascii',
  legalComments: 'none',
  logLevel: 'silent',
} as const satisfies BuildOptions

/** Few calls need these libraries. Each has its own bundle, which sea-main.ts loads when a script requires it. */
const lazyLibraries = ['dns-packet', 'undici', 'pg', 'mysql2']

/** The code that replaces large parts of mysql2. Its texts are UTF-8, and it gets its TLS from us. */
export const replacedParts: Readonly<Record<string, string>> = {
  'aws-ssl-profiles': '',
  'generate-function': '',
  '../constants/errors.js': '',
  'iconv-lite': `exports.getDecoder = () => ({ write: bytes => bytes.toString(), end() {} })
    exports.getEncoder = () => ({ write: text => Buffer.from(text), end() {} })`,
}

const replaceParts: Plugin = {
  name: 'replace-parts',
  setup({ onResolve, onLoad }) {
    // esbuild does not escape the characters of a regular expression.
    onLoad({ filter: /\/mysql2\/.*\.js$/, namespace: 'file' }, ({ path }) => ({
      contents: readFileSync(path, 'utf8').replaceAll('\uffff', '\\uffff'),
    }))
    onResolve({ filter: /./ }, ({ path, importer }) =>
      path in replacedParts && importer.includes('/mysql2/') ? { path, namespace: 'replaced' } : undefined,
    )
    onLoad({ filter: /./, namespace: 'replaced' }, ({ path }) => ({ contents: replacedParts[path] }))
  },
}

/** The binary calls this function. `calledCheck` is the name of the check that it was called as. */
const asFunction = {
  banner: { js: '(function(require,calledCheck){' },
  footer: { js: '})' },
  // Only this `require` lets a module of Node use its code cache: see late-optimizing.ts.
  define: { 'process.getBuiltinModule': 'require' },
  // Code in vm.Script cannot use import(), so esbuild turns it into a lazy require.
  supported: { 'dynamic-import': false },
} satisfies BuildOptions

/** The same for an entry file with exports. Its function returns them. */
const asModule = {
  ...asFunction,
  banner: { js: `${asFunction.banner.js}var module={};` },
  footer: { js: `return module.exports${asFunction.footer.js}` },
} satisfies BuildOptions

/** What a script has instead of a file behind import(): a gap that throws an error, or another script. */
type Substitute = 'gap' | 'config-reader'

/** @param choose gets the path of a file in the repository, and returns undefined to keep the file */
function substituteImports(choose: (file: string) => Substitute | undefined): Plugin {
  return {
    name: 'substitute-imports',
    setup({ onResolve, onLoad }) {
      onResolve({ filter: /^[.#]|^@lvs\// }, ({ path, importer, kind }) => {
        if (kind !== 'dynamic-import') return undefined
        const chosen: Substitute | undefined = choose(relative(root, createRequire(importer).resolve(path)))
        if (chosen === undefined) return undefined
        return chosen === 'gap' ? { path: chosen, namespace: 'gap' } : { path: chosen, external: true }
      })
      onLoad({ filter: /^gap$/, namespace: 'gap' }, () => ({
        contents: "import { giveUp } from './scripts/build/gap.ts'; giveUp()",
        resolveDir: root,
      }))
    },
  }
}

/** The program, with all commands and checks. */
export function bundleProgram(): Promise<string> {
  return bundle({ ...asFunction, entryPoints: ['plugins/lvs-checks.ts'], external: lazyLibraries })
}

/** The checks that ask from outside never use the privileged helper, and seldom read keepalived.conf. */
const forOutsideChecks: Readonly<Record<string, Substitute>> = {
  'lib/checks/runtime/privileged-helper/call.ts': 'gap',
  'lib/checks/runtime/privileged-helper/result.ts': 'gap',
  'lib/checks/parsers/keepalived/read.ts': 'config-reader',
  'lib/checks/probe/files/config-files.ts': 'config-reader',
  'lib/checks/probe/host/ipvs-rules.ts': 'config-reader',
  'lib/checks/runtime/config-notes.ts': 'config-reader',
}

/** One check alone starts faster, because V8 prepares each function of a script. */
export function bundleCheck(name: string): Promise<string> {
  if (name === 'check_lvs_cluster')
    return bundle({ ...asFunction, entryPoints: ['scripts/build/cluster-main.ts'], external: lazyLibraries })
  return bundle({
    ...asFunction,
    entryPoints: [`plugins/${name}.ts`],
    external: lazyLibraries,
    plugins: isAgentCheck(name) ? [] : [substituteImports(file => forOutsideChecks[file])],
  })
}

/** `ranges` has the places of the files in `unreachedByWarmCalls`. */
export async function bundleAgent(): Promise<{ readonly text: string; readonly ranges: SourceRange[] }> {
  const { text, inputs } = await bundleWithInputs({
    ...asFunction,
    entryPoints: ['scripts/build/agent-main.ts'],
    external: lazyLibraries,
    // The key of the agent does not allow it to ask other hosts.
    plugins: [substituteImports(file => (file === 'lib/cluster/take-snapshot.ts' ? 'gap' : undefined))],
  })
  // The helpers of esbuild come before the first file.
  let end: number = text.lastIndexOf(asFunction.footer.js)
  const ranges: SourceRange[] = inputs.toReversed().flatMap(([file, bytes]): SourceRange[] => {
    end -= bytes
    return unreachedByWarmCalls.some(start => file.startsWith(start)) ? [[end, end + bytes]] : []
  })
  return { text, ranges }
}

export function bundleForward(): Promise<string> {
  return bundle({
    ...asFunction,
    entryPoints: ['scripts/build/forward-main.ts'],
    external: ['agent'],
  })
}

export function bundleSupervisor(): Promise<string> {
  return bundle({ ...asFunction, entryPoints: ['scripts/build/supervisor-main.ts'] })
}

const reading: readonly string[] = [
  'lib/cluster/gather.ts',
  'lib/checks/probe/files/file.ts',
  'lib/checks/probe/files/state-directory.ts',
]

/**
 * Of all files behind import(), a quick script contains only these. So a new import() cannot let it write a file or ask a host.
 * quick.ts explains these scripts, and sea-main.ts chooses one.
 */
export const quickScripts = {
  'quick-result': [...reading, 'lib/cluster/relay/gather.ts'],
  'quick-snapshot': [...reading, 'lib/cluster/take-snapshot.ts', 'lib/cluster/collect/generated.ts'],
} as const satisfies Record<string, readonly string[]>

export function bundleQuick(name: string, allowed: readonly string[]): Promise<string> {
  return bundle({
    ...asFunction,
    entryPoints: [`scripts/build/${name}-main.ts`],
    external: ['check_lvs_cluster'],
    plugins: [substituteImports(file => (allowed.includes(file) ? undefined : 'gap'))],
  })
}

/** The bundles that sea-main.ts loads on demand, by name. */
export async function bundleLazyParts(): Promise<Map<string, string>> {
  const reader: string = await bundle({ ...asModule, entryPoints: ['scripts/build/config-reader-main.ts'] })
  const bundles = new Map([['config-reader', reader]])
  for (const name of lazyLibraries) {
    const stdin = { contents: `module.exports = require('${name}')`, resolveDir: root }
    bundles.set(name, await bundle({ ...asModule, stdin, plugins: name === 'mysql2' ? [replaceParts] : [] }))
  }
  return bundles
}

/** The first lines of the binary. */
export function bundleSeaMain(): Promise<string> {
  return bundle({ entryPoints: ['scripts/build/sea-main.ts'] })
}

async function bundle(options: BuildOptions): Promise<string> {
  return (await bundleWithInputs(options)).text
}

/** `inputs` has each file with its bytes in the text, in their order. */
async function bundleWithInputs(
  options: BuildOptions,
): Promise<{ text: string; inputs: [string, number][] }> {
  const { outputFiles, metafile } = await build({
    ...shared,
    ...options,
    plugins: [...(options.plugins ?? []), importDirectly],
    metafile: true,
    absWorkingDir: root,
  })
  const text: string = outputFiles?.[0]?.text ?? ''
  if (!/^[\x00-\x7f]+$/.test(text)) throw new Error('the bundle is empty or has characters other than ASCII')
  const files = Object.values(metafile.outputs).flatMap(({ inputs }) => Object.entries(inputs))
  return { text, inputs: files.map(([file, { bytesInOutput }]) => [file, bytesInOutput]) }
}
