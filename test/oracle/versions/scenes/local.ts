import { block, vrrp } from '../config.ts'
import { type Scenes, type Stage, seconds } from '../scene.ts'

const script = '/etc/keepalived/chk_shop'
/** The script fails while /run/down exists, and hangs while /run/slow exists. */
const writeScript = `printf '#!/bin/sh\\n[ -e /run/slow ] && sleep 9\\n[ ! -e /run/down ]\\n' >${script}; chmod 755 ${script}`
const security = 'global_defs {\n  script_user root\n  enable_script_security\n}\n'
const shop = (...lines: readonly string[]) =>
  `${security}vrrp_script chk_shop ${block(`script ${script}`, 'interval 1', 'timeout 2', ...lines)}\n`
const tracked = { track_script: block('chk_shop') }
const withScript = (...lines: readonly string[]) => ({
  d1: vrrp(tracked, shop(...lines)),
  d2: vrrp({ priority: 100, ...tracked }, shop(...lines)),
})

const on = ({ d1 }: Stage, line: string) => d1.host.shell(line)
const pair = { d1: vrrp(), d2: vrrp({ priority: 100 }) }

/** Faults of one director, d1. */
export const local: Scenes = {
  'script-fails': {
    prepare: writeScript,
    configs: withScript(),
    steps: async stage => {
      await seconds(5)
      await on(stage, 'touch /run/down')
      await seconds(5)
    },
  },
  'script-succeeds-again': {
    prepare: writeScript,
    configs: withScript(),
    steps: async stage => {
      await seconds(5)
      await on(stage, 'touch /run/down')
      await seconds(4)
      await on(stage, 'rm /run/down')
      await seconds(5)
    },
  },
  'script-times-out': {
    prepare: writeScript,
    configs: withScript(),
    steps: async stage => {
      await seconds(5)
      await on(stage, 'touch /run/slow')
      await seconds(7)
    },
  },
  'script-weight': {
    prepare: writeScript,
    configs: withScript('weight -60'),
    steps: async stage => {
      await seconds(5)
      await on(stage, 'touch /run/down')
      await seconds(6)
    },
  },
  'script-missing': { configs: withScript() },
  'link-down': {
    configs: pair,
    steps: async stage => {
      await seconds(5)
      await on(stage, 'ip link set eth0 down')
      await seconds(5)
    },
  },
  'link-up-again': {
    configs: pair,
    steps: async stage => {
      await seconds(5)
      await on(stage, 'ip link set eth0 down')
      await seconds(4)
      await on(stage, 'ip link set eth0 up')
      await seconds(5)
    },
  },
  'vip-removed': {
    configs: pair,
    steps: async stage => {
      await seconds(5)
      await on(stage, 'ip address delete 192.0.2.10/32 dev eth0')
      await seconds(6)
    },
  },
  'started-twice': {
    configs: pair,
    steps: async ({ d1 }) => {
      await seconds(5)
      await d1.tryStart()
      await seconds(3)
    },
  },
  'started-twice-with-other-pid-files': {
    configs: pair,
    steps: async ({ d1 }) => {
      await seconds(5)
      await d1.tryStart('--log-detail --pid /run/second.pid --vrrp_pid /run/second-vrrp.pid')
      await seconds(6)
    },
  },
  'child-killed': {
    configs: pair,
    steps: async stage => {
      await seconds(5)
      await on(stage, 'kill -9 $(cat /run/vrrp.pid)')
      await seconds(6)
    },
  },
  'killed-and-started': {
    configs: pair,
    steps: async stage => {
      await seconds(5)
      await on(stage, 'kill -9 $(cat /run/keepalived.pid /run/vrrp.pid)')
      await seconds(1)
      await stage.d1.start()
      await seconds(5)
    },
  },
  'config-unknown-keyword': { configs: { ...pair, d1: vrrp({ prioritty: 150 }) } },
  'config-missing-brace': { configs: { ...pair, d1: vrrp({ virtual_ipaddress: '{\n    192.0.2.10' }) } },
  'config-repaired': {
    configs: { ...pair, d1: vrrp({ prioritty: 150 }) },
    steps: async ({ d1 }) => {
      await seconds(5)
      await d1.reload(vrrp())
      await seconds(3)
    },
  },
  'config-missing': {
    configs: pair,
    steps: async stage => {
      await seconds(5)
      await on(stage, 'rm /etc/keepalived/keepalived.conf; kill -HUP $(cat /run/keepalived.pid)')
      await seconds(3)
    },
  },
  'interface-missing': { configs: { ...pair, d1: vrrp({ interface: 'eth9' }) } },
}
