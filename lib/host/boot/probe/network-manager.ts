/** Records what NetworkManager sets up at boot, as effects in `programs`. It activates no profile. */

import { addAddress, addGateway, type BootChange } from '../parse/commands.ts'
import { connectionFields, parseConnections } from '../parse/network-files.ts'
import type { Programs } from './call.ts'
import type { BootOrigin } from './effect.ts'

const maxProfiles = 100

/** Follows the start of NetworkManager. Only root may read its files, but every user may query it with nmcli. */
export async function startNetworkManager(service: BootOrigin, programs: Programs): Promise<void> {
  const { files, effects } = programs
  const listed = await files.ask('nmcli', '-t', '-e', 'no', '-f', connectionFields, 'connection', 'show')
  if (listed === undefined && service.obstacle === undefined)
    for (const path of await files.expand('/etc/NetworkManager/system-connections/*', 'network'))
      effects.mentionFile((await files.read(path, 'network')) ?? '', path, service)
  const all = parseConnections(listed ?? '')
  if (all.length > maxProfiles) files.noteExcess('network', maxProfiles, 'profiles of NetworkManager')
  const fields =
    'connection.interface-name,ipv4.method,ipv4.addresses,ipv6.addresses,ipv4.gateway,ipv6.gateway'
  const profiles = []
  for (const profile of all.slice(0, maxProfiles)) {
    const shown: string =
      (await files.ask('nmcli', '-e', 'no', '-g', fields, 'connection', 'show', profile.uuid)) ?? ''
    const [name, method, ...values] = shown.split('\n')
    profiles.push({ ...profile, name: name || profile.device, method, values })
  }
  for (const { uuid, isAutomatic, device, file, name, method, values } of profiles) {
    // Of two profiles for one interface, a boot activates only one.
    const hasRival: boolean = profiles.some(
      other => other.uuid !== uuid && other.isAutomatic && other.name === name,
    )
    const origin: BootOrigin = {
      ...service,
      place: file,
      isSure: service.isSure && device !== '' && !hasRival,
      obstacle: isAutomatic ? service.obstacle : { reason: 'not automatic', name: uuid, detail: 'nmcli' },
    }
    const addresses: string[] = values.slice(0, 2).flatMap(each => each.split(', '))
    const changes: BootChange[] = [
      { kind: 'interface', name },
      ...(method === 'auto' ? [{ kind: 'lease' as const, name }] : []),
      ...addresses.flatMap(address => addAddress(address, name)),
      ...values.slice(2).flatMap(addGateway),
    ]
    for (const change of changes) programs.apply([change], origin)
  }
}
