import { dirname, join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { type BuildOptions, build } from 'esbuild'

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
const lazyLibraries = ['dns-packet', 'undici']

/** The binary calls this function. */
const asFunction = {
  banner: { js: '(function(require){' },
  footer: { js: '})' },
  define: { 'import.meta.main': 'false' },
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

/** One check alone starts faster, because V8 prepares each function of a script. Only `lvs-checks explain` loads remedies. */
export function bundleCheck(name: string): Promise<string> {
  const external = [
    ...lazyLibraries,
    '*/remedies.ts',
    ...(seldomReadConfig.includes(name) ? configReader.map(file => `*/${file}`) : []),
  ]
  const contents = `import { mainOf } from './lib/runtime/main.ts'
    import { check } from './plugins/${name}.ts'
    mainOf(check)`
  return bundle({ ...asFunction, stdin: { contents, resolveDir: root }, external })
}

/** The bundles that sea-main.ts loads on demand, by name. */
export async function bundleLazyParts(): Promise<Map<string, string>> {
  const reader = `export * from './lib/parsers/${configReader[0]}'
    export * from './lib/probe/${configReader[1]}'`
  const bundles = new Map([['config-reader', await bundleModule(reader)]])
  for (const name of lazyLibraries)
    bundles.set(name, await bundleModule(`module.exports = require('${name}')`))
  return bundles
}

/** Its function returns the exports. */
function bundleModule(contents: string): Promise<string> {
  return bundle({
    ...asFunction,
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
  const text: string = (await build({ ...shared, ...options })).outputFiles?.[0]?.text ?? ''
  if (!/^[\x00-\x7f]+$/.test(text)) throw new Error('the bundle is empty or has characters other than ASCII')
  return text
}
