import { readFileSync } from 'node:fs'
import { createRequire } from 'node:module'
import { dirname, relative } from 'node:path'
import { fileURLToPath } from 'node:url'
import { type BuildOptions, build, type Plugin } from 'esbuild'
import { parts } from '../../lib/checks/registry.ts'
import { programScript } from './choose.ts'
import { importDirectly } from './direct-imports.ts'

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

/** Replaces each file behind import() with a gap that throws an error, unless `isKept` is true for its path in the repository. */
function omitImports(isKept: (file: string) => boolean): Plugin {
  return {
    name: 'omit-imports',
    setup({ onResolve, onLoad }) {
      onResolve({ filter: /^[.#]|^@lvs\// }, ({ path, importer, kind }) => {
        if (kind !== 'dynamic-import') return undefined
        const file: string = relative(root, createRequire(importer).resolve(path))
        return isKept(file) ? undefined : { path: 'gap', namespace: 'gap' }
      })
      onLoad({ filter: /^gap$/, namespace: 'gap' }, () => ({
        contents: "import { giveUp } from './scripts/build/gap.ts'; giveUp()",
        resolveDir: root,
      }))
    },
  }
}

/** All scripts of the binary, by name. A small script starts faster, because V8 prepares each function in it. */
export async function bundleScripts(): Promise<Map<string, string>> {
  const entries: (readonly [name: string, file: string])[] = [
    [programScript, 'scripts/build/program-main.ts'],
    ['ssh-command', 'scripts/build/forward-main.ts'],
    ['supervisor', 'scripts/build/supervisor-main.ts'],
    ...Object.keys(parts).map(name => [name, `plugins/${name}.ts`] as const),
  ]
  const scripts = new Map<string, string>()
  const external: string[] = ['agent', ...lazyLibraries]
  for (const [name, file] of entries)
    scripts.set(name, await bundle({ ...asFunction, entryPoints: [file], external }))
  // An agent asks no other host.
  const plugins: Plugin[] = [omitImports(file => file !== 'lib/cluster/run/take-snapshot.ts')]
  const entryPoints: string[] = ['scripts/build/agent-main.ts']
  scripts.set('agent', await bundle({ ...asFunction, entryPoints, external, plugins }))
  for (const [name, allowed] of Object.entries(quickScripts))
    scripts.set(name, await bundleQuick(name, allowed))
  for (const name of lazyLibraries) {
    const stdin = { contents: `module.exports = require('${name}')`, resolveDir: root }
    scripts.set(name, await bundle({ ...asModule, stdin, plugins: name === 'mysql2' ? [replaceParts] : [] }))
  }
  return scripts
}

const reading: readonly string[] = [
  'lib/cluster/run/gather.ts',
  'lib/host/files/file.ts',
  'lib/host/state/state-directory.ts',
]

/**
 * Of all files behind import(), a quick script contains only these. So a new import() cannot let it write a file or ask a host.
 * quick.ts explains these scripts, and choose.ts chooses one.
 */
export const quickScripts = {
  'quick-result': [...reading, 'lib/cluster/relay/gather.ts'],
  'quick-snapshot': [...reading, 'lib/cluster/run/take-snapshot.ts', 'lib/cluster/collect/generated.ts'],
} as const satisfies Record<string, readonly string[]>

export function bundleQuick(name: string, allowed: readonly string[]): Promise<string> {
  return bundle({
    ...asFunction,
    entryPoints: [`scripts/build/${name}-main.ts`],
    external: [programScript],
    plugins: [omitImports(file => allowed.includes(file))],
  })
}

/** The first lines of the binary. */
export function bundleSeaMain(): Promise<string> {
  return bundle({ entryPoints: ['scripts/build/sea-main.ts'] })
}

/** The warm-up as one file, because an emulator would need minutes to load the TypeScript. */
export function bundleWarmUp(): Promise<string> {
  return bundle({ entryPoints: ['scripts/build/warm-up.ts'] })
}

async function bundle(options: BuildOptions): Promise<string> {
  const { outputFiles } = await build({
    ...shared,
    ...options,
    plugins: [...(options.plugins ?? []), importDirectly],
    absWorkingDir: root,
  })
  const text: string = outputFiles?.[0]?.text ?? ''
  if (!/^[\x00-\x7f]+$/.test(text)) throw new Error('the bundle is empty or has characters other than ASCII')
  return text
}
