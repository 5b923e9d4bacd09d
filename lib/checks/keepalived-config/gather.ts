import { readFiles } from '../../parsers/keepalived/read-config.ts'
import { unknownVersion } from '../../parsers/keepalived/version.ts'
import type { Deadline } from '../../probe/deadline.ts'
import { success } from '../../probe/outcome.ts'
import type { Probes } from '../../probe/probes.ts'
import { gatherBackup } from './backup/gather.ts'
import type { ConfigFacts } from './facts.ts'
import { toReading } from './file/gather/remarks.ts'
import { allowForUnknownFiles } from './file/gather/unknown-files.ts'
import { lintHost } from './host/gather/gather.ts'
import { runTest } from './keepalived-test/gather.ts'
import type { ConfigGiven } from './options.ts'
import { gatherPeer } from './pair/gather/gather.ts'

/**
 * Reads the configuration and all that it is compared with. Mistakes are found here, because the facts must not contain
 * the passwords of a configuration.
 */
export async function gatherConfig(
  options: ConfigGiven,
  probes: Probes,
  deadline: Deadline,
): Promise<ConfigFacts> {
  const { config: path, peer, backup } = options
  // The keepalived of this host does not read the file of another one.
  const version = options['keepalived-version'] ?? (options.copy ? unknownVersion : undefined)
  const owner = options.copy ? 'another host' : 'this host'
  const files = await probes.configFiles(path, options['config-id'], deadline, version, owner)
  if (!files.ok) return { path, reading: files }
  const config = allowForUnknownFiles(readFiles(files.value), options.copy)
  const ofHost = config.readable ? await lintHost(config.read.model, options, probes, deadline) : []
  return {
    path,
    reading: success(toReading(config, ofHost)),
    peer: peer === undefined ? undefined : await gatherPeer(config, peer, options, probes, deadline),
    backup: backup === undefined ? undefined : await gatherBackup(config, backup, probes, deadline),
    test: options['keepalived-test'] ? await runTest(config, ofHost, options, probes, deadline) : undefined,
  }
}
