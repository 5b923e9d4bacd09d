import type { TestSpecification } from 'vitest/node'
import { BaseSequencer } from 'vitest/node'

/** Files that take longest, according to a run in CI. They come first, so that no worker waits for one of them at the end. */
const longest = [
  ...[
    'docs/setup',
    'packages/deb-size',
    'packages/deb',
    'peers/peers',
    'e2e/build',
    'daemons/nagios-cluster',
  ],
  // It uses the binary for arm64 that e2e/build has built.
  ...['daemons/icinga-cluster', 'oracle/oracle', 'probe/host/arp', 'packages/arm64', 'e2e/vip-ping'],
  'commands/status/command',
]
  .map(name => `/test/${name}.system.test.ts`)
  .concat(
    ['contract/binary', 'e2e/vip-service', 'probe/host/health-check', 'checks/ipvs-drift/judge'].map(
      name => `/test/${name}.test.ts`,
    ),
  )

/**
 * The longest files first, and those that share a process last, one after the other. Otherwise the order of Vitest, which knows only
 * the size of a file after a new checkout.
 */
export class LongestFirst extends BaseSequencer {
  override async sort(files: TestSpecification[]): Promise<TestSpecification[]> {
    const place = ({ moduleId, project }: TestSpecification) => {
      const index = longest.findIndex(name => moduleId.endsWith(name))
      if (index >= 0) return index
      return project.config.isolate ? longest.length : longest.length + 1
    }
    return (await super.sort(files)).sort((one, other) => place(one) - place(other))
  }
}
