import type { FileFacts } from '../../../../lib/host/files/file-facts.ts'
import { failure, success } from '../../../../lib/host/probes/outcome.ts'
import {
  configFiles,
  edit,
  goodConfig,
  inGlobals,
  inInstance,
  inRealServer,
  mainPath,
  probesOf,
  signed,
  type World,
} from '../../../support/keepalived-config.ts'
import type { Scenarios } from '../../../support/scenario.ts'

const on = (config: string, world: Omit<World, 'configs'> = {}) => ({
  probes: probesOf({ ...world, configs: { [mainPath]: success(configFiles(config)) } }),
})

const notify = '/etc/keepalived/notify'
const script = { mode: 0o755, firstLine: '#!/bin/sh\n' }
const withNotify = (attributes: Partial<FileFacts> | undefined, lines = `notify ${notify}`) =>
  on(inInstance(lines), {
    files: { '/bin/sh': script, ...(attributes && { [notify]: { ...script, ...attributes } }) },
  })

const withBareName = (user: string) =>
  on(inInstance(`notify logger ${user}`), {
    files: { '/usr/bin/logger': script },
    contents: { '/etc/passwd': success('root:x:0:0::/:/bin/sh\nnobody:x:65534:65534::/:/bin/sh\n') },
  })

/** Without enable_script_security and without the user keepalived_script, so that scripts run as root. */
const insecure = (lines: string) => inInstance(lines, edit('    enable_script_security\n', ''))
const ofOthers = {
  '/bin/sh': script,
  [notify]: { ...script, changeable: [{ path: '/etc/keepalived' }] },
}
const ofStaff = {
  '/bin/sh': script,
  [notify]: { ...script, changeable: [{ path: '/usr/local/bin', group: 50 }] },
}
const accounts = (members: string) => ({
  '/etc/passwd': success('root:x:0:0:root:/root:/bin/bash\n'),
  '/etc/group': success(`root:x:0:\nstaff:x:50:${members}\n`),
})

const ipJson = JSON.stringify([
  { ifname: 'lo', ifindex: 1, flags: ['LOOPBACK', 'UP'], addr_info: [] },
  {
    ifname: 'eth0',
    ifindex: 2,
    flags: ['BROADCAST', 'UP'],
    addr_info: [{ family: 'inet', local: '192.0.2.1', prefixlen: 24, scope: 'global' }],
  },
])
const withUnicast = (source: string, peer: string) =>
  on(inInstance(`unicast_src_ip ${source}\nunicast_peer {\n${peer}\n}`), {
    commands: { ip: success({ stdout: ipJson }) },
  })

const mistyped = edit('interface eth0', 'interface eht0')
const vmac = (lines: string) => inInstance(lines, edit('192.0.2.10/32', '192.0.2.10/32 dev vrrp.51'))
const interfaces = (...names: readonly string[]) =>
  success(['Inter-|', ' face |', ...names.map(name => `${name}: 0`), ''].join('\n'))

const keyFile = '/etc/keepalived/vrrp.key'
const withKeyFile = (attributes: Partial<FileFacts> | undefined) =>
  on(signed(goodConfig, `key 1 file:${keyFile}`), { files: attributes && { [keyFile]: attributes } })

/** What a configuration names, but the host does not have. */
export const hostMistakes: Scenarios = {
  'a key file that does not exist': {
    ...withKeyFile(undefined),
    state: 'CRITICAL',
    rules: ['hmac-key-missing'],
    names: ['key 1'],
  },
  'an empty key file': {
    ...withKeyFile({ mode: 0o600, size: 0 }),
    state: 'CRITICAL',
    rules: ['hmac-key-missing'],
    names: ['0 bytes'],
  },
  'a key file for everybody': {
    ...withKeyFile({ mode: 0o644, size: 69 }),
    state: 'WARNING',
    rules: ['hmac-key-readable'],
    names: ['0644'],
  },
  'a key file for root': { ...withKeyFile({ mode: 0o600, size: 69 }), state: 'OK' },
  'an interface that does not exist': {
    ...on(mistyped),
    state: 'CRITICAL',
    rules: ['interface-missing'],
    names: ['eht0', 'VI_1'],
    hints: ['eth0'],
  },
  'an interface of another host, with --copy': { argv: ['--copy'], ...on(mistyped), state: 'OK' },
  'the interfaces of the host cannot be read': {
    ...on(mistyped, {
      contents: {
        '/proc/self/net/dev': failure('denied', "cannot read '/proc/self/net/dev': permission denied"),
      },
    }),
    state: 'OK',
  },
  'a VIP on the interface that use_vmac creates': {
    ...on(vmac('use_vmac'), { contents: { '/proc/self/net/dev': interfaces('lo', 'eth0', 'vrrp.51') } }),
    state: 'WARNING',
    rules: ['interface-made-later'],
    names: ['vrrp.51'],
  },
  'the same, while keepalived does not run': {
    ...on(vmac('use_vmac')),
    state: 'CRITICAL',
    rules: ['interface-missing'],
    names: ['vrrp.51'],
  },
  'lvs_sync_daemon on an interface that does not exist': {
    ...on(inGlobals('lvs_sync_daemon eth9 VI_1')),
    state: 'WARNING',
    rules: ['sync-interface-missing'],
    names: ['eth9'],
  },
  'unicast addresses of the other director': {
    ...withUnicast('192.0.2.2', '192.0.2.1'),
    state: 'CRITICAL',
    rules: ['unicast-source-elsewhere', 'unicast-peer-here'],
    names: ['VI_1', '192.0.2.2'],
    hints: ['into unicast_src_ip'],
  },
  'health checks with the address of the other director': {
    ...on(inRealServer('TCP_CHECK {\nbindto 192.0.2.2\nconnect_timeout 3\n}'), {
      commands: { ip: success({ stdout: ipJson }) },
    }),
    state: 'CRITICAL',
    rules: ['bind-address-missing'],
    names: ['bindto 192.0.2.2', '1 health check'],
  },
  'a director that is its own unicast peer': {
    ...withUnicast('192.0.2.1', '192.0.2.1'),
    state: 'CRITICAL',
    rules: ['unicast-peer-here'],
    names: ['VI_1', '192.0.2.1'],
  },
  'a script that keepalived can run': { ...withNotify({}), state: 'OK' },
  'a script that does not exist': {
    ...withNotify(undefined),
    state: 'CRITICAL',
    rules: ['script-missing'],
    names: [notify],
  },
  'a script that does not exist, with --copy': { argv: ['--copy'], ...withNotify(undefined), state: 'OK' },
  'a directory in place of a script': {
    ...withNotify({ type: 'directory' }),
    state: 'CRITICAL',
    rules: ['script-missing'],
    names: [notify],
  },
  'a device in place of a script': {
    ...withNotify({ type: 'other' }),
    state: 'CRITICAL',
    rules: ['script-missing'],
    names: [notify],
  },
  'a script without a path that does not exist': {
    ...withNotify(undefined, 'notify notify-lvs'),
    state: 'CRITICAL',
    rules: ['script-missing'],
    names: ['notify-lvs'],
  },
  'a script without a path that does not run as root': {
    ...withBareName('nobody'),
    argv: ['--keepalived-version', '2.2.7'],
    state: 'CRITICAL',
    rules: ['script-needs-path'],
    names: ['logger'],
    hints: ['/usr/bin/logger'],
  },
  'the same before keepalived 2.2.5': {
    ...withBareName('nobody'),
    argv: ['--keepalived-version', '2.2.4'],
    state: 'OK',
  },
  'a script without a path that runs as root': {
    ...withBareName('root'),
    argv: ['--keepalived-version', '2.2.7'],
    state: 'OK',
  },
  'a script that is not executable': {
    ...withNotify({ mode: 0o640 }),
    state: 'CRITICAL',
    rules: ['script-not-executable'],
    names: [notify, '0640'],
    hints: [`chmod a+x ${notify}`],
  },
  'a script in a directory that is a link': {
    ...withNotify({ direct: '/srv/keepalived/notify' }, `notify ${notify} root`),
    state: 'CRITICAL',
    rules: ['script-linked-folder'],
    names: [notify],
    hints: ['/srv/keepalived/notify'],
  },
  'the same before keepalived 2.3.0': {
    ...withNotify({ direct: '/srv/keepalived/notify' }, `notify ${notify} root`),
    argv: ['--keepalived-version', '2.2.8'],
    state: 'OK',
  },
  'the same for a script of another user, which others may change too': {
    ...withNotify({ direct: '/srv/keepalived/notify', changeable: [{ path: '/etc/keepalived' }] }),
    state: 'OK',
  },
  'a script with CR LF': {
    ...withNotify({ firstLine: '#!/bin/sh\r\n' }),
    state: 'CRITICAL',
    rules: ['script-interpreter'],
    names: [notify, 'CR LF'],
    hints: [`sed -i 's/\\r$//' ${notify}`],
  },
  'a script without its interpreter': {
    ...withNotify({ firstLine: '#!/usr/bin/python2\n' }),
    state: 'CRITICAL',
    rules: ['script-interpreter'],
    names: [notify, '/usr/bin/python2'],
  },
  'a script that other users may change': {
    ...withNotify({ changeable: [{ path: '/etc/keepalived' }] }, `notify ${notify} root`),
    state: 'WARNING',
    rules: ['script-insecure'],
    names: [notify, '/etc/keepalived'],
  },
  'a script that other users may change, without script security': {
    ...on(insecure(`notify ${notify}`), { files: ofOthers, contents: accounts('') }),
    state: 'WARNING',
    rules: ['script-security'],
    names: [notify, '/etc/keepalived'],
    hints: ['chown root:root /etc/keepalived'],
  },
  'a startup_script that other users may change, without script security': {
    ...on(inGlobals(`startup_script ${notify}`, insecure('')), { files: ofOthers, contents: accounts('') }),
    state: 'WARNING',
    rules: ['start-script-security'],
    names: [notify],
  },
  'a script that only root may change, without script security': {
    ...on(insecure(`notify ${notify}`), { files: { ...ofOthers, [notify]: script }, contents: accounts('') }),
    state: 'OK',
  },
  'a script that the empty group staff may change, without script security': {
    ...on(insecure(`notify ${notify}`), { files: ofStaff, contents: accounts('') }),
    state: 'OK',
  },
  'a script that a member of staff may change, without script security': {
    ...on(insecure(`notify ${notify}`), { files: ofStaff, contents: accounts('alice') }),
    state: 'WARNING',
    rules: ['script-security'],
  },
  'a script that other users may change, with --copy': {
    ...on(insecure(`notify ${notify}`), { files: ofOthers, contents: accounts('') }),
    argv: ['--copy'],
    state: 'OK',
  },
  'a script that this user may not see': {
    ...on(inInstance(`notify ${notify}`), {
      files: { [notify]: failure('denied', `cannot read '${notify}': permission denied`) },
    }),
    state: 'OK',
  },
  'script_user that does not exist': {
    ...withNotify({}, `notify "${notify}" nosuch`),
    state: 'CRITICAL',
    rules: ['script-user-missing'],
    names: ['nosuch', notify],
    hints: ['Restore the user', 'needs root'],
  },
  'the user of a health check does not exist': {
    ...on(inRealServer(`MISC_CHECK {\nmisc_path "${notify}"\nuser nosuch\n}`), {
      files: { '/bin/sh': script, [notify]: script },
    }),
    state: 'CRITICAL',
    rules: ['script-user-missing'],
    hints: ['If they need none, create it: useradd --system'],
  },
  'the group of a health check does not exist': {
    ...on(inRealServer(`MISC_CHECK {\nmisc_path "${notify}"\nuser root nosuch\n}`), {
      files: { '/bin/sh': script, [notify]: script },
    }),
    state: 'CRITICAL',
    rules: ['script-user-missing'],
    hints: ['groupadd --system nosuch'],
  },
  'a group that does not exist': {
    ...withNotify({}, `notify "${notify}" root nosuch`),
    state: 'CRITICAL',
    rules: ['script-user-missing'],
    names: ['nosuch', notify],
    hints: ['Restore the group'],
  },
  'no script_user, and no user keepalived_script': {
    ...on(inRealServer('notify_up "/bin/up 1"\nnotify_down "/bin/up 2"'), {
      files: { '/bin/up': script, '/bin/sh': script },
      contents: { '/etc/passwd': success('root:x:0:0::/root:/bin/sh\n') },
    }),
    state: 'CRITICAL',
    rules: ['script-user-missing'],
    names: ['keepalived_script', '2 scripts'],
  },
  'getent does not answer for a user': {
    ...on(inInstance('notify "/bin/up" ldap-user'), {
      files: { '/bin/up': script, '/bin/sh': script },
      commands: { getent: failure('timeout', 'getent did not end') },
    }),
    state: 'OK',
  },
}
