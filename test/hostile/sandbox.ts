import { join } from 'node:path'
import { runProgram } from '../support/binary.ts'

export const root = join(import.meta.dirname, '../..')

const prelude = `mount -t tmpfs tmpfs /run
mkdir -p /run/etc /run/work /run/systemd/journal /run/log/journal
mount -t overlay overlay -o lowerdir=/etc,upperdir=/run/etc,workdir=/run/work /etc
hostname localhost
sed 's/^#nagios/nagios/' nagios-cfg/sudoers.d/nagios-plugins-lvs >/etc/sudoers.d/lvs-checks
printf '[Journal]\\nRateLimitIntervalSec=0\\nReadKMsg=no\\nStorage=volatile\\n' >/etc/systemd/journald.conf
mount -t tmpfs tmpfs /var/log
/lib/systemd/systemd-journald >/dev/null 2>&1 &
until [ -S /run/systemd/journal/dev-log ]; do sleep 0.05; done
mkdir /run/dev; cp -a /dev/null /dev/zero /dev/urandom /run/dev; ln -s /run/systemd/journal/dev-log /run/dev/log
mount --bind /run/dev /dev
ip link set lo up
log='logger -u /run/systemd/journal/dev-log'
nagios='setpriv --reuid=nagios --regid=nagios --clear-groups'
`

/** Runs a script on a host with its own processes, network and journal, and with the generated rules for sudo. */
export async function runInSandbox(script: string): Promise<string> {
  const words = [
    'unshare',
    '--mount',
    '--net',
    '--uts',
    '--pid',
    '--fork',
    '--mount-proc',
    '--kill-child',
    'bash',
  ]
  const { stdout, stderr } = await runProgram(words, {
    cwd: root,
    stdin: `{ ${prelude}${script}\n} </dev/null`,
    seconds: 110,
  })
  return stdout + stderr
}
