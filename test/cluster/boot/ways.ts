import type { BootFact } from '../../../lib/cluster/wire/boot.ts'

/** A way to give a real server its VIP. */
export interface Way {
  readonly title: string
  /** Lines for a shell with the functions of `helpers`. `$vip` and `$name` are those of this way. */
  readonly setup: string
  readonly effect: BootFact['effect']
  readonly reason?: NonNullable<BootFact['obstacle']>['reason']
}

export const helpers = String.raw`
script() { printf '#!/bin/bash\nVIP=%s\ncase $1 in\nstart) ip address add $VIP dev lo;;\nstop) ip address del $VIP dev lo;;\nesac\n' $vip >$1; chmod +x $1; }
unit() { printf '[Service]\nType=oneshot\nRemainAfterExit=yes\nExecStart=%s\n[Install]\nWantedBy=multi-user.target\n' "$1" >/etc/systemd/system/$name.service; }
enabled() { unit "$1"; ln -s ../$name.service /etc/systemd/system/multi-user.target.wants/; }
own() { script /usr/local/sbin/$name; enabled "/usr/local/sbin/$name start"; }
printf '#!/bin/sh\n' >/etc/rc.local; chmod +x /etc/rc.local
`

const restored = (title: string, setup: string): Way => ({ title, setup, effect: 'restored' })
const lost = (title: string, reason: Way['reason'], setup: string): Way => ({
  title,
  setup,
  effect: 'lost',
  reason,
})
const notFound = (title: string, reason: Way['reason'], setup: string): Way => ({
  title,
  setup,
  effect: 'not found',
  reason,
})
const add = 'ip address add $vip dev lo'

export const ways: readonly Way[] = [
  restored('a unit', `enabled "${add}"`),
  restored('a unit with a script', 'own'),
  restored('a unit with a shell', `enabled "/bin/sh -c 'true; ${add}'"`),
  restored(
    'a script for a shell needs no mode',
    'script /opt/$name; chmod -x /opt/$name; enabled "/bin/bash /opt/$name start"',
  ),
  restored(
    'a template',
    `name=vip@ unit 'ip address add %i dev lo'; ln -s ../vip@.service /etc/systemd/system/multi-user.target.wants/vip@$vip.service`,
  ),
  restored(
    'a drop-in with a file of variables',
    String.raw`enabled true; mkdir /etc/systemd/system/$name.service.d; echo VIP=$vip >/etc/default/$name
    printf '[Service]\nEnvironmentFile=-/etc/default/%s\nExecStartPost=ip address add $VIP dev lo\n' $name >/etc/systemd/system/$name.service.d/a.conf`,
  ),
  restored(
    'a disabled unit that another one needs',
    String.raw`unit "${add}"; name=for-$name enabled true; printf '[Unit]\nRequires=%s.service\n' $name >>/etc/systemd/system/for-$name.service`,
  ),
  restored(
    'a disabled unit that rc.local starts',
    `unit "${add}"; echo "systemctl start $name" >>/etc/rc.local`,
  ),
  restored('rc.local', `echo "${add}" >>/etc/rc.local`),
  restored(
    'a script in rc.local, without its path',
    'script /usr/local/bin/$name; echo "$name start" >>/etc/rc.local',
  ),
  restored(
    'a list of addresses',
    `echo $vip >/etc/$name; echo 'for each in $(cat /etc/'$name'); do ip a add $each dev lo; done' >>/etc/rc.local`,
  ),
  restored('an init script', 'script /etc/init.d/$name; ln -s ../init.d/$name /etc/rc3.d/S99$name'),
  restored(
    'cron',
    'script /opt/$name; echo "@reboot root PATH=/sbin:/bin /opt/$name start" >/etc/cron.d/$name',
  ),
  lost('a disabled unit', 'disabled', `unit "${add}"`),
  lost('line ends of Windows', 'line ends', String.raw`own; sed -i 's/$/\r/' /usr/local/sbin/$name`),
  lost(
    'a byte order mark',
    'byte order mark',
    String.raw`own; sed -i '1s/^/\xef\xbb\xbf/' /usr/local/sbin/$name`,
  ),
  lost('a script without its mode', 'not executable', 'own; chmod -x /usr/local/sbin/$name'),
  lost('a script without #!', 'no first line', 'own; sed -i 1d /usr/local/sbin/$name'),
  lost('a missing interpreter', 'no interpreter', 'own; sed -i 1s/bin/opt/ /usr/local/sbin/$name'),
  notFound('a disabled init script', 'init script disabled', 'script /etc/init.d/$name'),
  notFound('a script that nothing calls', 'not called', 'script /usr/local/sbin/$name'),
  notFound('a comment in rc.local', undefined, `echo "# ${add}" >>/etc/rc.local`),
  notFound(
    'a drop-in that replaces the command',
    undefined,
    String.raw`enabled "${add}"; mkdir /etc/systemd/system/$name.service.d
    printf '[Service]\nExecStart=\nExecStart=true\n' >/etc/systemd/system/$name.service.d/a.conf`,
  ),
  notFound('a unit that only names the VIP', undefined, 'enabled "echo $vip"'),
]
