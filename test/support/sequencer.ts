import type { TestSpecification } from 'vitest/node'
import { BaseSequencer } from 'vitest/node'

/** Files that take longest, according to a run in CI. They come first, so that no worker waits for one of them at the end. */
const longest: readonly string[] = [
  ...[
    'night/night',
    'docs/setup',
    'daemons/pager',
    'probe/host/arp',
    'e2e/vip-ping',
    'daemons/cluster',
    'packages/npm',
    'e2e/build',
    'oracle/predictions/predictions',
    'cluster/boot/boot-twice',
    'commands/serve/nagios',
    'packages/deb',
    'packages/bare-host',
    'peers/peers',
    'commands/status/command',
    'lab/pairs/pairs',
    'scenes/ssh',
    'scenes/what-if',
    'cluster/predict/reload/pair',
    'packages/rpm',
    'scenes/started-twice',
    'oracle/oracle',
    'scenes/vmac',
    'releases/upgrade',
    'hostile/limits',
    'scenes/permissions-command',
    'daemons/harness',
    'scenes/own-network',
    'hostile/sudo',
    'scenes/failed-script',
    'scenes/answers',
    'cluster/local-services',
    'cluster/scale',
    'scenes/split-brain',
    'versions/recorder',
    'scenes/real-server',
    'e2e/objects',
    'support/lan',
  ].map(name => `/test/${name}.system.test.ts`),
  ...[
    'e2e/vip-service',
    'contract/pairs/pairs',
    'contract/binary',
    'contract/contract',
    'checks/keepalived-config/secrets',
    'oracle/recorded',
    'scripts/generate',
    'probe/host/health-check',
    'fuzz/fuzz',
    'commands/serve/runner',
    'hostile/limits',
    'support/reporter',
  ].map(name => `/test/${name}.test.ts`),
]

/**
 * The files that share processes come first, because Vitest ends such a process when the next file needs its own. In both groups,
 * the longest files come first. Otherwise the order of Vitest, which knows only the size of a file after a new checkout.
 */
export class LongestFirst extends BaseSequencer {
  override async sort(files: TestSpecification[]): Promise<TestSpecification[]> {
    const group = ({ project }: TestSpecification) => Number(project.config.isolate)
    const place = ({ moduleId }: TestSpecification) => {
      const index = longest.findIndex(name => moduleId.endsWith(name))
      return index >= 0 ? index : longest.length
    }
    return (await super.sort(files)).sort(
      (one, other) => group(one) - group(other) || place(one) - place(other),
    )
  }
}
