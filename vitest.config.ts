import { globSync, readFileSync } from 'node:fs'
import { defineConfig } from 'vitest/config'
import { countLanes } from './test/lab/runner/pool.ts'
import { noCache } from './test/support/binary.ts'
import { longTests } from './test/support/long-tests.ts'
import { tryOffline } from './test/support/offline.ts'
import { TallyReporter } from './test/support/reporter.ts'
import { LongestFirst } from './test/support/sequencer.ts'

// Where this fails, refuse-network.ts only lets the files of `npm test` run.
tryOffline()

// The result must not depend on the settings of the user. The workers inherit these.
process.umask(0o022)
Object.assign(process.env, { TZ: 'UTC', LC_ALL: 'C.UTF-8' })

// Each worker loads hundreds of modules. With this cache, Node.js removes their types and compiles them only once.
process.env.NODE_COMPILE_CACHE ??= `${import.meta.dirname}/node_modules/.cache/compiled`

// The name of a file gives its tier. The name of a project starts with its tier.
const system = ['test/**/*.system.test.ts']
const lab = ['test/**/*.lab.test.ts']
const slow = ['test/**/*.slow.test.ts']
const notPlain = [...system, ...lab, ...slow]

/** Without a network, the error of a query would depend on the machine's resolver. */
const noResolver = ['test/support/no-resolver.ts']

/** These tests depend on durations in guests. Other tests at the same time would distort them. */
const measured = ['test/scenarios/lvs/live.*.test.ts', 'test/integration/{classic-week,owners}/*.test.ts']

/** A file with these words depends on the state of its process, or changes it: timers, handles, signals or the collector. */
const stateful =
  /\b(?:vi\.(?!fn\b)|leftBehind|leftForGood|keepBusy|process\.(?:on\(|once\(|[\w.]+ = ))|kill-children|force-gc/

const files: string[] = globSync('test/**/*.test.ts', { cwd: import.meta.dirname, exclude: notPlain })
const contains = (path: string, pattern: RegExp): boolean =>
  pattern.test(readFileSync(new URL(path, import.meta.url), 'utf8'))

/** Each of these files has a process of its own. The others of `npm test` share processes, because loading the modules takes long. */
const isolated: string[] = files.filter(path => contains(path, stateful))

/** The same for the system tier. */
const isolatedSystem: string[] = globSync(system, { cwd: import.meta.dirname }).filter(path =>
  contains(path, stateful),
)

/** These files may replace a module or one of its exports, so Vitest must load all modules for them. */
const mocking: string[] = isolated.filter(path => contains(path, /\bvi\.(?:mock|doMock|spyOn)\b/))

/** `npm test` only runs a sample of the cases in these files, so the system tier runs them with all cases. */
const sampled: string[] = files.filter(path => contains(path, /\b(?:takeSample|isSampling|testRecordings)\b/))

/** The files without a tier in their name that the system tier runs. */
const sweeps: string[] = [...new Set([...sampled, ...longTests])]

const omitted: string[] = process.env.TEST_SAMPLE === '1' ? [...notPlain, ...longTests] : notPlain

/** Node.js imports these files itself, and runs them faster than Vitest does. But `vi.mock` cannot replace them then. */
const product = new RegExp(`^${RegExp.escape(import.meta.dirname)}/(?:lib|plugins)/`)

/** The same for the helpers of the tests. Vitest still loads the test files and its setup files. */
const helpers = new RegExp(`^${RegExp.escape(import.meta.dirname)}/(?:scripts|test)/(?!.*\\.test\\.ts$)`)

/** `vitest run FOLDER` only runs the tests of `npm test`, because the others need root and can take hours. */
const isTierNamed: boolean = process.argv.some(word => /^--project|\.(?:system|lab|slow)\b/.test(word))

/** Many files with a process of their own wait for sockets. They run after the others, with more workers. */
const mostlyWaiting = { maxWorkers: 5, sequence: { groupOrder: 1 } }

/** Each process must load and optimize the same code again, so there is only one more than a small machine has processors. */
const sharingProcesses = {
  isolate: false,
  maxWorkers: 3,
  server: { deps: { external: [product, helpers] } },
  // The collection of garbage takes less time with more room for young objects.
  execArgv: ['--min-semi-space-size=64', '--max-semi-space-size=64', '--no-parallel-scavenge'],
}

export default defineConfig({
  test: {
    // These limits only end a test that hangs. A busy machine must not reach them.
    testTimeout: 120_000,
    hookTimeout: 120_000,
    expect: { poll: { timeout: 60_000, interval: 20 } },
    pool: 'forks',
    execArgv: ['--import', `${import.meta.dirname}/test/support/resolve-quickly.ts`],
    allowOnly: false,
    env: noCache,
    setupFiles: ['test/support/refuse-network.ts', 'test/support/seed.ts', 'test/support/share-compiled.ts'],
    // More workers than a small machine has processors, because many tests only wait for timeouts, daemons and guests.
    maxWorkers: 4,
    reporters: ['default', new TallyReporter()],
    sequence: { sequencer: LongestFirst },
    // With one server, a project learns from another one which modules Node.js imports, and then has two copies of some.
    sharedViteServer: false,
    projects: [
      {
        extends: true as const,
        test: {
          name: 'plain',
          setupFiles: noResolver,
          include: isolated,
          exclude: [...omitted, ...mocking],
          ...mostlyWaiting,
          server: { deps: { external: [product, helpers] } },
        },
      },
      {
        extends: true as const,
        test: {
          name: 'plain-mocking',
          setupFiles: noResolver,
          include: mocking,
          exclude: omitted,
          ...mostlyWaiting,
        },
      },
      {
        extends: true as const,
        test: {
          name: 'plain-shared',
          setupFiles: noResolver,
          include: ['test/**/*.test.ts'],
          exclude: [...omitted, ...isolated],
          ...sharingProcesses,
        },
      },
      {
        extends: true as const,
        test: {
          name: 'system-sweeps',
          setupFiles: noResolver,
          include: sweeps,
          exclude: isolated,
          ...sharingProcesses,
        },
      },
      {
        extends: true as const,
        test: {
          name: 'system-sweeps-isolated',
          setupFiles: noResolver,
          include: sweeps.filter(path => isolated.includes(path)),
          exclude: mocking,
          maxWorkers: sharingProcesses.maxWorkers,
          server: { deps: { external: [product, helpers] } },
        },
      },
      {
        extends: true as const,
        test: {
          name: 'system-sweeps-mocking',
          setupFiles: noResolver,
          include: sweeps.filter(path => mocking.includes(path)),
          maxWorkers: sharingProcesses.maxWorkers,
        },
      },
      ...[
        { name: 'system', include: system, exclude: isolatedSystem, isolate: false },
        { name: 'system-isolated', include: isolatedSystem },
      ].map(files => ({
        extends: true as const,
        test: { ...files, ...mostlyWaiting, server: { deps: { external: [product, helpers] } } },
      })),
      ...Object.entries({ slow, lab }).map(([name, include]) => ({
        extends: true as const,
        test: {
          name,
          include,
          exclude: measured,
          maxWorkers: 3,
          server: { deps: { external: [product] } },
          sequence: { groupOrder: 2 },
        },
      })),
      ...['lab', 'slow'].map(tier => ({
        // Runs after all other tests, so that they do not disturb its measurements.
        extends: true as const,
        test: {
          name: `${tier}-measured`,
          include: measured.map(pattern => pattern.replace('*', `*${tier}`)),
          server: { deps: { external: [product] } },
          maxWorkers: 1,
          fileParallelism: false,
          maxConcurrency: countLanes({ perProcessor: 3 }),
          testTimeout: 900_000,
          hookTimeout: 180_000,
          sequence: { groupOrder: 3 },
        },
      })),
    ].filter(({ test }) => isTierNamed || test.name.startsWith('plain')),
  },
})
