import type { ConfigRules } from '../config-rule.ts'

/**
 * Rules for valid settings that cannot have the effect that the administrator expects:
 * lib/host/keepalived-conf/lint-model.ts. `breaks` lists the cluster components that fail, and `explains` the rules that follow
 * from the problem. `inferred`: the setting implies an impact on clients. `silence`: why keepalived's own test misses it.
 */
export const semanticRules = {
  'empty-configuration': {
    state: 'CRITICAL',
    breaks: ['holder', 'table'],
    when: 'the configuration contains nothing that keepalived knows, so it runs and does nothing',
    silence: 'keepalived starts, and -t exits with 0.',
  },
  'vip-in-no-instance': {
    state: 'WARNING',
    breaks: ['holder'],
    when: 'no vrrp_instance has the address of a virtual server as a VIP, so it does not move to the backup',
    silence: 'keepalived does not compare the addresses that it balances with those that it binds.',
  },
  'vip-not-reachable': {
    state: 'WARNING',
    basis: 'inferred',
    breaks: ['arrival'],
    explains: ['firewall-refuses:keepalived'],
    when: 'strict mode or no_accept makes the firewall drop packets to the VIP itself',
    silence: 'keepalived and ipvsadm look fine, but pings and health checks of the VIP fail.',
  },
  'balanced-vip-dropped': {
    state: 'CRITICAL',
    basis: 'inferred',
    breaks: ['arrival'],
    clients: 'all fail',
    explains: ['firewall-refuses:keepalived'],
    when: 'strict mode or no_accept makes the firewall drop packets to the VIP of a virtual server',
    silence: 'keepalived and ipvsadm look fine.',
  },
} as const satisfies ConfigRules
