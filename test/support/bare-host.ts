import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import type { Host } from './hosts/host.ts'
import { makeHost } from './hosts/namespaces.ts'
import { copyTemplate, isTemplateComplete, runApt } from './root-template.ts'
import { defaultSystem, type System } from './systems.ts'

/**
 * A host with nothing but Debian's required packages and apt. It shares the network and the processes of the test.
 * `await using` removes its files.
 */
export interface BareHost extends Host {
  /** Its root folder on this machine. */
  readonly folder: string
  /** Installs packages with their recommendations: names from bare-downloads.ts, or paths in this root. */
  install(...packages: readonly string[]): Promise<void>
}

/** Copies its files from the template that `npm run test:prepare` has made. */
export async function makeBareHost(system: System = defaultSystem): Promise<BareHost> {
  if (!isTemplateComplete(system))
    throw new Error('the bare Debian is missing or outdated: npm run test:prepare')
  const path = mkdtempSync(join(tmpdir(), 'lvs-root-'))
  await copyTemplate(system, path)
  const host: Host = await makeHost('bare', { root: path, isolate: 'mounts' })
  return {
    ...host,
    folder: path,
    install: (...packages) =>
      runApt(path, 'install', ...packages).catch((error: Error) => {
        throw new Error(
          `${error.message}\nIf a package is missing, add it to test/support/bare-downloads.ts.`,
        )
      }),
    [Symbol.asyncDispose]: async () => {
      await host[Symbol.asyncDispose]()
      rmSync(path, { recursive: true, force: true })
    },
  }
}
