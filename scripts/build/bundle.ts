import { createHash } from 'node:crypto'
import { dirname, join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { type BuildOptions, build, type OutputFile } from 'esbuild'
import { leaveApart, toolsEntry } from './apart.ts'
import { type Chunks, joinAll, makeChunks, wrap } from './chunks.ts'
import { parserAsAsset } from './http-parser.ts'

export const root = dirname(dirname(dirname(fileURLToPath(import.meta.url))))

/** Code in the form that the binary contains. */
export interface Bundle {
  readonly text: string
  /** The hash of the code. */
  readonly hash: string
}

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

/** Bundles the checks, and separately the tools that only people use. */
export async function bundleChecks(): Promise<{
  readonly chunks: Chunks
  readonly checks: Bundle
  readonly tools: Bundle
}> {
  const apart = new Set<string>()
  const modules = await run({
    entryPoints: [join(root, 'plugins/lvs-checks.ts')],
    format: 'esm',
    splitting: true,
    outdir: root,
    define: { 'import.meta.main': 'false' },
    plugins: [parserAsAsset, leaveApart(root, apart)],
  })
  const [tools] = await run({
    stdin: { contents: toolsEntry(apart), resolveDir: root },
    // Code in vm.Script cannot use import(), so esbuild turns it into a lazy require.
    supported: { 'dynamic-import': false },
    plugins: [parserAsAsset],
  })
  const chunks = makeChunks(modules, 'lvs-checks.js')
  return { chunks, checks: makeBundle(joinAll(chunks)), tools: makeBundle(wrap(tools?.text ?? '')) }
}

/** The first lines of the binary. */
export async function bundleSeaMain(): Promise<Bundle> {
  const [main] = await run({ entryPoints: [join(root, 'scripts/build/sea-main.ts')] })
  return makeBundle(main?.text)
}

async function run(options: BuildOptions): Promise<OutputFile[]> {
  return (await build({ ...shared, ...options })).outputFiles ?? []
}

function makeBundle(text = ''): Bundle {
  if (!/^[\x00-\x7f]+$/.test(text)) throw new Error('the bundle is empty or has characters other than ASCII')
  return { text, hash: createHash('sha256').update(text).digest('hex') }
}
