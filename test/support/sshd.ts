import { readFileSync, writeFileSync } from 'node:fs'
import { fileURLToPath } from 'node:url'
import type { Host } from './hosts/host.ts'
import { copyEtc } from './permissions.ts'
import type { NeedName } from './requirements.ts'
import { until } from './until.ts'

const dist = fileURLToPath(new URL('../../dist', import.meta.url))

/** What the machine must have for the functions of this file. */
export const sshNeeds = [
  'netns',
  'busybox',
  'sshd',
  'sudo',
  'binaries',
  'reachable',
] as const satisfies readonly NeedName[]

/**
 * Gives a host its own accounts, homes and state, and links the built checks into its /usr/local/bin.
 * Call it before the other functions. The home of root is /run/own, and mails go to a file.
 */
export async function prepareForSsh(host: Host): Promise<void> {
  await copyEtc(host)
  await host.shell(`for each in /home /usr/sbin /var/lib; do
      mkdir -p /run/layers$each/upper /run/layers$each/work
      chmod --reference=$each /run/layers$each/upper
      mount -t overlay overlay -o lowerdir=$each,upperdir=/run/layers$each/upper,workdir=/run/layers$each/work $each
    done
    rm -rf /var/cache/lvs-checks /var/lib/lvs-checks-ssh /usr/sbin/sendmail
    mount -t tmpfs -o mode=755 none /usr/local/bin
    ln -s ${dist}/lvs-checks ${dist}/check_* /usr/local/bin
    mkdir -p -m 700 /run/own /run/own/.ssh
    sed -i '/^root:/s|:/root:|:/run/own:|' /etc/passwd
    echo '127.0.1.1 ${host.name}' >/run/hosts; echo '127.0.0.1 localhost' >>/run/hosts; mount --bind /run/hosts /etc/hosts
    printf '#!/bin/sh\\ncat >>/run/mail\\n' >/usr/sbin/sendmail; chmod 755 /usr/sbin/sendmail
    install -m 666 /dev/null /run/mail`)
}

/** The number of mails that sudo has sent on this host. */
export function countMails(host: Host): number {
  return readFileSync(host.path('/run/mail'), 'utf8').match(/^Subject:/gm)?.length ?? 0
}

/** Makes the key of root on the monitoring host, and returns its public part. */
export async function makeRootKey(host: Host): Promise<string> {
  return (
    await host.shell(`ssh-keygen -q -t ed25519 -N '' -f ~root/.ssh/id_ed25519; cat ~root/.ssh/id_ed25519.pub`)
  ).trim()
}

/** Lets a key log in as a user. Creates the user if it is missing. */
export async function allowKey(host: Host, user: string, key: string): Promise<void> {
  await host.shell(`id ${user} >/dev/null 2>&1 || useradd -l -m -s /bin/bash -p '*' ${user}
    install -d -m 700 -o ${user} ~${user}/.ssh
    echo '${key}' >>~${user}/.ssh/authorized_keys`)
}

/** Starts a real sshd with a new host key, in place of one that runs. It ends with its host. */
export async function startSshd(host: Host, settings = ''): Promise<void> {
  writeFileSync(
    host.path('/etc/ssh/sshd_config'),
    `${settings}\nHostKey /etc/ssh/ssh_host_ed25519_key\nPasswordAuthentication no\nKbdInteractiveAuthentication no\nKexAlgorithms curve25519-sha256\n`,
  )
  const isListening = async () => (await host.shell('ss -Hltnp')).includes('"sshd"')
  await host.shell('[ ! -e /run/sshd.pid ] || kill $(cat /run/sshd.pid)')
  await until('sshd to end', async () => ((await isListening()) ? undefined : true))
  await host.shell(`rm -f /etc/ssh/ssh_host_*; ssh-keygen -q -t ed25519 -N '' -f /etc/ssh/ssh_host_ed25519_key
    mkdir -p /run/sshd; /usr/sbin/sshd`)
  await until('sshd to listen', async () => ((await isListening()) ? true : undefined))
}

/** Root of the monitoring host knows the current key of a host, and no other one for this name or address. */
export async function trustHost(monitor: Host, host: Host, name: string): Promise<void> {
  const key: string = readFileSync(host.path('/etc/ssh/ssh_host_ed25519_key.pub'), 'utf8').trim()
  await monitor.shell(
    `cd ~root/.ssh; touch known_hosts; { grep -vF '${name} ' known_hosts || true; echo '${name} ${key}'; } >new; mv new known_hosts`,
  )
}
