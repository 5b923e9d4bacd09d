import { writeFileSync } from 'node:fs'
import type { BootedHost } from './hosts/systemd.ts'
import { allowKey, makeRootKey, trustHost } from './sshd.ts'

/** Lets root of the monitoring host log in to each host, by its name and by its address. */
export async function allowLogins(
  monitor: BootedHost,
  hosts: readonly BootedHost[],
  user: string = 'root',
): Promise<void> {
  const key: string = await makeRootKey(monitor)
  for (const host of hosts) {
    await allowKey(host, user, key)
    await trustHost(monitor, host, `${host.name},${host.address}`)
  }
}

/** Debian's default key exchange doubles the CPU time of a login. Do not use this in a test that measures that time. */
export function useCheapKeyExchange(monitor: BootedHost): void {
  writeFileSync(monitor.path('/etc/ssh/ssh_config.d/cheap.conf'), 'KexAlgorithms curve25519-sha256\n')
}
