import { type Run, runBinary } from './binary.ts'
import type { Host } from './hosts/host.ts'

/** Runs `lvs-checks permissions` on a host as root. */
export function findMissing(host: Host, ...argv: readonly string[]): Promise<Run> {
  return runBinary('lvs-checks', ['permissions', ...argv], { inside: host.enter })
}

/** Gives a host its own copy of /etc, with its own accounts. The reader of its door gets a store that ends with the host. */
export async function copyEtc(host: Host): Promise<void> {
  await host.shell(`mkdir /run/etc /run/work /run/keepalived.d
    mount --bind /etc/keepalived /run/keepalived.d
    umount /etc/keepalived
    mount -t overlay overlay -o lowerdir=/etc,upperdir=/run/etc,workdir=/run/work /etc
    mount --bind /run/keepalived.d /etc/keepalived
    mkdir /run/cache /run/cache-work
    mount -t overlay overlay -o lowerdir=/var/cache,upperdir=/run/cache,workdir=/run/cache-work /var/cache`)
}
