import { build, type Plugin } from 'esbuild'
import { root } from '../../scripts/build/bundle.ts'
import { importDirectly } from '../../scripts/build/direct-imports.ts'

const skipLazy: Plugin = {
  name: 'skip-lazy',
  setup: ({ onResolve }) =>
    onResolve({ filter: /./ }, ({ kind }) => (kind === 'dynamic-import' ? { external: true } : undefined)),
}

/** The files that the binary contains for these entry points: all, or only those that it loads at the start. */
export async function listBundled(entryPoints: string[], which: 'all' | 'at the start'): Promise<string[]> {
  const { metafile } = await build({
    entryPoints,
    plugins: which === 'all' ? [importDirectly] : [skipLazy, importDirectly],
    bundle: true,
    write: false,
    outdir: 'unused',
    format: 'esm',
    metafile: true,
    platform: 'node',
    absWorkingDir: root,
  })
  return Object.keys(metafile.inputs)
}
