import type { TestSpecification } from 'vitest/node'
import { BaseSequencer } from 'vitest/node'

/** Files that take longest. They come first, so that no worker waits for one of them at the end. */
const longest: readonly string[] = [
  ...[
    'integration/traffic-replay/real/hour',
    'integration/night/night',
    'releases/running-upgrade',
    'integration/satellites/failover',
    'docs/guide',
    'docs/setup',
    'docs/classic',
    'docs/guide-ipvs',
    'releases/setup-upgrade',
  ].map(name => `/test/${name}.slow.test.ts`),
  ...[
    // These mostly wait.
    'host/network/arp/arp',
    'integration/binary/vip-ping',
    'oracle/predictions/predictions',
    'integration/keepalived/vmac',
    'integration/keepalived/started-twice',
    'integration/keepalived/own-network',
    'integration/keepalived/failed-script',
    'security/hostile/sudo',
    // These compute more.
    'integration/keepalived/harmless',
    'security/hostile/limits',
    'security/secrets/markers/cluster',
    'integration/binary/build',
    // Otherwise these files would come last, and the processors would be idle at the end.
    'oracle/oracle',
    'checks/keepalived-config/secrets',
    'releases/upgrade',
    'releases/corpus',
    'releases/agents',
    'integration/keepalived/answers',
    'integration/keepalived/split-brain',
    'oracle/versions/recorder',
    'oracle/rulesets/rulesets',
  ].map(name => `/test/${name}.system.test.ts`),
  // These files without a tier are small, so Vitest would start them last.
  ...[
    'cluster/laws/laws',
    'cluster/first-lines',
    'scenarios/random-changes/replay',
    'cluster/one-model',
    'host/requests/hang-up',
    'cluster/commands/objects/wording',
    'integration/binary/each-check',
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
