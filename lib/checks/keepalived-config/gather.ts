import { defaultConfigs } from '@lvs/host/keepalived'
import {
  type ConfigLocation,
  filesOf,
  locateConfig,
  readFiles,
  readLocated,
  unknownVersion,
} from '@lvs/host/keepalived-conf'
import { type Outcome, type Probes, success } from '@lvs/host/probes'
import type { Deadline } from '@lvs/plugin'
import type { Backups } from '#shared/backup/facts.ts'
import { listScripts } from '#shared/backup/files.ts'
import { compareWithBackup } from '#shared/backup/gather.ts'
import type { ConfigFacts } from './facts.ts'
import { toReading } from './file/gather/remarks.ts'
import { allowForUnknownFiles } from './file/gather/unknown-files.ts'
import { findFailingVersion, noteUnknownVersion } from './file/gather/version.ts'
import { type FilePlace, keepCertain } from './host/gather/files.ts'
import { lintHost } from './host/gather/gather.ts'
import { runTest } from './keepalived-test/gather.ts'
import type { ConfigGiven } from './options.ts'
import { gatherPeer } from './pair/gather/gather.ts'
import { gatherRunning } from './running/gather.ts'

/**
 * Reads the configuration and all that it is compared with. Mistakes are found here, because the facts must not contain
 * the passwords of a configuration.
 */
export async function gatherConfig(
  options: ConfigGiven,
  probes: Probes,
  deadline: Deadline,
): Promise<ConfigFacts> {
  const { peer, backup } = options
  const located = await locate(options, probes)
  if (!located.ok) return { path: defaultConfigs[0], reading: located }
  const { path, configId, namespace, root, manager, isDraft } = located.value
  // The keepalived of this host does not read the file of another one. The runtime applies --keepalived-version.
  const files = options.copy
    ? await probes.configFiles(path, configId, deadline, unknownVersion, 'another host')
    : await readLocated(located.value, probes, deadline)
  if (!files.ok) return { path, reading: files }
  noteUnknownVersion(files.value, manager?.isContainer === true, probes)
  const config = allowForUnknownFiles(readFiles(files.value), options.copy)
  const { model } = config.read
  const global = { ...model.global, netNamespace: namespace ?? model.global.netNamespace }
  // Where keepalived finds its scripts and users. `root` is /proc/PID/root of a running container.
  const place = root ?? (manager?.isContainer ? 'stopped container' : 'host')
  const lint = (where: FilePlace) => lintHost({ ...model, global }, options, where, probes, deadline)
  const found = config.readable ? await lint(place) : []
  // `isDraft`: no keepalived uses this file, so it may be meant for the container or for the host.
  const ofHost = isDraft && found.length > 0 ? keepCertain(found, await lint('host'), probes) : found
  const tested = { path, copy: options.copy, isContained: place !== 'host' }
  const reading = { ...toReading(config, ofHost), failingVersion: findFailingVersion(config, options.copy) }
  // A tracked script that may move the VIPs by stopping keepalived counts as a --preference: its weight need not move them.
  const stoppingScripts: string[] = reading.remarks.flatMap(({ rule, values, about }) =>
    rule === 'script-stops-keepalived' && values?.movesVips !== 'no' ? (about?.trackers ?? []) : [],
  )
  const ofPair: ConfigGiven = { ...options, preference: [...options.preference, ...stoppingScripts] }
  const isTracked = (name: string): boolean =>
    model.instances.some(({ candidate }) =>
      (candidate?.conduct?.watches ?? candidate?.trackers)?.some(watch => watch.name === name),
    )
  const unknownPreferences: string[] = options.preference.filter(name => !isTracked(name))
  const compareBackups = async (copy: string): Promise<Backups> => {
    const scripts = await listScripts(model.scripts, !options.copy && place === 'host', probes)
    return compareWithBackup([...filesOf(files.value.sources), ...scripts], copy, probes, deadline)
  }
  return {
    path,
    configId,
    ...(unknownPreferences.length > 0 && { unknownPreferences }),
    reading: success(reading),
    running: await gatherRunning(located.value, model, reading.remarks, probes, deadline),
    peer: peer === undefined ? undefined : await gatherPeer(config, peer, ofPair, probes, deadline),
    backup: backup === undefined ? undefined : await compareBackups(backup),
    test: options['keepalived-test'] ? await runTest(config, ofHost, tested, probes, deadline) : undefined,
  }
}

/** Locates keepalived.conf. For a copy, it ignores the keepalived of this host, which knows nothing about it. */
async function locate(
  { config, 'config-id': configId, copy }: ConfigGiven,
  probes: Probes,
): Promise<Outcome<ConfigLocation>> {
  if (!copy) return locateConfig({ config, configId }, probes)
  const path = config ?? defaultConfigs[0]
  return success({
    path,
    source: path,
    configId,
    namespace: undefined,
    origin: 'request',
    running: undefined,
  })
}
