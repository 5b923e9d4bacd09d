import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { type Run, runProgram } from './binary.ts'
import { copyTemplate, enterRoot, isTemplateComplete, runApt } from './root-template.ts'
import { defaultSystem, type System } from './systems.ts'

/** The root folder of a host with nothing but Debian's required packages and apt. `using` removes it. */
export interface BareRoot extends Disposable {
  readonly path: string
  /** Runs a program in this root, as another process of this host: `runProgram(words, { inside })`. */
  readonly inside: readonly string[]
  /** Installs packages with their recommendations: names from bare-downloads.ts, or paths in this root. */
  install(...packages: readonly string[]): Promise<void>
  run(...words: readonly string[]): Promise<Run>
}

/** Makes a bare root from the template that `npm run test:prepare` has made. */
export async function makeBareRoot(system: System = defaultSystem): Promise<BareRoot> {
  if (!isTemplateComplete(system))
    throw new Error('the bare Debian is missing or outdated: npm run test:prepare')
  const path = mkdtempSync(join(tmpdir(), 'lvs-root-'))
  await copyTemplate(system, path)
  const inside = enterRoot(path)
  return {
    path,
    inside,
    install: (...packages) =>
      runApt(path, 'install', ...packages).catch((error: Error) => {
        throw new Error(
          `${error.message}\nIf a package is missing, add it to test/support/bare-downloads.ts.`,
        )
      }),
    run: (...words) => runProgram(words, { inside }),
    [Symbol.dispose]: () => rmSync(path, { recursive: true, force: true }),
  }
}
