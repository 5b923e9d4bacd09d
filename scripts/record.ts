/** `npm run record` renews what `npm test` replays. Most programs need root. Scenarios: `npm run lab -- --record NAME`. */
import { runSubcommand } from './subcommand.ts'

runSubcommand('record', {
  checks: { about: 'the runs behind the examples in docs/checks/', file: 'test/docs/record-checks.ts' },
  examples: {
    about: 'the snapshots behind the examples of the manual',
    file: 'test/docs/record.ts',
    needsOffline: true,
  },
  habits: {
    about: 'what keepalived does with the lines of tutorials',
    file: 'test/checks/habits/record.ts',
    needsOffline: true,
  },
  keepalived: {
    about: 'the logs and the answers of one version of keepalived',
    file: 'test/oracle/versions/record.ts',
  },
  operations: {
    about: 'docs/reference/operations.md, with real clients',
    file: 'test/lab/operations/record.ts',
  },
  readers: { about: 'the sources that the checks read', file: 'test/checks/readers/record.ts' },
  release: {
    about: 'all that this version writes, for the tests of later ones',
    file: 'test/releases/record.ts',
  },
  screenshot: {
    about: 'the picture of the README; --record first plays it again',
    file: 'scripts/screenshot.ts',
    needsOffline: true,
  },
  'shared-causes': {
    about: 'the snapshots of pools that fail together',
    file: 'test/cluster/record-shared-causes.ts',
    needsOffline: true,
  },
  traffic: {
    about: "the kernel's lists of connections, with slow and failing real servers",
    file: 'test/lab/traffic/record.ts',
  },
})
