/** Saves the configuration that keepalived has loaded, without its secrets. After an edit, no file shows it any more. */

import { resolve } from 'node:path'
import { checksum, checksumOfSecret } from '@lvs/host/data'
import { readHostName } from '@lvs/host/files'
import type { Checker, ConfigLocation, Model, VirtualServer, VrrpInstance } from '@lvs/host/keepalived-conf'
import type { Probes } from '@lvs/host/probes'
import { openStored, type StoredFile, storedFiles } from '@lvs/host/state'
import { version } from '#version.ts'

/** The parts of a configuration that are saved. Its scripts are not, because their arguments may be secret. */
export type SavedModel = Pick<Model, 'global' | 'instances' | 'syncGroups' | 'virtualServers'>

export interface SavedConfig {
  /** The version of this program. Another one saves the model again, as soon as keepalived has loaded the present file. */
  readonly version: string
  readonly model: SavedModel
  /** When the check began that has read these files, in milliseconds since the epoch. */
  readonly readAt?: number
}

/** Opens the stored file. A check works without it, so its failures are no gaps. */
export async function openSavedConfig(
  { path, configId }: ConfigLocation,
  { global }: Model,
  probes: Probes,
): Promise<StoredFile<SavedConfig>> {
  // Containers may share a state directory.
  const host: string = await readHostName(probes)
  const key: number = checksum(JSON.stringify([host, resolve(path), configId, global.version]))
  return openStored<SavedConfig>(storedFiles.loadedConfig, `${key}`, { store: probes.store })
}

/** Removes the passwords, and replaces the request (`question`) of each health check by a weak checksum in its `subject`. */
export function removeSecrets({ global, instances, syncGroups, virtualServers }: Model): SavedConfig {
  const withoutPassword = ({ authentication, hmac, hmacSecrets, ...rest }: VrrpInstance): VrrpInstance => ({
    ...rest,
    authentication: authentication && { ...authentication, password: '' },
  })
  const withoutRequest = (checker: Checker): Checker => ({
    ...checker,
    question: undefined,
    subject: identify(checker),
  })
  const model: SavedModel = {
    global,
    instances: instances.map(withoutPassword),
    syncGroups,
    virtualServers: mapCheckers(virtualServers, withoutRequest),
  }
  return { version, model }
}

/**
 * Completes a saved model with the scripts of the present one, and with the requests of its unchanged health checks.
 * The other health checks lose their address, so that nothing repeats them.
 */
export function completeModel(saved: SavedModel, present: Model): Model {
  const checkers: Checker[] = present.virtualServers.flatMap(({ realServers }) =>
    realServers.flatMap(real => real.checkers),
  )
  const byIdentity = new Map(checkers.map(checker => [identify(checker), checker]))
  const complete = (checker: Checker): Checker => {
    const same: Checker | undefined = byIdentity.get(checker.subject ?? '')
    return { ...checker, address: same?.address, question: same?.question, subject: same?.subject }
  }
  return { ...present, ...saved, virtualServers: mapCheckers(saved.virtualServers, complete) }
}

/** True if two models only differ in the files and lines of their settings. The keys that end in "mark" hold those. */
export function isSameModel(one: SavedModel, other: SavedModel): boolean {
  const format = (model: SavedModel): string =>
    JSON.stringify(model, (key: string, value: unknown) =>
      /mark$/i.test(key) && key !== 'fwmark' ? undefined : value,
    )
  return format(one) === format(other)
}

function identify({ type, address, port, question }: Checker): string {
  return [type, address, port, checksumOfSecret(JSON.stringify(question ?? null))].join(' ')
}

function mapCheckers(
  blocks: readonly VirtualServer[],
  change: (checker: Checker) => Checker,
): VirtualServer[] {
  return blocks.map(block => ({
    ...block,
    realServers: block.realServers.map(real => ({ ...real, checkers: real.checkers.map(change) })),
  }))
}
