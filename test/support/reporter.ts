import { relative } from 'node:path'
import type { SerializedError } from 'vitest'
import type { Reporter, TestModule, Vitest } from 'vitest/node'

/**
 * The last line is `N passed, N failed, N skipped`. The run fails if a test was skipped or if no test ran, because
 * both would look successful.
 */
export class TallyReporter implements Reporter {
  #vitest: Vitest | undefined

  onInit(vitest: Vitest): void {
    this.#vitest = vitest
  }

  onTestRunEnd(modules: readonly TestModule[], unhandledErrors: readonly SerializedError[]): void {
    const tests = modules.flatMap(module => [...module.children.allTests()])
    const count = (state: string) => tests.filter(test => test.result().state === state).length
    const brokenSuites = modules.flatMap(module => [module, ...module.children.allSuites()])
    const broken = brokenSuites.filter(suite => suite.errors().length > 0).length + unhandledErrors.length
    const [passed, failed, skipped] = [count('passed'), count('failed') + broken, count('skipped')]
    // With -t every other test is skipped on purpose. After a failed hook the tests of its suite count as skipped.
    if (this.#vitest?.config.testNamePattern === undefined && failed === 0) {
      for (const test of tests.filter(test => test.result().state === 'skipped'))
        this.#fail(`a test was skipped: ${relative(process.cwd(), test.module.moduleId)} > ${test.fullName}`)
    }
    if (passed + failed === 0) this.#fail('no test ran')
    process.stdout.write(`${passed} passed, ${failed} failed, ${skipped} skipped\n`)
  }

  #fail(why: string): void {
    process.stdout.write(`failed: ${why}\n`)
    process.exitCode = 1
  }
}
