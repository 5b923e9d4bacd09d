import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { makeHost } from '../../support/hosts/namespaces.ts'

export const root = join(import.meta.dirname, '../../..')

const prelude = `cd '${root}'
mkdir -p /run/etc /run/work /run/systemd/journal /run/log/journal
mount -t overlay overlay -o lowerdir=/etc,upperdir=/run/etc,workdir=/run/work /etc
sed 's/^#nagios/nagios/' nagios-cfg/sudoers.d/nagios-plugins-lvs >/etc/sudoers.d/lvs-checks
printf '[Journal]\\nRateLimitIntervalSec=0\\nReadKMsg=no\\nStorage=volatile\\n' >/etc/systemd/journald.conf
# journald needs the cgroups of this machine.
umount /sys
/lib/systemd/systemd-journald >/dev/null 2>&1 &
until [ -S /run/systemd/journal/dev-log ]; do sleep 0.05; done
ln -sf /run/systemd/journal/dev-log /dev/log
log='logger -u /run/systemd/journal/dev-log'
nagios='setpriv --reuid=nagios --regid=nagios --clear-groups'
`

/** Runs a script on a new host with a journal and the generated rules for sudo. Returns its stdout, and then its stderr. */
export async function runInSandbox(script: string): Promise<string> {
  await using host = await makeHost('localhost')
  // A program in the background would keep a pipe open.
  await host.run(['bash'], {
    stdin: `{ ${prelude}${script}\n} </dev/null >/run/stdout 2>/run/stderr`,
    seconds: 110,
  })
  return ['/run/stdout', '/run/stderr'].map(file => readFileSync(host.path(file), 'utf8')).join('')
}
