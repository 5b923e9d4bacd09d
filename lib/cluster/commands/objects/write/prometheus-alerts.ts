/** Renders the alert rules of `lvs-checks objects prometheus`. */

import { stringify } from 'yaml'
import { savedDays } from '#model/certificates.ts'
import type { MetricsTiming, Question } from './prometheus-timing.ts'

interface Alert {
  readonly alert: string
  readonly question: Question
  /** Default: warning. */
  readonly severity?: 'critical'
  readonly expr: string
  /** How many seconds the condition must last. Default: the `patience` of its question, which follows from its attempts. */
  readonly wait?: number
  /** The rule puts the name of the cluster before it. */
  readonly summary: string
  readonly description: string
}

/** An alert names at most so many causes. */
const maxCauses = 5

/**
 * Renders the alert rules.
 * @param status the call of `lvs-checks status` for this cluster
 */
export function renderRules(cluster: string, status: string, unit: string, timing: MetricsTiming): string {
  const rules = listAlerts(cluster, status, unit, timing).map(
    ({
      alert,
      question,
      severity = 'warning',
      expr,
      wait = timing.patience[question],
      summary,
      description,
    }) => ({
      alert,
      expr,
      for: `${wait}s`,
      labels: { cluster, question, severity },
      annotations: { summary: `${cluster}: ${summary}`, description },
    }),
  )
  return stringify({ groups: [{ name: `lvs-${cluster}`, rules }] }, { lineWidth: 0 })
}

/**
 * Returns the alerts of a cluster. The states are those of Nagios, from 0 (OK) to 3 (UNKNOWN).
 * Each alert of a question (clients or redundancy) also covers the states of those before it, unless these fire.
 * Otherwise a state that keeps changing would never last long enough for any of them.
 */
function listAlerts(cluster: string, status: string, unit: string, { oldest }: MetricsTiming): Alert[] {
  // If the target has a label of the same name, Prometheus renames ours to exported_NAME.
  const selectOfCluster = (name: string, more = ''): string =>
    `(${name}{cluster="${cluster}", exported_cluster=""${more}} or ${name}{exported_cluster="${cluster}"${more}})`
  const restoreLabel = (label: string, expr: string): string =>
    `label_replace(${expr}, "${label}", "$1", "exported_${label}", "(.+)")`
  // Two hosts may collect the same cluster.
  const highest = (name: string): string => `max${selectOfCluster(`lvs_cluster_${name}`)}`
  const firing = (...names: readonly string[]): string =>
    `ALERTS{cluster="${cluster}", alertstate="firing", alertname=~"${names.join('|')}"}`
  // Returns a template that repeats `text` for each series of `expr`, when the alert fires.
  const renderEach = (expr: string, text: string): string =>
    `{{ range query \`topk(${maxCauses}, ${expr})\` }}${text}{{ end }}`
  const place = '{{ with .Labels.host }} on {{ . }}{{ end }}'
  const causes = renderEach(
    `max by (rule, host) (${restoreLabel('host', selectOfCluster('lvs_cluster_cause'))})`,
    `Cause: {{ .Labels.rule }}${place}. `,
  )
  const risks = renderEach(
    `max by (rule, host) (${restoreLabel('host', selectOfCluster('lvs_cluster_weakness_info'))})`,
    `Not safe: {{ .Labels.rule }}${place}. `,
  )
  const errors = renderEach(
    `max by (error) ${selectOfCluster('lvs_cluster_error_info')}`,
    'Error: {{ .Labels.error }}. ',
  )
  const verdict = (question: Question): string =>
    renderEach(
      `max by (verdict) ${selectOfCluster('lvs_cluster_verdict_info', `, question="${question}"`)}`,
      '{{ .Labels.verdict }}. ',
    )
  // The command is part of a template, so its own `{{` must be escaped.
  const advice = `To see what to do: ${status.replaceAll('{{', '{{ "{{" }}')}`
  const [clients, redundancy] = [highest('clients_state'), highest('redundancy_state')]
  // UNKNOWN has the highest number, but must not hide a fault that the other host sees.
  const filterState = (name: string, states: string): string =>
    `max(${selectOfCluster(`lvs_cluster_${name}_state`)} ${states})`
  const lastRun = 'lvs_cluster_last_run_timestamp_seconds'
  // An outage hides a certificate, but must not end its alert.
  const lastKnown = (name: string): string =>
    selectOfCluster(`lvs_certificate_${name}`).replace(/\w+\{.*?\}/g, `last_over_time($&[${savedDays}d])`)
  const expiring = `${lastKnown('expiry_timestamp_seconds')}\nand ${lastKnown('state')} > 0`
  return [
    {
      alert: 'LvsClientsNotServed',
      question: 'clients',
      severity: 'critical',
      // One alert for each service, so that a second outage notifies again.
      expr: `max by (service) (${restoreLabel('service', selectOfCluster('lvs_service_state'))} == 2)\nor on () ${filterState('clients', '== 2')}`,
      summary: '{{ or $labels.service "a VIP" }} fails for all or many clients',
      description: causes + advice,
    },
    {
      alert: 'LvsClientsDegraded',
      question: 'clients',
      expr: `${filterState('clients', '> 0 < 3')}\nunless on () ${firing('LvsClientsNotServed')}`,
      summary: 'some requests fail, may fail, or are slow',
      description: verdict('clients') + causes + advice,
    },
    {
      alert: 'LvsClientsUnknown',
      question: 'clients',
      expr: `${clients} > 0\nunless on () ${firing('LvsClientsNotServed', 'LvsClientsDegraded')}`,
      summary: 'the checks cannot tell whether clients are served',
      description: errors + causes + advice,
    },
    {
      alert: 'LvsReserveReduced',
      question: 'redundancy',
      // A fault no longer counts for redundancy once it affects clients, but it has not ended.
      expr: `${filterState('redundancy', '== 1')}\nor (${clients} > 0 and on () ${firing('LvsReserveReduced')})`,
      summary: 'something is broken, or the next failover would not work',
      description: verdict('redundancy') + causes + risks + advice,
    },
    {
      alert: 'LvsReserveUnknown',
      question: 'redundancy',
      expr: `${redundancy} > 0\nunless on () ${firing('LvsReserveReduced')}`,
      summary: 'a part of the cluster was not checked',
      description: errors + causes + advice,
    },
    {
      alert: 'LvsCertificateExpires',
      question: 'redundancy',
      expr: `floor((min by (service) (${restoreLabel('service', expiring)}) - time()) / 86400)`,
      summary:
        'the certificate of {{ $labels.service }} {{ if lt $value 0.0 }}has expired{{ else if lt $value 2.0 }}expires within 2 days{{ else }}expires in {{ $value }} days{{ end }}',
      description: `Renew it, and reload the service. ${advice}`,
    },
    {
      alert: 'LvsMetricsStale',
      question: 'clients',
      severity: 'critical',
      expr: `time() - max${selectOfCluster(lastRun)} > ${oldest}`,
      wait: 0,
      summary: 'the last check was {{ $value | humanizeDuration }} ago, so an outage would not alarm',
      description: `Look at the timer on the monitoring host: systemctl status ${unit}.timer ${unit}.service`,
    },
    {
      alert: 'LvsMetricsMissing',
      question: 'clients',
      severity: 'critical',
      expr: `absent${selectOfCluster(lastRun)}`,
      wait: oldest,
      summary: 'Prometheus gets no metrics, so an outage would not alarm',
      description: `Check that Prometheus scrapes node_exporter on the monitoring host, and that it reads the file of ${unit}.service.`,
    },
  ]
}
