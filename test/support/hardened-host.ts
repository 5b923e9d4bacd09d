import type { BootedHost } from './hosts/systemd.ts'

/** Only members of this group may log in to a hardened host. */
export const loginGroup: string = 'ssh-users'

const limitLogins: string = `groupadd ${loginGroup}
echo 'AllowGroups ${loginGroup}' >/etc/ssh/sshd_config.d/logins.conf`

/** OpenSSH has these types of keys in FIPS mode. */
const keyTypes: string =
  'ecdsa-sha2-nistp256,ecdsa-sha2-nistp384,ecdsa-sha2-nistp521,rsa-sha2-256,rsa-sha2-512'

const refuseEd25519: string = `rm /etc/ssh/ssh_host_ed25519_key*
ssh-keygen -q -t ecdsa -N '' -f /etc/ssh/ssh_host_ecdsa_key
cat >/etc/ssh/sshd_config.d/keys.conf <<END
HostKey /etc/ssh/ssh_host_ecdsa_key
HostKeyAlgorithms ${keyTypes}
PubkeyAcceptedKeyTypes ${keyTypes}
END`

const hideProcesses: string = `echo 'proc /proc proc nosuid,nodev,noexec,hidepid=2 0 0' >>/etc/fstab`

const restrictUmask: string = `sed -i 's/^UMASK.*/UMASK 077/' /etc/login.defs
echo 'session optional pam_umask.so umask=077' >>/etc/pam.d/common-session
echo 'Defaults umask=077' >/etc/sudoers.d/umask`

/** The cache of apt is the mirror of a booted host. Its lists stay, so apt still tries to download. */
const removeMirror: string = `dpkg --purge iputils-arping ndisc6
apt-get clean`

/** Applies settings that security baselines demand, and reboots the host. */
export async function harden(host: BootedHost): Promise<void> {
  await host.shell([limitLogins, refuseEd25519, hideProcesses, restrictUmask, removeMirror].join('\n'))
  await host.reboot()
}
