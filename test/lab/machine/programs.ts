import { join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { build, type OutputFile } from 'esbuild'

/** The folder that is shared with a guest. */
export const scripts = fileURLToPath(new URL('../guest', import.meta.url))

/** The programs for Node in a guest, each bundled in one file: a guest does not have the files of the project. */
let programs: Promise<readonly OutputFile[]> | undefined
export function bundlePrograms(): Promise<readonly OutputFile[]> {
  programs ??= build({
    entryPoints: [join(scripts, 'agent.ts'), join(scripts, 'clients.ts')],
    ...{ bundle: true, write: false, outdir: scripts, logLevel: 'silent' },
    ...{ format: 'cjs', platform: 'node', target: 'node26' },
  }).then(({ outputFiles }) => outputFiles)
  return programs
}
