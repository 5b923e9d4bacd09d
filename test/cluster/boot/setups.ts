/** Random setups of a host, in right and in subtly wrong forms. They do not know their outcome: only the boot does. */

import { dirname } from 'node:path'
import fc from 'fast-check'

/** Lines for a shell of root. */
export interface Setup {
  /** The names of the facts that it is about. */
  readonly about: readonly string[]
  readonly write: string
  /** Brings the same about by hand. */
  readonly byHand?: string
}

export type Pick = <T>(...choices: readonly T[]) => T

export function makePick(seed: number): Pick {
  const numbers: number[] = fc.sample(fc.noBias(fc.nat()), { seed, numRuns: 3_000 })
  return (...choices) => choices[(numbers.pop() ?? 0) % choices.length] as (typeof choices)[number]
}

/** The first choice in two of three cases. */
export function mostly<T>(pick: Pick, usual: T, ...others: readonly T[]): T {
  return pick(true, true, false) ? usual : pick(...others)
}

const makeDirectory = (path: string): string => `[ -d ${path} ] || mkdir -p ${path}\n`

/** Adds to a file. It starts few programs, because a host has a hundred files. */
export const put = (path: string, text: string, mode = '644'): string =>
  `${makeDirectory(dirname(path))}echo '${text.replaceAll("'", "'\\''")}' >>${path}\n${mode === '644' ? '' : `chmod ${mode} ${path}\n`}`

export const enable = (unit: string, target = 'multi-user.target', root = '/etc'): string =>
  `${makeDirectory(`${root}/systemd/system/${target}.wants`)}ln -sf /etc/systemd/system/${unit} ${root}/systemd/system/${target}.wants/\n`

function writeCommand(vip: string, name: string, pick: Pick): string {
  return mostly(
    pick,
    pick(
      `ip address add ${vip}/32 dev lo`,
      `/sbin/ip addr add ${vip}/32 brd ${vip} dev lo label lo:${name}`,
      `/bin/ip -4 a replace ${vip} dev lo scope host`,
    ),
    `/sbin/ifconfig lo:${name} ${vip} netmask 255.255.255.255 broadcast ${vip} up`,
    `ifconfig lo:${name} ${vip} netmask 255.255.255.255`,
    `/sbin/ifconfig lo:0 ${vip} netmask 255.255.255.255 up`,
    `ip address add ${vip}/32 dev eth9`,
    `ip address add ${vip}/32`,
    `ip address add ${vip}/33 dev lo`,
    `ip adress add ${vip}/32 dev lo`,
    `ip address show to ${vip} dev lo`,
    `/usr/local/sbin/ip address add ${vip}/32 dev lo`,
    `echo ip address add ${vip}/32 dev lo`,
    `ip route add ${vip}/32 dev lo`,
  )
}

/** Returns the lines that write a script, and its call. */
function writeScript(path: string, command: string, undo: string, pick: Pick): [string, string] {
  const [head = '', ...words] = command.split(' ')
  const body: string = pick(
    command,
    `WORDS="${words.join(' ')}"\n${head} $WORDS`,
    `case "$1" in\n start) ${command} ;;\n stop) ${undo} ;;\n *) exit 1\nesac`,
    `start() {\n ${command}\n}\nstop() {\n ${undo}\n}\ncase $1 in start|restart) start;; stop) stop;; esac`,
    `if [ "$1" = start ]; then\n ${command}\nelse\n ${undo}\nfi`,
    `for each in one; do ${command} || true; done`,
    pick(
      `exit 0\n${command}`,
      `start() {\n ${command}\n}`,
      `${command}\n${undo}`,
      `[ -f /etc/lvs-enabled ] || exit 0\n${command}`,
      `[ -f /etc/hosts ] || exit 0\n${command}`,
      `[ -e /run/by-hand ] && ${command}`,
      `if grep -q nothing /etc/hosts; then ${command}; fi`,
      `grep -q nothing /etc/hosts || exit\n${command}`,
      `set -e\nls /missing\n${command}`,
      `. /etc/rc.d/init.d/functions\n${command}`,
      `function start {\n ${command}\n}\nstart`,
      `cat <<EOF\n${command}\nEOF`,
      `if true; then\n${command}`,
      `false && ${command}`,
      `PATH=/opt\n${command}`,
      `[ "$IFACE" = eth7 ] || exit 0\n${command}`,
      `[ "$IFACE" = lo ] || exit 0\n${command}`,
    ),
  )
  const first: string = mostly(
    pick,
    pick('#!/bin/sh', '#!/bin/bash'),
    '#!/bin/sh -e',
    '#!/usr/bin/env bash',
    '# none',
    '#!/bin/zsh',
  )
  const text: string = `${first}\n${body}`.replaceAll('\n', mostly(pick, '\n', '\n', '\n', '\r\n'))
  const call: string = mostly(
    pick,
    `${path} start`,
    path,
    `${path} stop`,
    `/bin/bash ${path} start`,
    `sh ${path} start`,
  )
  return [put(path, text, mostly(pick, '755', '755', '755', '644')), call]
}

export function writeUnit(name: string, service: string, pick: Pick): string {
  const unit: string = mostly(
    pick,
    'After=network.target',
    ...[
      'ConditionPathExists=/etc/lvs-enabled',
      'ConditionPathExists=!/etc/lvs-enabled',
      'ConditionPathExists=/run/by-hand',
    ],
    ...['AssertPathIsDirectory=/etc', 'ConditionHost=other', 'ConditionVirtualization=no'],
    ...['Requires=missing.service\nAfter=missing.service', 'Wants=missing.service', 'Requires=dbus.service'],
  )
  const file = `${name}.service`
  const link: string = mostly(
    pick,
    enable(file),
    '',
    enable(file, 'multi-user.target', '/run'),
    enable(file, 'rescue.target'),
    enable(file, 'multiuser.target'),
    enable(file, 'basic.target'),
    put(`/etc/systemd/system/${name}.timer`, `[Timer]\nOnBootSec=1h`) + enable(`${name}.timer`),
    put(`/etc/systemd/system/for-${file}`, `[Unit]\nWants=${file}\n[Service]\nExecStart=/bin/true`) +
      enable(`for-${file}`),
    put(`/etc/systemd/system/${file}.d/a.conf`, '[Service]\nExecStart=\nExecStart=/bin/true') + enable(file),
    put('/etc/rc.local', `systemctl start ${name}`, '755'),
  )
  return put(`/etc/systemd/system/${file}`, `[Unit]\n${unit}\n[Service]\n${service}`) + link
}

/** Lets the boot run a command, or nearly. */
export function launch(name: string, command: string, undo: string, pick: Pick): string {
  const way = pick('unit', 'unit', 'unit', 'rc.local', 'cron', 'stanza', 'hook', 'init script')
  const paths: Readonly<Record<string, string>> = {
    hook: `/etc/network/if-up.d/${name}${mostly(pick, '', '.sh')}`,
    'init script': `/etc/init.d/${name}`,
  }
  const path: string = paths[way] ?? `${mostly(pick, '/usr/local/sbin', '/opt', '/opt', '/tmp')}/${name}`
  const [script, call] =
    way in paths || pick(true, false) ? writeScript(path, command, undo, pick) : ['', command]
  switch (way) {
    case 'unit': {
      const service: string = mostly(
        pick,
        `Type=oneshot\nRemainAfterExit=yes\nExecStart=${call}\n${pick('', `ExecStop=${undo}`)}`,
        `Type=oneshot\nExecStart=${call}\nExecStop=${undo}`,
        `Type=oneshot\nExecStart=/bin/sh -c '${call}'`,
        `ExecStart=${call}`,
        `ExecStart=/bin/true\nExecStart=${call}`,
        `Type=oneshot\nExecStart=${pick('', '-')}/bin/false\nExecStart=${call}`,
        `Type=oneshot\nExecStartPre=/bin/ls /missing\nExecStart=${call}`,
        `Type=oneshot\n${pick('User=nobody', 'PrivateNetwork=yes', 'Restart=always', 'CapabilityBoundingSet=', 'EnvironmentFile=/etc/missing', 'WorkingDirectory=/missing')}\nExecStart=${call}`,
        `Type=oneshot\nExecStart=/bin/true\n[Install]\nExecStart=${call}`,
        `Type=oneshot\nExecStart=/bin/true && ${call}`,
        `Type=oneshot\nExecStart=${call} # the VIP`,
        `Type=oneshot\nExecStart=/bin/true\nExecReload=${call}`,
      )
      return script + writeUnit(name, service, pick)
    }
    case 'rc.local':
      return (
        script +
        put(
          '/etc/rc.local',
          mostly(pick, call, `# ${call}`, `${call} >/dev/null 2>&1`, `${call} &`, `${call} >/missing/log`),
          '755',
        )
      )
    case 'cron': {
      const job: string = mostly(
        pick,
        '@reboot root',
        '@reboot nobody',
        '@reboot',
        '@yearly root',
        'PATH=/sbin:/bin\n@reboot root',
      )
      if (pick(true, false, false, false))
        return `${script}(crontab -l; echo '@reboot ${call}') | crontab -\n`
      return (
        script +
        put(
          `/etc/cron.d/${name}${mostly(pick, '', '.cron')}`,
          `${job} ${call}`,
          mostly(pick, '644', '600', '666'),
        )
      )
    }
    case 'stanza': {
      const head = `${mostly(pick, 'auto', '# auto', 'allow-hotplug')} lo:${name}\niface lo:${name} inet manual`
      const keyword: string = mostly(pick, pick('up', 'post-up', 'pre-up'), 'down', 'postup', 'up false\n up')
      return script + put(`/etc/network/interfaces.d/${name}`, `${head}\n ${keyword} ${call}`)
    }
    case 'init script':
      return `${script}ln -s ../init.d/${name} /etc/${mostly(pick, 'rc3.d/S99', 'rc3.d/K01', 'rc1.d/S99')}${name}\n`
    default:
      return script
  }
}

function writeNetworkFile(vip: string, name: string, pick: Pick): string {
  if (pick(true, false)) {
    const option: string = mostly(
      pick,
      pick(`address ${vip}/32`, `address ${vip}\n netmask 255.255.255.255`),
      `dns-nameservers ${vip}`,
      `adress ${vip}/32`,
      `address ${vip}/32 # VIP`,
    )
    const head = `${mostly(pick, 'auto', '# auto', 'allow-hotplug')} lo:${name}\niface lo:${name} inet ${mostly(pick, 'static', 'manual')}`
    return put(
      `/etc/network/${mostly(pick, 'interfaces.d', 'interfaces.d', 'other.d')}/${name}`,
      `${head}\n ${option}`,
    )
  }
  const setting: string = mostly(
    pick,
    pick(`[Network]\nAddress=${vip}/32`, `[Address]\nAddress=${vip}/32`),
    ...[
      `[Network]\nDNS=${vip}`,
      `[Link]\nAddress=${vip}/32`,
      `[Network]\naddress=${vip}/32`,
      `[Network]\nAddress=${vip}/32 # VIP`,
    ],
  )
  if (pick(true, false))
    return put(`/etc/systemd/network/50-lo.network.d/${name}.${mostly(pick, 'conf', 'network')}`, setting)
  const match: string = mostly(pick, 'Name=lo', 'Name=l*', 'Name=lo:0', 'Name=lo\nHost=other')
  return put(
    `/etc/systemd/network/${pick(10, 60, 70)}-${name}.${mostly(pick, 'network', 'conf')}`,
    `[Match]\n${match}\n${setting}`,
    mostly(pick, '644', '644', '600'),
  )
}

export function setUpVip(at: number, pick: Pick): Setup {
  const [vip, name] = [`192.0.2.${100 + at}`, `v${at}`]
  const write: string = pick(true, false, false, false)
    ? writeNetworkFile(vip, name, pick)
    : launch(name, writeCommand(vip, name, pick), `/bin/ip address del ${vip}/32 dev lo`, pick)
  return { about: [vip], write, byHand: `ip address replace ${vip}/32 dev lo` }
}

export function setUpSetting(name: string, value: number, pick: Pick): Setup {
  const [key, path] = [`net.ipv4.conf.all.${name}`, `/proc/sys/net/ipv4/conf/all/${name}`]
  const writeFile = (number: number): string =>
    put(
      mostly(
        pick,
        `/etc/sysctl.d/${pick(10, 60)}-${name}.conf`,
        '/etc/sysctl.conf',
        `/etc/sysctl.d/${name}`,
        `/run/sysctl.d/${name}.conf`,
      ),
      `${mostly(pick, key, key.replace('all', 'lo'), key.replace('all', 'eth0'), key.replace('all', '*'), `# ${key}`)} = ${number}`,
    )
  const command: string = pick(
    `sysctl -w ${key}=${value}`,
    `/bin/echo ${value} > ${path}`,
    `echo ${value}>${path}`,
    `/sbin/sysctl -w ${key} = ${value}`,
    `echo ${value} | tee ${path}`,
  )
  const write: string = pick(true, false)
    ? writeFile(value)
    : launch(name.replace('_', ''), command, `/sbin/sysctl -w ${key}=0`, pick)
  return {
    about: [key, key.replace('all', 'eth0')],
    write: write + mostly(pick, '', writeFile(0)),
    byHand: `sysctl -qw ${key}=${value}`,
  }
}

export function setUpService(port: number, pick: Pick): Setup {
  const start = `ExecStart=/bin/busybox httpd -f -p ${port}`
  const service: string = mostly(
    pick,
    start,
    `ExecStartPre=/bin/false\n${start}`,
    `ExecStart=/bin/true\n${start}`,
    `ExecStartPre=/bin/ls /etc\n${start}`,
    `ExecStartPre=/bin/ls /run/by-hand\n${start}`,
  )
  return {
    about: [`TCP ${port}`],
    write: writeUnit(`web${port}`, service, pick),
    byHand: `systemctl start web${port} || true`,
  }
}
