import type { ConfigRules } from '../config-rule.ts'

/**
 * Problems of global_defs and of the keywords outside of all blocks: lib/host/keepalived-conf/global. `breaks` lists the
 * cluster components that fail because of a problem. `silence` is for the docs, if `keepalived -t` does not report it.
 */
export const globalRules = {
  'global-value': {
    state: 'WARNING',
    breaks: [],
    when: 'keepalived does not accept a value in global_defs or outside of all blocks, or it is missing',
  },
  'global-twice': {
    state: 'WARNING',
    breaks: [],
    when: 'a setting in global_defs or outside of all blocks has two values, and keepalived ignores the later one',
  },
  'global-deprecated': {
    state: 'advice',
    when: 'a keyword of global_defs is deprecated or no longer supported',
  },
  'global-script': {
    state: 'WARNING',
    breaks: [],
    when: 'keepalived cannot read a script line in global_defs, so the script never runs',
  },
  'sync-daemon-option': {
    state: 'WARNING',
    breaks: [],
    when: 'keepalived ignores a word of lvs_sync_daemon or lvs_timeouts',
  },
  'multicast-group': {
    state: 'WARNING',
    breaks: ['adverts'],
    when: 'vrrp_mcast_group4 or vrrp_mcast_group6 is not a multicast address of its family',
  },
  'router-id-missing': {
    state: 'OK',
    when: 'global_defs has no router_id',
    silence:
      'keepalived uses the name of the host, which is right as long as the directors have different names.',
  },
} as const satisfies ConfigRules
