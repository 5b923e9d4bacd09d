import { join } from 'node:path'
import { build } from 'esbuild'

/** recorder.ts as one file, for a host without this project. */
export async function bundleRecorder(): Promise<Buffer> {
  const { outputFiles } = await build({
    entryPoints: [join(import.meta.dirname, 'recorder.ts')],
    ...{ bundle: true, write: false, minify: true, logLevel: 'error' },
    ...{ format: 'cjs', platform: 'node', target: 'node26' },
  })
  return Buffer.from(outputFiles[0]?.contents ?? [])
}
