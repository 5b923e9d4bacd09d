import { success } from '../../../../lib/host/probes/outcome.ts'
import {
  configFiles,
  inInstance,
  mainPath,
  probesOf,
  type World,
} from '../../../support/keepalived-config.ts'
import type { Scenario, Scenarios } from '../../../support/scenario.ts'

const binary = { mode: 0o755, firstLine: '\x7fELF' }
const check = '/etc/keepalived/check_nginx.sh'
const files: World['files'] = {
  '/bin/sh': { ...binary, target: '/usr/bin/dash' },
  '/usr/bin/env': binary,
  '/usr/bin/pgrep': binary,
  '/usr/bin/ssh': binary,
  '/usr/bin/killall': binary,
  '/usr/bin/systemctl': binary,
  '/usr/bin/pidof': { ...binary, target: '/usr/sbin/killall5' },
  '/usr/bin/python3': { ...binary, target: '/usr/bin/python3.11' },
  '/usr/bin/wget': { ...binary, target: '/bin/busybox', inode: 7 },
  '/bin/wget': { ...binary, target: '/bin/busybox', inode: 7 },
}

interface Setting {
  readonly text?: string
  readonly mode?: number
  readonly version?: string
  readonly track?: string
  readonly libraries?: string
  readonly user?: string
}

function tracking(line: string, setting: Setting = {}): Pick<Scenario, 'argv' | 'probes'> {
  const { text = '', mode = 0o755, version = '2.2.7', track = 'track_script {\nchk\n}' } = setting
  const config = `vrrp_script chk {\nscript "${line}"\nuser ${setting.user ?? 'root'}\n}\n${inInstance(track)}`
  const probes = probesOf({
    configs: { [mainPath]: success(configFiles(config)) },
    files: { ...files, [check]: { mode, firstLine: /^.*\n/.exec(text)?.[0] } },
    contents: { [check]: success(text) },
  })
  const readFileStart = async () => success(Buffer.from(setting.libraries ?? ''))
  return { argv: ['--keepalived-version', version], probes: { ...probes, readFileStart } }
}

const stopping = '#!/bin/sh\npgrep -x nginx || systemctl stop keepalived\n'

/** Scripts that work by hand. */
export const pitfallMistakes: Scenarios = {
  'pidof is a link': {
    ...tracking('/usr/bin/pidof haproxy'),
    state: 'CRITICAL',
    rules: ['script-wrong-name'],
    names: ['killall5'],
    hints: ['pgrep -x'],
  },
  'pidof with keepalived 2.3.0': { ...tracking('/usr/bin/pidof haproxy', { version: '2.3.0' }), state: 'OK' },
  'pidof in a script that nothing tracks': {
    ...tracking('/usr/bin/pidof haproxy', { track: '' }),
    state: 'WARNING',
    rules: ['script-unused'],
  },
  'the signal 0 from keepalived_script': {
    ...tracking('/usr/bin/killall -0 haproxy', { user: 'keepalived_script' }),
    state: 'CRITICAL',
    rules: ['script-may-not-signal'],
  },
  'the signal 0 from root': { ...tracking('/usr/bin/killall -0 haproxy'), state: 'OK' },
  'a link whose name does not matter': { ...tracking('/usr/bin/python3 -m check'), state: 'OK' },
  'a link whose name is beside its target too': { ...tracking('/usr/bin/wget -q localhost'), state: 'OK' },
  'a redirection for pgrep': {
    ...tracking('/usr/bin/pgrep haproxy >/dev/null'),
    state: 'CRITICAL',
    rules: ['script-needs-shell'],
  },
  '/dev/tcp with dash': {
    ...tracking('</dev/tcp/127.0.0.1/80'),
    state: 'CRITICAL',
    rules: ['script-needs-shell'],
  },
  'a second command in a script line': {
    ...tracking('/usr/bin/systemctl is-active nginx && /opt/check'),
    state: 'WARNING',
    rules: ['script-command-lost'],
  },
  'exit after a program that ignores it': {
    ...tracking('/usr/bin/systemctl is-active nginx || exit 1'),
    state: 'OK',
  },
  'a pipe for ssh': { ...tracking('/usr/bin/ssh db1 status | grep ok'), state: 'OK' },
  'a pipe for sh -c': { ...tracking("/bin/sh -c 'status | grep ok'"), state: 'OK' },
  'a script that finds itself': {
    ...tracking(check, { text: '#!/bin/sh\npgrep nginx\n' }),
    state: 'WARNING',
    rules: ['script-finds-itself'],
    names: ['line 2'],
  },
  'the same, but env renames the process': {
    ...tracking(check, { text: '#!/usr/bin/env sh\npgrep nginx\n' }),
    state: 'OK',
  },
  'a script that stops keepalived': {
    ...tracking(check, { text: stopping }),
    state: 'OK',
    rules: ['script-stops-keepalived'],
  },
  'the same, but only root may read it': { ...tracking(check, { text: stopping, mode: 0o700 }), state: 'OK' },
  'a script without #!': {
    ...tracking(check, { text: 'exit 1\n', libraries: 'libc.so.6' }),
    state: 'CRITICAL',
    rules: ['script-interpreter'],
  },
  'the same, but keepalived has libmagic': {
    ...tracking(check, { text: 'exit 1\n', libraries: 'libmagic.so.1 libc.so.6' }),
    state: 'OK',
  },
}
