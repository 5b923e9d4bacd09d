import { readFileSync } from 'node:fs'
import { dirname, join, relative } from 'node:path'
import { fileURLToPath } from 'node:url'
import { type BuildOptions, build, type Plugin } from 'esbuild'
import { isAgentCheck } from '../../lib/core/ssh-call.ts'
import type { Range } from './compile-ranges.ts'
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
  define: { 'import.meta.main': 'false', 'process.getBuiltinModule': 'require' },
  // Code in vm.Script cannot use import(), so esbuild turns it into a lazy require.
  supported: { 'dynamic-import': false },
} satisfies BuildOptions

/** The reader of keepalived.conf would be half of the bundle of these checks, but they need it only for --config. */
const seldomReadConfig = ['check_vip_service', 'check_vip_ping']
const configReader = ['keepalived/read.ts', 'files/config-files.ts'] as const

/** The program, with all commands and checks. */
export function bundleProgram(): Promise<string> {
  return bundle({
    ...asFunction,
    entryPoints: [join(root, 'plugins/lvs-checks.ts')],
    external: lazyLibraries,
  })
}

/**
 * One check alone starts faster, because V8 prepares each function of a script.
 * @param other a second check in the same script
 */
export function bundleCheck(name: string, other?: string): Promise<string> {
  const external = [
    ...lazyLibraries,
    ...(isAgentCheck(name) ? [] : ['*/door/call.ts', '*/door/result.ts']),
    ...(seldomReadConfig.includes(name) ? configReader.map(file => `*/${file}`) : []),
  ]
  const orOther: string =
    other === undefined
      ? ''
      : `if (calledCheck === '${other}') import('./plugins/${other}.ts').then(each => mainOf(each.check)); else`
  const contents = `import { mainOf } from './lib/runtime/main.ts'
    import { check } from './plugins/${name}.ts'
    ${orOther} mainOf(check)`
  return bundle({ ...asFunction, stdin: { contents, resolveDir: root }, external })
}

/** The key of the agent allows nothing that needs these files. */
const notForAgent = ['take-look.ts', 'relay/gather.ts', 'check_lvs_failover.ts']

/** The usual call of a director makes no diagnosis. So these functions load their files when they are called. */
const lateFunctions: Readonly<Record<string, string>> = {
  '../lib/cluster/model/cluster.ts': 'makeCluster',
  '../lib/cluster/tell/cluster-check.ts': 'judgeCluster',
}

const loadLate: Plugin = {
  name: 'load-late',
  setup({ onResolve, onLoad }) {
    onResolve({ filter: /^\.\.\/lib\/cluster\// }, ({ path, kind }) =>
      kind === 'import-statement' && path in lateFunctions ? { path, namespace: 'late' } : undefined,
    )
    onLoad({ filter: /./, namespace: 'late' }, ({ path }) => ({
      contents: `export const ${lateFunctions[path]} = (...given) => require('${path}').${lateFunctions[path]}(...given)`,
      resolveDir: join(root, 'plugins'),
    }))
  },
}

/** `ranges` has the places of the files in `unreachedByWarmCalls`. */
export async function bundleAgent(): Promise<{ readonly text: string; readonly ranges: Range[] }> {
  const { text, inputs } = await bundleWithInputs({
    plugins: [loadLate],
    ...asFunction,
    entryPoints: [join(root, 'scripts/build/agent-main.ts')],
    external: [...lazyLibraries, ...notForAgent.map(file => `*/${file}`)],
  })
  // The helpers of esbuild come before the first file.
  let end: number = text.lastIndexOf(asFunction.footer.js)
  const ranges: Range[] = inputs.toReversed().flatMap(([file, bytes]): Range[] => {
    end -= bytes
    return unreachedByWarmCalls.some(start => file.startsWith(start)) ? [[end, end + bytes]] : []
  })
  return { text, ranges }
}

export function bundleForward(): Promise<string> {
  return bundle({
    ...asFunction,
    entryPoints: [join(root, 'scripts/build/forward-main.ts')],
    external: ['agent'],
  })
}

export function bundleKeeper(): Promise<string> {
  return bundle({ ...asFunction, entryPoints: [join(root, 'scripts/build/keeper-main.ts')] })
}

/** What a quick script has of check_lvs_cluster. quick-main.ts explains these scripts, and sea-main.ts chooses one. */
interface Quick {
  /** Of all files behind import(), it contains only these. */
  readonly imports: readonly string[]
  /** It also lacks these files. quick-gap.ts has their exports. */
  readonly gaps: readonly string[]
}

const reading: readonly string[] = [
  'lib/cluster/gather.ts',
  'lib/probe/files/file.ts',
  'lib/probe/files/store.ts',
]

export const quickScripts = {
  'quick-result': {
    imports: [...reading, 'lib/cluster/relay/gather.ts'],
    gaps: ['lib/cluster/model/cluster.ts', 'lib/cluster/tell/cluster-check.ts'],
  },
  'quick-look': {
    imports: [...reading, 'lib/cluster/take-look.ts', 'lib/cluster/look/generated.ts'],
    gaps: [],
  },
} as const satisfies Record<string, Quick>

export function bundleQuick({ imports, gaps }: Quick): Promise<string> {
  const gap: string = join(root, 'scripts/build/quick-gap.ts')
  const leaveGaps: Plugin = {
    name: 'leave-gaps',
    setup({ onResolve, onLoad }) {
      onResolve({ filter: /\.ts$/ }, ({ path, resolveDir, kind }) => {
        const file: string = relative(root, join(resolveDir, path))
        if (kind !== 'dynamic-import') return gaps.includes(file) ? { path: gap } : undefined
        return imports.includes(file) ? undefined : { path: 'gap', namespace: 'gap' }
      })
      onLoad({ filter: /^gap$/, namespace: 'gap' }, () => ({
        contents: "import { giveUp } from './scripts/build/quick-gap.ts'; giveUp()",
        resolveDir: root,
      }))
    },
  }
  return bundle({
    ...asFunction,
    entryPoints: [join(root, 'scripts/build/quick-main.ts')],
    external: ['check_lvs_cluster'],
    plugins: [leaveGaps],
  })
}

/** The bundles that sea-main.ts loads on demand, by name. */
export async function bundleLazyParts(): Promise<Map<string, string>> {
  const reader = `export * from './lib/parsers/${configReader[0]}'
    export * from './lib/probe/${configReader[1]}'`
  const bundles = new Map([['config-reader', await bundleModule(reader)]])
  for (const name of lazyLibraries)
    bundles.set(
      name,
      await bundleModule(`module.exports = require('${name}')`, name === 'mysql2' ? [replaceParts] : []),
    )
  return bundles
}

/** Its function returns the exports. */
function bundleModule(contents: string, plugins: Plugin[] = []): Promise<string> {
  return bundle({
    ...asFunction,
    plugins,
    stdin: { contents, resolveDir: root },
    banner: { js: `${asFunction.banner.js}var module={};` },
    footer: { js: `return module.exports${asFunction.footer.js}` },
  })
}

/** The first lines of the binary. */
export function bundleSeaMain(): Promise<string> {
  return bundle({ entryPoints: [join(root, 'scripts/build/sea-main.ts')] })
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
    metafile: true,
    absWorkingDir: root,
  })
  const text: string = outputFiles?.[0]?.text ?? ''
  if (!/^[\x00-\x7f]+$/.test(text)) throw new Error('the bundle is empty or has characters other than ASCII')
  const files = Object.values(metafile.outputs).flatMap(({ inputs }) => Object.entries(inputs))
  return { text, inputs: files.map(([file, { bytesInOutput }]) => [file, bytesInOutput]) }
}
