/** A booted Debian host with IPVS: systemd runs in a guest of its own, which has a cable to the switch of the other hosts. */
import { quoteWord } from '../../../lib/plugin/text/shell-word.ts'
import { bootGuest, type Guest } from '../../lab/machine/guest.ts'
import type { Run } from '../binary.ts'
import { hostRootOf } from '../host-root.ts'
import { until } from '../until.ts'
import type { Host } from './host.ts'
import { RemoteHost } from './kernel.ts'
import { describeHosts, describeInterfaces } from './systemd.ts'
import { completePlan, type Plan, type Wiring } from './wiring.ts'

/** A test reaches this limit in seconds only if something is wrong, however busy the machine is. */
const patience: number = 600

/**
 * Boots a host of the plan with one link, without our package. It returns when systemd has started all units.
 * @param hub the switch of the network with this plan
 * @param prepare a script that runs before the boot, in the root directory of the host. It still sees /share and /host of the guest.
 */
export async function bootWithIpvs<Name extends string>(
  hub: Host,
  plan: Plan<Name>,
  name: Name,
  prepare: string = '',
): Promise<Host> {
  const all: Wiring[] = completePlan(plan)
  const wiring: Wiring | undefined = all.find(wiring => wiring.name === name)
  const [link] = wiring?.links ?? []
  if (wiring === undefined || link === undefined) throw new Error(`${name} has no link in the plan`)
  await hub.shell(`ip tuntap add ${link.port} mode tap; ip link set ${link.port} master ${link.segment} up`)
  await using stack = new AsyncDisposableStack()
  const enter: string[] = ['nsenter', '--target', `${hub.pid}`, '--net']
  const guest: Guest = stack.use(await bootGuest({ cable: { tap: link.port, enter } }))
  const { exitCode, stderr } = await guest.run('lab', startSystemd(wiring, link.mac, all, prepare), patience)
  if (exitCode !== 0) throw new Error(`${name} does not boot: ${stderr}`)
  const host = new SystemdGuest(guest, name)
  const isUp = async (): Promise<true | undefined> =>
    /^(running|degraded)$/m.test((await host.run(['systemctl', 'is-system-running', '--wait'])).stdout) ||
    undefined
  await until(`systemd of ${name} to start its units`, isUp, patience)
  stack.move()
  return host
}

/** The disk of the host is a layer in memory above the files of all booted hosts. */
const startSystemd = (
  wiring: Wiring,
  mac: string,
  all: readonly Wiring[],
  prepare: string,
): string => `modprobe -a ipv6 ip_vs
ip link set eth0 address ${mac}
mkdir /lab/disk
mount -t tmpfs -o mode=755 none /lab/disk
cd /lab/disk
mkdir upper work root
mount -t overlay -o 'lowerdir=/host${hostRootOf()},upperdir=upper,workdir=work' overlay root
cd root
echo ${wiring.name} >etc/hostname
busybox tr -d - </proc/sys/kernel/random/uuid >etc/machine-id
printf '127.0.0.1 localhost\\n%s\\n' '${describeHosts(all)}' >etc/hosts
echo '${describeInterfaces(wiring)}' >etc/network/interfaces.d/eth0
cp /boot/config-* boot
mkdir -p usr/lib/modules
mount --bind /usr/lib/modules usr/lib/modules
# systemd must not get the consoles, because the guest gets its commands through one of them.
mount -t tmpfs -o mode=755 none dev
cp -a /dev/null /dev/zero /dev/full /dev/random /dev/urandom /dev/tty /dev/ptmx dev
ssh-keygen -q -t ed25519 -N '' -C ${wiring.name} -f etc/ssh/ssh_host_ed25519_key
# This root has no file capabilities, and this kernel has no nf_tables for IPv4.
chmod u+s usr/bin/ping usr/bin/arping usr/bin/ndisc6
for each in iptables ip6tables; do chroot . update-alternatives --quiet --set $each /usr/sbin/$each-legacy; done
# Without guest/fork.c, each program that a check starts would cost more than the check.
cp /share/fork.so usr/lib
echo /usr/lib/fork.so >etc/ld.so.preload
ln -s /dev/null etc/systemd/system/kmod-static-nodes.service
${prepare}
mkfifo /lab/up
unshare --mount --uts --pid --fork sh -ec 'mount -t proc proc proc
  busybox pivot_root . mnt
  umount -l /mnt
  echo >&3
  exec env -i container=lab /lib/systemd/systemd 3>&-' </dev/null >/dev/null 2>&1 3>/lab/up &
read -r _ </lab/up
read -r pid _ </proc/$!/task/$!/children || :
echo $pid >/lab/systemd.pid`

/** Its shell is bash. */
class SystemdGuest extends RemoteHost implements Host {
  private readonly guest: Guest

  constructor(guest: Guest, name: string) {
    super(name)
    this.guest = guest
  }

  protected runScript(script: string, seconds: number = patience): Promise<Run> {
    const lines: string = `read -r pid </lab/systemd.pid
exec nsenter --target $pid --mount --uts --pid bash -ec ${quoteWord(`cd\n${script}`)}`
    return this.guest.run('lab', lines, seconds)
  }

  readonly check: Host['check'] = (name, argv, options) =>
    this.run([`/usr/lib/nagios/plugins/${name}`, ...argv], { user: 'nobody', ...options })

  async [Symbol.asyncDispose](): Promise<void> {
    await this.guest[Symbol.asyncDispose]()
  }
}
