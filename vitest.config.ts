import { defineConfig } from 'vitest/config'
import { lanes } from './test/lab/pool.ts'
import { TallyReporter } from './test/support/reporter.ts'
import { LongestFirst } from './test/support/sequencer.ts'

// The result must not depend on the settings of the user. The workers inherit these.
process.umask(0o022)
Object.assign(process.env, { TZ: 'UTC', LC_ALL: 'C.UTF-8' })

// The name of a file gives its tier. The name of a project starts with its tier.
const system = ['test/**/*.system.test.ts']
const lab = ['test/**/*.lab.test.ts']

/** Not every user may make a network namespace, which keeps the queries of the other tiers on this machine. */
const noResolver = ['test/support/no-resolver.ts']

/** These tests measure durations in guests. Other tests at the same time would distort them. */
const measured = ['test/lab/matrix.lab.test.ts']

/** These tests change nothing outside themselves. They share the modules of a process, because loading them takes a third of the time. */
const pure = ['core', 'parsers', 'checks'].map(name => `test/${name}/**/*.test.ts`)

export default defineConfig({
  test: {
    testTimeout: 30_000,
    hookTimeout: 60_000,
    pool: 'forks',
    allowOnly: false,
    setupFiles: ['test/support/seed.ts'],
    // More workers than a small machine has processors, because many tests only wait for timeouts, daemons and guests.
    maxWorkers: 3,
    reporters: ['default', new TallyReporter()],
    sequence: { sequencer: LongestFirst },
    projects: [
      {
        extends: true,
        test: {
          name: 'plain',
          setupFiles: noResolver,
          include: ['test/**/*.test.ts'],
          exclude: [...system, ...lab, ...pure],
        },
      },
      {
        extends: true,
        test: {
          name: 'plain-pure',
          setupFiles: noResolver,
          include: pure,
          exclude: [...system, ...lab],
          isolate: false,
        },
      },
      { extends: true, test: { name: 'system', include: system } },
      { extends: true, test: { name: 'lab', include: lab, exclude: measured } },
      {
        // Runs after all other tests, so that they do not disturb its measurements.
        extends: true,
        test: {
          name: 'lab-measured',
          include: measured,
          maxWorkers: 1,
          fileParallelism: false,
          maxConcurrency: lanes,
          testTimeout: 900_000,
          hookTimeout: 180_000,
          sequence: { groupOrder: 1 },
        },
      },
    ],
  },
})
