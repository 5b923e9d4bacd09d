/** A notify script may set a director up for its role. Then a standby rightly differs from the MASTER. */

import { state } from '@lvs/plugin'
import type { Finding } from '#findings.ts'
import type { Interface } from '#parsers/host/interface.ts'
import { findScript, type NotifyScript } from '#parsers/keepalived/election-settings.ts'
import type { VrrpInstance } from '#parsers/keepalived/model.ts'

/**
 * Returns the notify script if this host is the standby of all instances.
 * If the host is also a real server, it has the VIPs on another interface, which does not count.
 */
export function findStandbyScript(
  instances: readonly VrrpInstance[],
  interfaces: readonly Interface[],
): NotifyScript | undefined {
  const lacks = (vip: string, device: string | undefined): boolean =>
    interfaces.some(
      ({ name, addresses }) => name === device && addresses.every(address => address.address !== vip),
    )
  const isStandby = ({ vips, interface: own }: VrrpInstance): boolean =>
    vips.length > 0 && vips.every(({ address, device = own?.value }) => lacks(address, device))
  return instances.every(isStandby) ? findScript(instances) : undefined
}

/** Reports as OK what a notify script may change at a failover. `seen` describes what would be a problem on the MASTER. */
export function reportLeftToScript(seen: string, { keyword, program }: NotifyScript): Finding {
  return state('OK', `${seen} on this standby; not checked: whether ${keyword} ${program} changes that`)
}
