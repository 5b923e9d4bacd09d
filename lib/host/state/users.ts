/** Finds the users of the monitoring systems on this host, and their state directories. */

import { readdirSync, statSync } from 'node:fs'
import { uniq } from 'es-toolkit/array'
import { attempt, readSystemFile } from '#probes/attempt.ts'
import { helperWorkerStateDirectory } from '#system/privileged-helper.ts'
import {
  findCommonDirectory,
  findOwnId,
  listStateLocations,
  listStored,
  readStored,
  type StateDirectory,
  type StateLocation,
} from './state-directory.ts'
import { makeReadOnly } from './stored-file.ts'

const monitoringUsers: readonly string[] = ['nagios', 'icinga', 'naemon']

/**
 * Returns the user ids of the monitoring systems on this host.
 * The unit of `serve` gives the common directory to its user, so its owner counts too, whatever its name is.
 */
export function listMonitoringIds(): number[] {
  const users: string = readSystemFile('/etc/passwd') ?? ''
  const ids: number[] = monitoringUsers.map(name =>
    Number(new RegExp(`^${name}:[^:]*:(\\d+):`, 'm').exec(users)?.[1]),
  )
  return uniq([...ids, attempt(() => statSync(findCommonDirectory()).uid) ?? 0]).filter(id => id > 0)
}

/**
 * Returns the group that may read what this user saves: that of the monitoring system.
 * root takes that of the common directory's owner, or else of the last of `monitoringUsers`: Icinga's packages may add nagios.
 * Undefined for an ordinary user, whose group may contain everybody.
 */
export function findReadingGroup(): number | undefined {
  const users: string = readSystemFile('/etc/passwd') ?? ''
  const [own, ids] = [findOwnId(), listMonitoringIds()]
  const owner: number | undefined = attempt(() => statSync(findCommonDirectory()).uid)
  const id: number | undefined =
    ids.find(each => each === (own || owner)) ?? (own === 0 ? ids.at(-1) : undefined)
  const [, group] = new RegExp(`^[^:\\n]+:[^:\\n]*:${id}:(\\d+):`, 'm').exec(users) ?? []
  return group === undefined ? undefined : Number(group)
}

/** Returns the state directories of another user. A unit with PrivateTmp has a /var/tmp of its own, inside the real one. */
function listForeignPlaces(owner: number): StateLocation[] {
  const names: string[] = process.env.LVS_CHECKS_CACHE ? [] : (attempt(() => readdirSync('/var/tmp')) ?? [])
  const hidden: StateLocation[] = names
    .filter(name => /^systemd-private-\w+-(?:nagios|icinga|naemon|lvs-checks)/.test(name))
    .map(name => ({ folder: `/var/tmp/${name}/tmp/lvs-checks-${owner}`, owner }))
  return [...listStateLocations(owner), ...hidden]
}

/** Returns the state directories of the metrics units. Each runs as root, with a directory of its own. */
function listPlacesOfMetrics(): StateLocation[][] {
  const names: string[] = process.env.LVS_CHECKS_CACHE ? [] : (attempt(() => readdirSync('/var/cache')) ?? [])
  return names
    .filter(name => name.startsWith('lvs-metrics-'))
    .map(name => [{ folder: `/var/cache/${name}/user-0`, owner: 0 }])
}

function listPlacesOfHelper(): StateLocation[][] {
  const owner: number | undefined = process.env.LVS_CHECKS_CACHE
    ? undefined
    : attempt(() => statSync(helperWorkerStateDirectory).uid)
  return owner === undefined ? [] : [[{ folder: `${helperWorkerStateDirectory}/user-${owner}`, owner }]]
}

/**
 * Returns a read-only state directory for each other user of a monitoring system, for each metrics unit, and for the
 * privileged helper. They are empty for all but root.
 */
export function listMonitoringStateDirectories(): StateDirectory[] {
  return listMonitoringIds()
    .filter(id => id !== findOwnId())
    .map(listForeignPlaces)
    .concat(listPlacesOfMetrics(), listPlacesOfHelper())
    .map(places =>
      makeReadOnly({
        read: async (name, limit) => readStored(name, limit, places),
        list: async prefix => listStored(prefix, places),
      }),
    )
}
