/**
 * Renders the four key figures of a cluster: response time, load, certificate and last failover.
 * They show that a healthy cluster is alive.
 */

import { describeAge } from '@lvs/host/data'
import { count } from '@lvs/plugin/text'
import type { Cluster } from '#model/cluster.ts'
import { describeNoFailure, formatFailures, formatRate, formatWait } from '#report/sentences/rates.ts'
import { listTakeovers } from '#report/takeovers.ts'
import type { ChartSample, ClusterDashboard } from './board.ts'
import { findFirstExpiry } from './certificates.ts'
import { html, type Markup } from './markup.ts'
import { drawLine } from './symbols.ts'

export function renderFigures(board: ClusterDashboard, runs: readonly ChartSample[]): Markup {
  const { seconds, status } = board
  const { cluster } = status
  const nameOf = (key: string | undefined) =>
    status.picture?.services.find(service => service.key === key)?.name
  const timed = cluster.services.filter(({ responseSeconds }) => responseSeconds !== undefined)
  const slowest = nameOf(timed.find(({ responseSeconds }) => responseSeconds === seconds)?.key)
  const expiry = findFirstExpiry(cluster.services, cluster)
  return html`<dl class="figures">${[
    renderFigure(
      timed.length > 1 ? 'Slowest answer' : 'Response time',
      seconds === undefined ? undefined : formatResponseTime(seconds),
      slowest ?? 'not measured',
      drawLine(runs.map(run => run.seconds)),
    ),
    renderLoad(board, runs),
    renderFigure('Certificate', expiry?.left, expiry?.place ?? 'none was checked'),
    renderFailover(cluster),
  ]}</dl>`
}

/** Renders the load: the request rate if it is known, because it shows more, or else the connections. */
function renderLoad({ requests, connections }: ClusterDashboard, runs: readonly ChartSample[]): Markup {
  const rate: string | undefined = requests && formatRate(requests)
  if (requests === undefined || rate === undefined)
    return renderFigure(
      'Connections',
      connections?.toLocaleString('en'),
      connections === undefined ? 'not measured' : 'through the VIPs',
      drawLine(runs.map(run => run.connections)),
    )
  const notes = [
    formatFailures(requests) ?? (requests.count > 0 && describeNoFailure(requests)),
    formatWait(requests),
    connections && count(connections, 'connection'),
  ]
  const chart = drawLine(runs.map(run => run.requests?.perSecond))
  return renderFigure('Requests', rate, notes.filter(Boolean).join(', '), chart)
}

/**
 * Renders the last failover. Without one, it shows how the MASTER got its role: at its `start`, later but without a predecessor
 * (`return`), or before its log begins.
 */
function renderFailover(cluster: Cluster): Markup {
  const takeovers = listTakeovers(cluster)
  const title = 'Last failover'
  const last = takeovers.find(({ kind }) => kind === 'failover') ?? takeovers[0]
  if (last === undefined) return renderFigure(title, undefined, 'unknown')
  const age = describeAge((cluster.ended - last.time) / 1000)
  if (last.kind === 'failover') return renderFigure(title, `${age} ago`, `to ${last.host}`)
  if (last.kind === 'return') return renderFigure(title, undefined, `${last.host} has been MASTER for ${age}`)
  const note = last.kind === 'start' ? `since ${last.host} started` : `or longer: the log begins there`
  return renderFigure(title, `none in ${age}`, note)
}

function renderFigure(
  title: string,
  value: string | undefined,
  note: string,
  chart?: Markup | false,
): Markup {
  return html`<div><dt>${title}</dt><dd><b>${value ?? html`&ndash;`}</b>${chart}</dd><dd>${note}</dd></div>`
}

export function formatResponseTime(seconds: number): string {
  const ms = seconds * 1000
  return ms >= 999.5 ? `${seconds.toFixed(1)} s` : `${ms.toFixed(ms < 10 ? 1 : 0)} ms`
}
