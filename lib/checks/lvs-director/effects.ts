import type { Effect, Effects } from '../../core/effect.ts'
import {
  advertsRejected,
  healthChecksFail,
  pingFails,
  rolesChange,
  serverRemoved,
  serviceFails,
  twoAnswer,
  twoMasters,
  vipFails,
} from '../symptoms.ts'
import type { directorRules } from './rules.ts'

const holds = 'it holds the VIP'
const failover: Effect = { on: 'directors', rules: rolesChange }
const emptyTable: Effect = { on: 'this host', rules: ['virtual-server-missing', 'table-empty'] }

/** If no other director takes over. */
const noMaster: readonly Effect[] = [
  {
    on: 'VIPs',
    rules: ['vip-unanswered', 'no-adverts', 'own-network', ...vipFails],
    if: 'no director is MASTER',
  },
  { on: 'hosts behind NAT', rules: pingFails, if: 'no director is MASTER' },
]

const splitBrain: readonly Effect[] = [
  { on: 'VIPs', rules: twoAnswer, if: holds },
  { on: 'directors', rules: [...rolesChange, ...twoMasters] },
]

/** What the problems of a director explain. */
export const directorEffects: Effects<typeof directorRules> = [
  {
    causes: ['host-down', 'host-silent'],
    explain: [{ on: 'this host', rules: ['agent-silent'] }, failover, ...noMaster],
  },
  { causes: ['cannot-ask:own-network'], explain: [{ on: 'this host', rules: ['agent-silent'] }] },
  { causes: ['keepalived-not-running', 'ip-vs-missing'], explain: [emptyTable, failover, ...noMaster] },
  {
    causes: ['vip-bound-without-keepalived'],
    explain: [emptyTable, { on: 'this host', rules: ['failed-server-used'] }, ...splitBrain],
  },
  {
    causes: ['keepalived-stopped', 'child-missing', 'started-twice'],
    explain: [emptyTable, { on: 'this host', rules: ['failed-server-used'] }, ...splitBrain, ...noMaster],
  },
  {
    causes: ['log-errors:gave-up', 'log-errors:service-failed', 'log-errors:out-of-memory'],
    explain: [{ on: 'this host', rules: ['keepalived-not-running', 'child-missing', 'child-respawning'] }],
  },
  {
    causes: ['log-errors:config-braces'],
    explain: [{ on: 'VIPs', rules: ['vip-unanswered', ...vipFails], if: holds }],
  },
  { causes: ['child-respawning'], explain: [failover, { on: 'directors', rules: twoMasters }] },
  {
    causes: ['vip-bound-on-backup'],
    explain: [
      { on: 'VIPs', rules: twoAnswer, same: ['VIP'] },
      // Real servers have the VIP too, so they do not answer health checks that come from it.
      { on: 'this host', rules: [...healthChecksFail, 'real-server-unroutable'] },
    ],
  },
  {
    causes: [
      'vip-partly-bound',
      'vip-missing-on-master',
      'vip-without-arp',
      'vip-misplaced',
      'vip-duplicate',
    ],
    explain: [{ on: 'VIPs', rules: ['vip-unanswered', ...vipFails], same: ['VIP'] }],
  },
  {
    causes: ['log-errors:vip-removed'],
    explain: [
      { on: 'this host', rules: ['vip-partly-bound', 'vip-missing-on-master'], same: ['VIP'] },
      failover,
    ],
  },
  {
    causes: ['interface-down', 'interface-without-ipv6', 'link-silent'],
    explain: [
      {
        on: 'this host',
        rules: [...healthChecksFail, 'host-down', 'host-silent', 'no-link-to-vip', 'off-link'],
      },
      failover,
      ...noMaster,
    ],
  },
  { causes: ['link-silent'], explain: splitBrain },
  {
    causes: ['script-failed', 'instance-fault', 'no-takeover', 'vrid-taken'],
    explain: [failover, ...noMaster],
  },
  { causes: advertsRejected as `log-errors:${string}`[], explain: splitBrain },
  {
    causes: ['flapping'],
    explain: [
      { on: 'directors', rules: twoMasters },
      { on: 'VIPs', rules: ['hand-over', 'stale-neighbour'] },
    ],
  },
  {
    causes: ['table-empty', 'ip-vs-missing'],
    explain: [
      { on: 'this host', rules: ['virtual-server-missing'] },
      { on: 'services', rules: serviceFails, if: holds },
    ],
  },
  {
    causes: ['ip-forward-off', 'nat-answers-lost'],
    explain: [
      { on: 'services', rules: serviceFails, if: holds, method: 'NAT' },
      { on: 'hosts behind NAT', rules: pingFails, if: holds },
    ],
  },
  { causes: ['sync-group-torn'], explain: [{ on: 'services', rules: serviceFails, method: 'NAT' }] },
  {
    causes: ['firewall-refuses', 'firewall', 'firewall-limit', 'clients-filtered'],
    explain: [{ on: 'VIPs', rules: vipFails, if: holds, same: ['VIP', 'service'] }],
  },
  {
    causes: ['conntrack-full', 'ipvs-drops', 'slow-link'],
    explain: [{ on: 'services', rules: serviceFails, if: holds }],
  },
  {
    causes: ['mark-missing', 'real-servers-full'],
    explain: [{ on: 'services', rules: serviceFails, if: holds, same: ['service'] }],
  },
  {
    causes: [
      ...(['real-server-off-link', 'real-server-unroutable', 'real-server-neighbour'] as const),
      ...(['packets-lost', 'packets-delayed', 'large-packets-lost'] as const),
    ],
    explain: [
      { on: 'services', rules: serviceFails, if: holds, same: ['real server'] },
      { on: 'this host', rules: healthChecksFail, same: ['real server'] },
    ],
  },
  {
    causes: ['real-server-filtered', 'few-local-ports', 'director-address-twice'],
    explain: [{ on: 'this host', rules: healthChecksFail, same: ['real server'] }],
  },
  {
    causes: ['real-server-restless'],
    explain: [
      {
        on: 'directors',
        rules: serverRemoved.filter(rule => rule !== 'real-server-restless'),
        same: ['real server'],
      },
    ],
  },
  {
    causes: ['config-not-loaded', 'config-elsewhere'],
    explain: [
      {
        on: 'this host',
        rules: [
          ...['virtual-server-missing', 'virtual-server-stray', 'real-server-stray', 'forward-differs'],
          ...['scheduler-differs', 'persistence-differs', 'netmask-differs', 'flags-differ', 'port-differs'],
          'weight-differs',
        ],
      },
    ],
  },
]
