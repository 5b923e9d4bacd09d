import { describe, expect, test } from 'vitest'
import { answerBoot, writeBoot } from '../../../lib/cluster/agent/boot/answer.ts'
import { readBootAnswer } from '../../../lib/cluster/wire/boot.ts'
import { success } from '../../../lib/host/probes/outcome.ts'
import { makeManualDeadline } from '../../support/deadline.ts'
import { type Contents, makeFileHost } from './file-host.ts'
import { writeVipScript } from './vip-script.ts'

type Files = Contents['files']

const link = (ifname: string, kind: string | undefined, ...addresses: string[]) => ({
  ifindex: 1,
  ifname,
  flags: [ifname === 'lo' ? 'LOOPBACK' : kind === 'ipip' ? 'NOARP' : 'BROADCAST', 'UP', 'LOWER_UP'],
  mtu: 1500,
  operstate: 'UP',
  linkinfo: kind && { info_kind: kind },
  addr_info: addresses.map(local => ({ family: 'inet', local, prefixlen: 24, scope: 'global' })),
})
const eth0 = link('eth0', undefined, '192.0.2.2')
const enabled = (name: string, command = 'true'): Files => ({
  [`/lib/systemd/system/${name}.service`]: `[Service]\nExecStart=${command}\n`,
  [`/etc/systemd/system/multi-user.target.wants/${name}.service`]: '',
})
const installed = (name: string): Files => ({ [`/lib/systemd/system/${name}.service`]: '[Service]\n' })
const system: Files = {
  '/run/systemd/system/.keep': '',
  '/lib/systemd/system/multi-user.target': '[Unit]\n',
  '/lib/systemd/system/rc-local.service': '[Service]\nType=forking\nExecStart=/etc/rc.local start\n',
  '/lib/systemd/system/systemd-sysctl.service': '[Service]\n',
  ...enabled('networking'),
  ...Object.fromEntries(
    ['ip', 'ifup', 'sysctl', 'ipvsadm', 'iptables', 'nft', 'systemctl'].map(name => [
      `/sbin/${name}`,
      '#!\0',
    ]),
  ),
  '/bin/sh': '#!',
  '/bin/bash': '#!',
  '/etc/network/interfaces': 'auto eth0\niface eth0 inet static\n address 192.0.2.2/24\n',
}

async function ask(
  calls: readonly string[],
  files: Files,
  programs: Contents['programs'] = {},
  links: object[] = [eth0],
) {
  const all = Object.entries({ ...system, ...files }).filter(([, text]) => text !== 'absent')
  using host = makeFileHost({
    files: Object.fromEntries(all),
    programs: { 'ip -j -d address': JSON.stringify(links), 'ip -4 -j route show table': '[]', ...programs },
  })
  const output: string = await answerBoot(calls, host.probes, makeManualDeadline())
  const answer = readBootAnswer(output)
  if (!answer?.ok) throw new Error(output)
  const show = (sought: RegExp): string[] =>
    answer.value.facts
      .filter(({ name }) => sought.test(name))
      .map(({ name, effect, obstacle, hiddenBy }) =>
        [name, effect, obstacle?.reason, hiddenBy === undefined ? undefined : 'hidden']
          .filter(Boolean)
          .join(', '),
      )
  return { ...answer.value, output, show }
}

const configOf = (instance = '', rest = '', device = 'eth0'): Files => ({
  '/etc/keepalived/keepalived.conf': `vrrp_instance A {\ninterface ${device}\nvirtual_router_id 1\nauthentication {\nauth_pass s3cret\n}\n${instance}\nvirtual_ipaddress {\n192.0.2.10\n}\n}\n${rest}`,
})
const balancing = (head: string, method: string): string =>
  `virtual_server ${head} {\nlb_algo rr\nlb_kind ${method}\nprotocol TCP\nreal_server 198.51.100.21 80 {\n}\n}\n`
const director = ['check_lvs_director']

describe('keepalived', () => {
  const initScript: Files = { '/etc/init.d/keepalived': '#!/bin/sh\n', '/etc/rc2.d/S01keepalived': '' }
  test.each<[string, Files, string]>([
    ['enabled', enabled('keepalived'), 'restored'],
    ['disabled', installed('keepalived'), 'lost, disabled'],
    [
      'masked',
      { ...enabled('keepalived'), '/etc/systemd/system/keepalived.service': '-> /dev/null' },
      'lost, masked',
    ],
    [
      'enabled with --runtime',
      { ...installed('keepalived'), '/run/systemd/system/multi-user.target.wants/keepalived.service': '' },
      'lost, disabled',
    ],
    [
      'disabled, with the links of its init script',
      { ...installed('keepalived'), ...initScript },
      'lost, disabled',
    ],
    ['without systemd', { ...initScript, '/run/systemd/system/.keep': 'absent' }, 'not found, unknown form'],
    [
      'in rc.local',
      { '/etc/rc.local': '#!/bin/sh\n/opt/keepalived -D\n', '/opt/keepalived': '#!\0' },
      'restored',
    ],
    [
      'only restarted by its own script',
      { ...installed('keepalived'), ...configOf('notify_master "/bin/systemctl restart keepalived"') },
      'lost, disabled',
    ],
    ['started by hand', {}, 'not found'],
  ])('%s', async (_, files, expected) => {
    expect((await ask(director, { ...configOf(), ...files })).show(/^keepalived/)).toEqual([
      `keepalived, ${expected}`,
    ])
  })

  test.each<[string, Files, string]>([
    ['netplan', { '/etc/netplan/a.yaml': 'vlans:\n  eth0.5:\n    id: 5\n' }, 'not found, unknown form'],
    ['ifupdown', { '/etc/network/interfaces': 'auto eth0.5\niface eth0.5 inet manual\n' }, 'restored'],
    ['another VLAN', { '/etc/netplan/a.yaml': 'vlans:\n  eth0.50:\n' }, 'not found'],
    ['a closed file', { '/etc/netplan/a.yaml': 'closed' }, 'not found, hidden'],
    [
      'a stanza without auto',
      { '/etc/network/interfaces': 'iface eth0.5 inet manual\n' },
      'lost, not automatic',
    ],
    [
      'ifcfg',
      { ...enabled('network'), '/etc/sysconfig/network-scripts/ifcfg-a': 'DEVICE="eth0.5"\n' },
      'not found, unknown form',
    ],
  ])('its VLAN: %s', async (_, files, expected) => {
    const { show } = await ask(director, { ...configOf('', '', 'eth0.5'), ...files }, {}, [
      eth0,
      link('eth0.5', 'vlan'),
    ])
    expect(show(/^eth/)).toEqual([`eth0.5, ${expected}`])
  })
})

describe('a director with IPVS', () => {
  const live: Files = {
    ...configOf('', balancing('192.0.2.10 80', 'NAT') + balancing('fwmark 26', 'DR')),
    '/proc/modules': 'ip_vs 1 1 - Live\nip_vs_ftp 1 0 - Live\n',
    '/proc/sys/net/ipv4/ip_forward': '1\n',
    '/proc/sys/net/ipv4/vs/sloppy_tcp': '1\n',
    '/proc/sys/net/ipv4/vs/sync_threshold': '3\t50\n',
  }
  const nftables: Files = enabled('nftables', '/sbin/nft -f /etc/nftables.conf')
  const inChain = (hook: string, rules: string): string =>
    `table inet filter {\nchain a {\ntype filter hook ${hook} priority 0;\n${rules}\n}\n}\n`
  const sloppy: Files = { '/etc/sysctl.d/lvs.conf': 'net.ipv4.vs.sloppy_tcp = 1\n' }
  test.each<[string, Files, string]>([
    ['net.ipv4.ip_forward', { '/etc/sysctl.d/a.conf': 'net.ipv4.conf.all.forwarding=1' }, 'restored'],

    ['net.ipv4.ip_forward', {}, 'not found'],
    ['net.ipv4.ip_forward', { '/etc/sysctl.conf': 'net.ipv4.ip_forward=1' }, 'not found, not read'],
    [
      'net.ipv4.ip_forward',
      { '/etc/sysctl.conf': 'net.ipv4.ip_forward=1', '/etc/rc.local': '#!/bin/sh\nsysctl -p' },
      'restored',
    ],
    [
      'net.ipv4.ip_forward',
      {
        '/etc/sysctl.d/50-lvs.conf': 'net.ipv4.ip_forward=1',
        '/etc/sysctl.conf': 'net.ipv4.ip_forward=0',
        '/etc/sysctl.d/99-sysctl.conf': '-> ../sysctl.conf',
      },
      'lost, other value',
    ],
    [
      'net.ipv4.ip_forward',
      { '/etc/sysctl.d/a.conf': 'net.ipv4.ip_forward=0', '/etc/sysctl.d/b.conf': 'closed' },
      'not found, other value, hidden',
    ],
    ['net.ipv4.vs.sloppy_tcp', sloppy, 'lost, no module'],
    ['net.ipv4.vs.sloppy_tcp', { ...sloppy, '/etc/modules-load.d/a.conf': 'ip_vs_rr' }, 'restored'],
    ['net.ipv4.vs.sloppy_tcp', { ...sloppy, '/proc/modules': '' }, 'restored'],
    [
      'net.ipv4.vs.sloppy_tcp',
      { ...sloppy, '/etc/udev/rules.d/a.rules': 'KERNEL=="ip_vs", RUN+="systemd-sysctl"' },
      'not found, no module',
    ],
    ['ip_vs_ftp', {}, 'not found'],
    ['ip_vs_ftp', { '/etc/modules': 'ip_vs_ftp' }, 'restored'],
    [
      '26',
      { ...nftables, '/etc/nftables.conf': inChain('prerouting', 'tcp dport 80 meta mark set 0x0000001a') },
      'not found, hidden',
    ],
    [
      '26',
      {
        ...nftables,
        '/etc/systemd/system/multi-user.target.wants/nftables.service': 'absent',
        '/etc/nftables.conf': inChain('prerouting', 'meta mark set 26'),
      },
      'lost, disabled',
    ],
    ['26', { ...nftables, '/etc/nftables.conf': inChain('prerouting', 'meta mark set 0x1a1') }, 'not found'],
    ['26', { ...nftables, '/etc/nftables.conf': 'closed' }, 'not found, unknown form, hidden'],
  ])('%s with %j', async (name, files, expected) => {
    const { show } = await ask(director, { ...live, ...files })
    expect(show(new RegExp(`^${name}$|threshold`))).toEqual([`${name}, ${expected}`])
  })

  test.each([
    ['policy drop; tcp dport { 22, 80 } accept; ip protocol vrrp accept', 'restored', 'restored'],
    ['policy drop; tcp dport 80 accept', 'restored', 'lost, run time'],
    ['policy drop; tcp dport 80 ip saddr @friends accept; ip protocol vrrp accept', undefined, 'restored'],
    ['ip protocol 112 accept; tcp dport 443 accept; reject', 'lost, run time', 'restored'],
  ])('the saved rules %s', async (rules, clients, adverts) => {
    const { show } = await ask(director, {
      ...live,
      ...nftables,
      '/etc/nftables.conf': inChain('input', rules),
    })
    expect([...show(/ to /), ...show(/VRRP/)]).toEqual([
      ...(clients === undefined ? [] : [`TCP 80 to 192.0.2.10, ${clients}`]),
      `VRRP, ${adverts}`,
    ])
  })

  test('the answer has no content of a file', async () => {
    const { output } = await ask(director, {
      ...live,
      '/etc/rc.local': '#!/bin/sh\nTOKEN=s3cret\nipvsadm -a -t 192.0.2.10:80 -r 198.51.100.22:80 -m\n',
    })
    expect(output).not.toContain('s3cret')
  })
})

describe('a real server', () => {
  const call = ['check_lvs_realserver --vip 192.0.2.10 -p 80']
  const listening = (group: string) => ({ ss: `tcp LISTEN 0 9 0.0.0.0:80 0.0.0.0:* cgroup:${group}\n` })
  const nginx: Files = { '/etc/nginx/nginx.conf': 'listen 80;\n' }
  const container = `/system.slice/docker-${'a'.repeat(64)}.scope`
  const policy = (name: string): Files => ({
    ...enabled('docker'),
    [`/var/lib/docker/containers/${'a'.repeat(64)}/hostconfig.json`]: `{"RestartPolicy":{"Name":"${name}"}}`,
  })
  test.each<[string, string | undefined, Files, string]>([
    ['its unit is disabled', '/system.slice/nginx.service', installed('nginx'), 'lost, disabled'],
    [
      'systemd-run',
      '/system.slice/run-u7.service',
      { '/run/systemd/transient/run-u7.service': '' },
      'lost, transient',
    ],
    ['started by hand, but enabled', '/user.slice/a.scope', { ...enabled('nginx'), ...nginx }, 'restored'],
    ['started by hand', '/user.slice/a.scope', enabled('watch', 'curl localhost:80'), 'not found'],
    ['started by cron', '/system.slice/cron.service', enabled('cron'), 'not found'],
    ['stopped for the maintenance', undefined, { ...enabled('nginx'), ...nginx }, 'restored'],
    ['stopped and disabled', undefined, { ...installed('nginx'), ...nginx }, 'not found, disabled'],
    ['a container', container, policy('always'), 'restored'],
    ['a container without a policy', container, policy('no'), 'not found, no restart policy'],
    [
      'behind docker-proxy',
      '/system.slice/docker.service',
      enabled('docker'),
      'not found, unknown restart policy',
    ],
  ])('its service: %s', async (_, group, files, expected) => {
    expect((await ask(call, files, group === undefined ? {} : listening(group))).show(/TCP/)).toEqual([
      `TCP 80, ${expected}`,
    ])
  })

  test('after `lvs_real stop`, it still needs the VIP and the settings', async () => {
    const files = { ...enabled('vip', '/opt/lvs_real start'), '/opt/lvs_real': writeVipScript('192.0.2.10') }
    const names = ['192.0.2.10', 'net.ipv4.conf.all.arp_ignore', 'net.ipv4.conf.all.arp_announce']
    expect((await ask(call, files)).show(/arp|\.10$/)).toEqual(names.map(name => `${name}, restored`))
    const onlyLo = writeVipScript('192.0.2.100').replaceAll('/all/', '/lo/')
    expect((await ask(call, { ...files, '/opt/lvs_real': onlyLo })).show(/arp|\.10$/)).toEqual(
      names.map(name => `${name}, not found`),
    )
  })

  test.each<[string, string, string[]]>([
    ['the default of the kernel', '', []],
    [
      'a pattern of the distribution',
      'net.ipv4.conf.*.rp_filter = 1\n-net.ipv4.conf.all.rp_filter',
      ['net.ipv4.conf.tunl0.rp_filter, lost, other value'],
    ],
    ['the loose mode', 'net.ipv4.conf.default.rp_filter = 2', ['net.ipv4.conf.all.rp_filter, restored']],
  ])('rp_filter of its tunnel: %s', async (_, text, expected) => {
    const links = [eth0, link('tunl0', 'ipip', '192.0.2.10')]
    const { show } = await ask(
      [`${call} --method TUN`],
      { '/usr/lib/sysctl.d/50-default.conf': text },
      {},
      links,
    )
    expect(show(/rp_filter/)).toEqual(expected)
  })

  test('behind NAT, it needs its gateway', async () => {
    const nat = ['check_lvs_realserver --method NAT -p 80 --gateway 192.0.2.254']
    const route = { 'ip -4 -j route show': '[{"dst":"default","gateway":"192.0.2.254","dev":"eth0"}]' }
    expect((await ask(nat, {}, route)).show(/254/)).toEqual(['192.0.2.254, not found'])
    const saved = { '/etc/network/interfaces': `${system['/etc/network/interfaces']} gateway 192.0.2.254\n` }
    expect((await ask(nat, saved, route)).show(/254/)).toEqual(['192.0.2.254, restored'])
  })

  test.each(['>/missing/log', '</missing'])('with set -e, a failed %s ends the script', async redirection => {
    const files = {
      '/etc/rc.local': `#!/bin/sh -e\necho ${redirection}\nip address add 192.0.2.10/32 dev lo\n`,
    }
    expect((await ask(call, files)).show(/^192.0.2.10$/)).toEqual(['192.0.2.10, not found, unknown form'])
  })

  test('a broken script that nothing calls may be an old copy', async () => {
    const files = { '/usr/local/bin/lvs_real': writeVipScript('192.0.2.10').replaceAll('\n', '\r\n') }
    expect((await ask(call, files)).show(/^192.0.2.10$/)).toEqual(['192.0.2.10, not found, line ends'])
  })

  test('a long script for the firewall does not hide the rest', async () => {
    const rules = Array.from(
      { length: 2_000 },
      (_, at) => `/sbin/iptables -A INPUT -p udp --dport ${at} -j DROP`,
    )
    const files = {
      '/etc/rc.local': `#!/bin/sh\n${rules.join('\n')}\n/opt/vip start`,
      '/opt/vip': writeVipScript('192.0.2.10'),
    }
    expect((await ask(call, files)).show(/^192.0.2.10$/)).toEqual(['192.0.2.10, restored'])
  })

  test('scripts that call each other come to an end', async () => {
    const calls = Array.from({ length: 200 }, (_, at) => `/opt/a ${at}; /opt/b ${at}`).join('\n')
    const files = {
      ...enabled('a', '/opt/a'),
      '/opt/a': `#!/bin/sh\n${calls}`,
      '/opt/b': `#!/bin/sh\n${calls}`,
    }
    expect((await ask(call, files)).show(/^192.0.2.10$/)).toEqual(['192.0.2.10, not found, hidden'])
  })
})

describe('the monitoring host', () => {
  const fact = { kind: 'vip', name: '192.0.2.10', effect: 'restored' } as const
  const answer = { facts: [fact], gaps: [], hasSystemd: true }
  const read = (more: object) =>
    readBootAnswer(`Welcome\n${JSON.stringify({ boot: 1, ...answer, ...more })}\n`)

  test('reads a long answer, which fits into NRPE', () => {
    const facts = Array.from({ length: 2_000 }, (_, at) => ({
      ...fact,
      place: `/etc/network/interfaces:${at}`,
    }))
    const output: string = writeBoot(success({ ...answer, facts }))
    expect(output.length).toBeLessThan(60_100)
    expect(readBootAnswer(output)).toEqual(success({ ...answer, facts, unknown: 0 }))
  })

  test('counts the facts that it does not understand, and cleans texts', () => {
    const facts = [
      { ...fact, kind: 'later' },
      { ...fact, name: 'a\nExecStart=b' },
      { ...fact, place: '/a\x1b[2J' },
    ]
    expect(read({ facts })).toMatchObject({
      value: { unknown: 2, facts: [{ place: expect.not.stringContaining('\x1b') }] },
    })
  })

  test('refuses other formats', () => {
    expect(read({ boot: 2 })).toMatchObject({ ok: false })
    expect(read({ facts: 'none' })).toBeUndefined()
    expect(readBootAnswer('LVS CLUSTER UNKNOWN - unknown option --boot')).toBeUndefined()
  })
})

test.each([
  ['nothing adds it', '', '203.0.113.10, not found'],
  ['static_ipaddress adds it', 'static_ipaddress {\n203.0.113.10/32 dev lo\n}\n', '203.0.113.10, restored'],
])('the VIP of a director without VRRP: %s', async (_, more, expected) => {
  const config = `${more}virtual_server 203.0.113.10 80 {\nprotocol TCP\nlb_kind DR\nreal_server 192.0.2.21 80 {\n}\n}\n`
  const files: Files = {
    '/etc/keepalived/keepalived.conf': config,
    '/proc/sys/net/ipv4/conf/all/arp_ignore': '1\n',
    '/proc/sys/net/ipv4/conf/eth0/arp_ignore': '0\n',
    ...enabled('keepalived'),
  }
  const routes = { 'ip -4 -j route show table': '[{"dst":"203.0.113.10","dev":"lo"}]' }
  const { show } = await ask(['check_lvs_director'], files, routes, [
    eth0,
    link('lo', undefined, '203.0.113.10'),
  ])
  expect(show(/^203|arp_/)).toEqual([expected])
})

test('a real server with GUE names its ports as not checked', async () => {
  const call = 'check_lvs_realserver --method TUN --vip 192.0.2.10'
  const { gaps } = await ask([call], {}, { 'ip -j fou show': '[{"port":6080,"gue":null,"family":"inet"}]' })
  expect(gaps.map(({ subject }) => subject)).toContain('the ports for GUE after a boot')
})
