import { stringify } from 'yaml'
import { rememberedDays } from '#model/certificates.ts'
import type { Pace, Question } from './prometheus-pace.ts'

interface Alert {
  readonly alert: string
  readonly question: Question
  readonly severity: 'critical' | 'warning'
  readonly expr: string
  /** Seconds. Default: the patience of its question. */
  readonly wait?: number
  readonly summary: string
  readonly description: string
}

/** An alert names at most so many causes. */
const maxCauses = 5

/** @param status the call of `lvs-checks status` for this cluster */
export function renderRules(cluster: string, status: string, unit: string, pace: Pace): string {
  const rules = listAlerts(cluster, status, unit, pace).map(
    ({ alert, question, severity, expr, wait = pace.patience[question], summary, description }) => ({
      alert,
      expr,
      for: `${wait}s`,
      labels: { cluster, question, severity },
      annotations: { summary, description },
    }),
  )
  return stringify({ groups: [{ name: `lvs-${cluster}`, rules }] }, { lineWidth: 0 })
}

/**
 * Each alert of a question also covers the states of those before it, unless these fire. Otherwise a state that keeps changing
 * would never last long enough for any of them.
 */
function listAlerts(cluster: string, status: string, unit: string, { oldest }: Pace): Alert[] {
  // If the target has a label of the same name, Prometheus renames ours to exported_NAME.
  const select = (name: string, more = ''): string =>
    `(${name}{cluster="${cluster}", exported_cluster=""${more}} or ${name}{exported_cluster="${cluster}"${more}})`
  const restore = (label: string, expr: string): string =>
    `label_replace(${expr}, "${label}", "$1", "exported_${label}", "(.+)")`
  // Two hosts may collect the same cluster.
  const latest = (name: string): string => `max${select(`lvs_cluster_${name}`)}`
  const firing = (...names: readonly string[]): string =>
    `ALERTS{cluster="${cluster}", alertstate="firing", alertname=~"${names.join('|')}"}`
  const list = (expr: string, text: string): string =>
    `{{ range query \`topk(${maxCauses}, ${expr})\` }}${text}{{ end }}`
  const place = '{{ with .Labels.host }} on {{ . }}{{ end }}'
  const causes = list(
    `max by (rule, host) (${restore('host', select('lvs_cluster_cause'))})`,
    `Cause: {{ .Labels.rule }}${place}. `,
  )
  const weaknesses = list(
    `max by (rule, host) (${restore('host', select('lvs_cluster_weakness_info'))})`,
    `Not safe: {{ .Labels.rule }}${place}. `,
  )
  const errors = list(`max by (error) ${select('lvs_cluster_error_info')}`, 'Error: {{ .Labels.error }}. ')
  const verdict = (question: Question): string =>
    list(
      `max by (verdict) ${select('lvs_cluster_verdict_info', `, question="${question}"`)}`,
      '{{ .Labels.verdict }}. ',
    )
  const advice = `To see what to do: ${status.replaceAll('{{', '{{ "{{" }}')}`
  const [clients, redundancy] = [latest('clients_state'), latest('redundancy_state')]
  // UNKNOWN has the highest number, but must not hide a fault that the other host sees.
  const has = (name: string, states: string): string =>
    `max(${select(`lvs_cluster_${name}_state`)} ${states})`
  const lastRun = 'lvs_cluster_last_run_timestamp_seconds'
  // An outage hides a certificate, but must not end its alert.
  const recall = (name: string): string =>
    select(`lvs_certificate_${name}`).replace(/\w+\{.*?\}/g, `last_over_time($&[${rememberedDays}d])`)
  const expiring = `${recall('expiry_timestamp_seconds')}\nand ${recall('state')} > 0`
  return [
    {
      alert: 'LvsClientsNotServed',
      question: 'clients',
      severity: 'critical',
      // One alert for each service, so that a second outage is news.
      expr: `max by (service) (${restore('service', select('lvs_service_state'))} == 2)\nor on () ${has('clients', '== 2')}`,
      summary: `${cluster}: {{ or $labels.service "a VIP" }} fails for all or many clients`,
      description: causes + advice,
    },
    {
      alert: 'LvsClientsDegraded',
      question: 'clients',
      severity: 'warning',
      expr: `${has('clients', '> 0 < 3')}\nunless on () ${firing('LvsClientsNotServed')}`,
      summary: `${cluster}: some requests fail, may fail, or are slow`,
      description: verdict('clients') + causes + advice,
    },
    {
      alert: 'LvsClientsUnknown',
      question: 'clients',
      severity: 'warning',
      expr: `${clients} > 0\nunless on () ${firing('LvsClientsNotServed', 'LvsClientsDegraded')}`,
      summary: `${cluster}: the checks cannot tell whether clients are served`,
      description: errors + causes + advice,
    },
    {
      alert: 'LvsReserveReduced',
      question: 'redundancy',
      severity: 'warning',
      // A fault leaves this question when clients begin to feel it, but it has not ended.
      expr: `${has('redundancy', '== 1')}\nor (${clients} > 0 and on () ${firing('LvsReserveReduced')})`,
      summary: `${cluster}: something is broken, or the next failover would not work`,
      description: verdict('redundancy') + causes + weaknesses + advice,
    },
    {
      alert: 'LvsReserveUnknown',
      question: 'redundancy',
      severity: 'warning',
      expr: `${redundancy} > 0\nunless on () ${firing('LvsReserveReduced')}`,
      summary: `${cluster}: a part of the cluster was not checked`,
      description: errors + causes + advice,
    },
    {
      alert: 'LvsCertificateExpires',
      question: 'redundancy',
      severity: 'warning',
      expr: `floor((min by (service) (${restore('service', expiring)}) - time()) / 86400)`,
      summary: `${cluster}: the certificate of {{ $labels.service }} {{ if lt $value 0.0 }}has expired{{ else if lt $value 2.0 }}expires within 2 days{{ else }}expires in {{ $value }} days{{ end }}`,
      description: `Renew it, and reload the service. ${advice}`,
    },
    {
      alert: 'LvsMetricsStale',
      question: 'clients',
      severity: 'critical',
      expr: `time() - max${select(lastRun)} > ${oldest}`,
      wait: 0,
      summary: `${cluster}: the last check was {{ $value | humanizeDuration }} ago, so an outage would not alarm`,
      description: `Look at the timer on the monitoring host: systemctl status ${unit}.timer ${unit}.service`,
    },
    {
      alert: 'LvsMetricsMissing',
      question: 'clients',
      severity: 'critical',
      expr: `absent${select(lastRun)}`,
      wait: oldest,
      summary: `${cluster}: Prometheus gets no metrics, so an outage would not alarm`,
      description: `Check that Prometheus scrapes node_exporter on the monitoring host, and that it reads the file of ${unit}.service.`,
    },
  ]
}
