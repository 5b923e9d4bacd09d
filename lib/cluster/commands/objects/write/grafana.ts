/** Generates the Grafana dashboard for the metrics of `lvs-checks status --output prometheus`. */

import { crc32 } from 'node:zlib'
import type { Site } from '@lvs/objects/site'
import { roleNumbers } from '#report/metrics/families.ts'
import type { GeneratedFile } from '../files.ts'
import {
  arrange,
  chart,
  datasource,
  type Meanings,
  type Panel,
  row,
  table,
  tile,
  timeline,
} from './grafana-panels.ts'
import { findMetricsTiming, type MetricsTiming, type Question } from './prometheus-timing.ts'

const states: Meanings = {
  0: ['OK', 'green'],
  1: ['WARNING', 'orange'],
  2: ['CRITICAL', 'red'],
  3: ['UNKNOWN', 'purple'],
}
const roles: Meanings = {
  [roleNumbers.stopped]: ['stopped', 'red'],
  [roleNumbers.BACKUP]: ['BACKUP', 'blue'],
  [roleNumbers.MASTER]: ['MASTER', 'green'],
  [roleNumbers.FAULT]: ['FAULT', 'orange'],
}
/** The value for a state that is neither OK nor an alarm. */
const neutralState = -1
/** The maximum number of lines in a chart. With more, it is unreadable. */
const maxLines = 20
const withoutCounters = 'No counters: the agents need sudo for ipvsadm'

const ofCluster = (name: string, more = ''): string => `${name}{cluster="$cluster"${more}}`
const ofServices = (name: string): string => ofCluster(name, ', service=~"$service"')
/** Selects a metric only on the active director, because a standby has copies of the connections. */
const onActive = (name: string): string =>
  `${ofServices(name)} unless on (host, service) ${ofServices('lvs_virtual_server_active')} == 0`
/** Sums a metric over the directors. It counts each director once, because two hosts may collect the same cluster. */
const sumOfDirectors = (labels: string, expr: string): string =>
  `sum by (${labels}) (max by (host, ${labels}) (${expr}))`
const rateOf = (labels: string, name: string): string =>
  sumOfDirectors(labels, `rate(${ofServices(name)}[$__rate_interval])`)
/** The expression for the seconds since the last run. */
const age = `time() - max(${ofCluster('lvs_cluster_last_run_timestamp_seconds')})`

/** Returns the dashboard. It opens with the cluster of this site file, but can show each one that Prometheus has. */
export function renderGrafanaFiles(site: Site): GeneratedFile[] {
  const { cluster } = site
  const timing = findMetricsTiming(site)
  // A run and the pause after it: within these seconds, the metrics change at least once.
  const step = Math.ceil(timing.pause + timing.timeout)
  const dashboard = {
    // Grafana accepts 40 characters.
    uid: `lvs-${cluster.slice(0, 27)}-${crc32(cluster).toString(16)}`,
    title: cluster === 'lvs' ? 'LVS' : `LVS ${cluster}`,
    description: 'keepalived, IPVS and the real servers, as lvs-checks status sees them.',
    tags: ['lvs', 'keepalived'],
    schemaVersion: 37,
    editable: true,
    // All charts share one crosshair.
    graphTooltip: 1,
    refresh: '30s',
    time: { from: 'now-6h', to: 'now' },
    templating: { list: listVariables(cluster) },
    panels: arrange([
      ...listOverview(timing),
      ...listServices(step),
      ...listClients(step),
      ...listDirectors(step),
      ...listServers(step),
    ]),
  }
  return [{ path: `lvs-${cluster}.json`, text: `${JSON.stringify(dashboard, undefined, 2)}\n` }]
}

function listVariables(cluster: string): object[] {
  const fromLabel = (name: string, label: string, series: string) => ({
    type: 'query',
    name,
    label,
    datasource,
    query: `label_values(${series}, ${name})`,
    // Query the values again when the time range changes, and sort them alphabetically.
    refresh: 2,
    sort: 1,
  })
  return [
    { type: 'datasource', name: 'datasource', label: 'Prometheus', query: 'prometheus' },
    { ...fromLabel('cluster', 'Cluster', 'lvs_cluster_state'), current: { text: cluster, value: cluster } },
    {
      ...fromLabel('service', 'Service', ofCluster('lvs_service_info')),
      multi: true,
      includeAll: true,
      allValue: '.*',
      current: { text: 'All', value: '$__all' },
    },
  ]
}

/** Returns the top panels: the verdicts on clients and redundancy, the last failover, the age, the causes and the history. */
function listOverview({ oldest }: MetricsTiming): Panel[] {
  // Drops metrics that are older than `oldest` seconds. node_exporter keeps serving the last file, which must not look current.
  const fresh = (expr: string): string => `(${expr}) and on () (${age} <= ${oldest})`
  // If `expr` is empty, selects `value` instead, with `text` as its `label`.
  const orElse = (expr: string, label: string, text: string, value: string): string =>
    `(${expr}) or on () label_replace(${value}, "${label}", "${text}", "", "")`
  // Selects the verdict as text, with its state as the value. A `qualified` verdict has no alarm, but is not confirmed.
  const selectVerdict = (question: Question): string => {
    const verdictText = (isQualified: boolean): string =>
      `max by (verdict) (${ofCluster('lvs_cluster_verdict_info', `, question="${question}", qualified="${isQualified}"`)})`
    const state = `scalar(max(${ofCluster(`lvs_cluster_${question}_state`)}))`
    return fresh(`${verdictText(false)} * ${state} or ${verdictText(true)} * ${neutralState}`)
  }
  const verdicts: Meanings = { ...states, [neutralState]: ['no alarm, not confirmed', 'blue'] }
  const verdictTile = (question: Question, title: string, description: string): Panel =>
    tile(
      { title, description, size: [9, 5] },
      { '{{verdict}}': orElse(selectVerdict(question), 'verdict', 'No current data', 'vector(3)') },
      { meanings: verdicts },
      'name',
    )
  // Sets the label `rule`, which the table shows as the cause. `$1` is the label `error`.
  const withRuleLabel = (name: string, text: string): string =>
    `label_replace(${ofCluster(name)}, "rule", "${text}", "error", "(.*)")`
  // An `_info` metric is always 1, so a factor gives it its state: a failover risk stays WARNING, and an error becomes UNKNOWN.
  const causes = `max by (host, rule) (${[
    ofCluster('lvs_cluster_cause'),
    ofCluster('lvs_cluster_weakness_info'),
    `${withRuleLabel('lvs_cluster_error_info', '$1')} * 3`,
    `${withRuleLabel('lvs_cluster_maintenance_info', 'in maintenance')} * ${neutralState}`,
  ].join(' or ')})`
  return [
    verdictTile(
      'clients',
      'Are clients served?',
      'According to requests through the VIPs, and to the traffic of real clients.',
    ),
    verdictTile(
      'redundancy',
      'Is there redundancy?',
      'Blue: nothing alarms, but the checks cannot confirm redundancy.',
    ),
    tile(
      {
        title: 'No failover for',
        description: 'At least for so long, according to the logs of the directors.',
        noValue: 'unknown',
        size: [3, 5],
      },
      { time: fresh(`time() - max(${ofCluster('lvs_vrrp_master_since_timestamp_seconds')})`) },
      { unit: 's', decimals: 0, colours: ['orange', [3_600, 'text']] },
      'value',
    ),
    tile(
      { title: 'Last check', description: 'The age of the metrics.', noValue: 'unknown', size: [3, 5] },
      { age },
      { unit: 's', decimals: 0, colours: ['text', [oldest, 'red']] },
      'value',
    ),
    table(
      { title: 'Causes', description: 'To see what to do, run lvs-checks status.', size: [9, 5] },
      { rule: 'Cause', host: 'Host' },
      [
        {
          title: 'State',
          expr: fresh(
            orElse(causes, 'rule', 'nothing is broken', `max(${ofCluster('lvs_cluster_state')}) == 0`),
          ),
          meanings: { ...states, [neutralState]: ['planned', 'blue'] },
        },
      ],
      true,
    ),
    timeline(
      {
        title: 'History',
        description: 'The states of Clients and Redundancy. No check ran during a gap.',
        size: [15, 5],
      },
      { Clients: `max(${selectVerdict('clients')})`, Redundancy: `max(${selectVerdict('redundancy')})` },
      verdicts,
    ),
  ]
}

function listServices(step: number): Panel[] {
  const highest = (expr: string): string => `max by (service) (${expr})`
  const responseTime = highest(ofServices('lvs_service_response_time_seconds'))
  const connections = sumOfDirectors('service', onActive('lvs_virtual_server_active_connections'))
  const largest = (expr: string) => ({ '{{service}}': `topk(${maxLines}, ${expr})` })
  const traffic = (title: string, description: string, expr: string, unit: string): Panel =>
    chart({ title, description, noValue: withoutCounters, size: [6, 8] }, largest(expr), unit, step)
  return [
    row('Services'),
    table(
      { title: 'Each service', description: 'An empty cell was not measured.', size: [24, 8] },
      { service: 'Service' },
      [
        {
          title: 'Clients',
          expr: `${highest(ofServices('lvs_service_state'))} or ${highest(ofServices('lvs_service_info'))} * ${neutralState}`,
          meanings: { ...states, [neutralState]: ['not checked', 'text'] },
        },
        { title: 'Response time', expr: responseTime, unit: 's' },
        {
          title: 'Real servers up',
          expr: highest(onActive('lvs_virtual_server_real_servers_up')),
          colours: ['red', [1, 'text']],
        },
        { title: 'Real servers', expr: highest(onActive('lvs_virtual_server_real_servers')) },
        { title: 'Connections', expr: connections, unit: 'short' },
        {
          title: 'Days of the certificate',
          expr: `floor((min by (service) (${ofServices('lvs_service_certificate_expiry_timestamp_seconds')}) - time()) / 86400)`,
          colours: ['red', [14, 'orange'], [30, 'text']],
        },
      ],
      true,
    ),
    chart(
      { title: 'Response time', description: 'Through the VIP, from the monitoring host.', size: [12, 8] },
      largest(responseTime),
      's',
      step,
    ),
    chart(
      { title: 'Established connections', description: 'On the director with the VIP.', size: [12, 8] },
      largest(connections),
      'short',
      step,
    ),
    traffic(
      'New connections per second',
      'Scheduled by IPVS.',
      rateOf('service', 'lvs_virtual_server_connections_total'),
      'short',
    ),
    traffic(
      'Incoming packets',
      'From clients.',
      rateOf('service', 'lvs_virtual_server_incoming_packets_total'),
      'pps',
    ),
    traffic(
      'Incoming traffic',
      'From clients.',
      `8 * ${rateOf('service', 'lvs_virtual_server_incoming_bytes_total')}`,
      'bps',
    ),
    traffic(
      'Outgoing traffic',
      'Only with NAT. With DR and TUN, answers bypass the director.',
      `8 * ${rateOf('service', 'lvs_virtual_server_outgoing_bytes_total')}`,
      'bps',
    ),
  ]
}

function listClients(step: number): Panel[] {
  const noValue = 'No counter and no log shows requests for these pools'
  const draw = (title: string, description: string, name: string, unit: string): Panel =>
    chart(
      { title, description, noValue, size: [8, 8] },
      { '{{service}} {{pool}}': `topk(${maxLines}, max by (service, pool) (${ofServices(name)}))` },
      unit,
      step,
    )
  return [
    row('Real clients'),
    draw('Requests', 'For each pool, on the director with the VIP.', 'lvs_pool_requests_per_second', 'reqps'),
    draw(
      'Failed requests',
      '5xx, and requests without an answer.',
      'lvs_pool_failed_requests_ratio',
      'percentunit',
    ),
    draw(
      'Time of a request',
      'The median from a log, or the mean from counters.',
      'lvs_pool_request_time_seconds',
      's',
    ),
  ]
}

function listDirectors(step: number): Panel[] {
  const ofInstances = (name: string) => ({
    '{{vrrp_instance}} on {{host}}': `max by (vrrp_instance, host) (${ofCluster(name)})`,
  })
  return [
    row('Directors'),
    timeline(
      { title: 'Roles', description: 'In a gap, the director did not answer.', size: [24, 8] },
      ofInstances('lvs_vrrp_role'),
      roles,
    ),
    chart(
      {
        title: 'Priority',
        description: 'With the weights of the trackers, according to the log.',
        size: [12, 7],
      },
      ofInstances('lvs_vrrp_effective_priority'),
      'none',
      step,
    ),
    timeline(
      {
        title: 'Trackers',
        description: 'Tracked scripts, processes and files, according to the log.',
        noValue: 'No tracker is known',
        size: [12, 7],
      },
      { '{{tracker}} on {{host}}': `min by (tracker, host) (${ofCluster('lvs_vrrp_tracker_up')})` },
      { 0: ['fails', 'red'], 1: ['succeeds', 'green'] },
    ),
  ]
}

function listServers(step: number): Panel[] {
  const labels = 'service, real_server, address'
  const column = (title: string, name: string) => ({ title, expr: `max by (${labels}) (${onActive(name)})` })
  const largest = (expr: string) => ({
    '{{real_server}}': `topk(${maxLines}, sum by (real_server) (${expr}))`,
  })
  const description = `The ${maxLines} busiest, over the chosen services.`
  return [
    row('Real servers'),
    table(
      {
        title: 'Each real server',
        description: 'In the table of the director with the VIP.',
        size: [24, 10],
      },
      { real_server: 'Real server', address: 'Address', service: 'Service' },
      [
        {
          ...column('Gets clients', 'lvs_real_server_up'),
          meanings: { 0: ['no', 'red'], 1: ['yes', 'green'] },
        },
        column('Weight', 'lvs_real_server_weight'),
        column('Configured weight', 'lvs_real_server_configured_weight'),
        column('Established', 'lvs_real_server_active_connections'),
        column('Inactive', 'lvs_real_server_inactive_connections'),
      ],
      false,
    ),
    chart(
      { title: 'Established connections', description, size: [12, 8] },
      largest(sumOfDirectors(labels, onActive('lvs_real_server_active_connections'))),
      'short',
      step,
    ),
    chart(
      { title: 'New connections per second', description, noValue: withoutCounters, size: [12, 8] },
      largest(rateOf(labels, 'lvs_real_server_connections_total')),
      'short',
      step,
    ),
  ]
}
