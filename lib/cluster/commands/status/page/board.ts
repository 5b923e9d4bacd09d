/** Prepares the data that the HTML status page shows for each cluster, and keeps the recent runs for its charts. */

import { pageHistory } from '#agent/run-check.ts'
import { hasConfiguration } from '#model/cluster.ts'
import type { Service } from '#model/parts.ts'
import { type Forecast, listForecasts } from '#predict/single-failures/forecasts.ts'
import { listTables, type ServiceTable } from '#report/measurements.ts'
import { findVerdicts, type Verdict, type Verdicts } from '#report/notifications/verdicts.ts'
import { measureCluster, type Rates } from '#report/rates.ts'
import type { Status } from '../output/status.ts'
import { type FoldedService, foldPicture, foldService } from '../picture/fold.ts'
import type { Picture } from '../picture/picture.ts'
import { hasWebsites } from '../picture/services.ts'
import { makePublicTexts } from './public-texts.ts'
import { makeDetailedTexts, type PageTexts } from './texts.ts'

/** All that the page shows about one cluster. */
export interface ClusterDashboard {
  readonly status: Status
  readonly texts: PageTexts
  readonly verdicts: Verdicts
  readonly tables: readonly ServiceTable[]
  /** What each single failure would do. Empty if this run cannot predict. */
  readonly forecasts: readonly Forecast[]
  readonly services: readonly FoldedService[]
  /** The length of the timeline, in seconds. */
  readonly since: number
  /** The response time of the slowest service. */
  readonly seconds: number | undefined
  /** The connections in the tables of the directors that get the clients, and to the services on the directors themselves. */
  readonly connections: number | undefined
  /** The request rates of real clients, as far as a source shows them. */
  readonly requests: Rates | undefined
}

/**
 * The limits of a wall screen. `services` is the number of cards, or `ofLargeCluster` if equal ones are merged, because those
 * need more lines. `withWebsites` is the number of cards with websites that fit without merging.
 * A card may show `servers` and `websites` rows, or its share of `allServers` and `allWebsites` if that is more.
 */
const cardLimits = {
  services: 16,
  ofLargeCluster: 12,
  withWebsites: 6,
  servers: 6,
  allServers: 36,
  websites: 12,
  allWebsites: 18,
}

/**
 * Collects what the page shows about one cluster.
 * @param since the length of the timeline, in seconds
 * @param isDetailed true for --html-details. Otherwise the texts are safe for a public page
 */
export function makeClusterDashboard(
  status: Status,
  since: number = pageHistory,
  isDetailed: boolean = false,
): ClusterDashboard {
  const { cluster, picture } = status
  const tables: ServiceTable[] = listTables(cluster)
  // `isLate`: the run has left no time for predictions.
  const forecasts = hasConfiguration(cluster) && !cluster.isLate ? listForecasts(cluster) : []
  const responseTimes = cluster.services.flatMap(({ responseSeconds }) => responseSeconds ?? [])
  // Only the IPVS table of the director with the clients (`isActive`) counts. `sockets` are those of services on the directors.
  const connectionCounts = [
    ...tables
      .flatMap(({ isActive, servers }) => (isActive ? servers : []))
      .flatMap(({ entries }) => entries ?? []),
    ...cluster.directors.flatMap(({ sockets }) => sockets.flatMap(({ connections }) => connections ?? [])),
  ]
  return {
    status,
    texts: (isDetailed ? makeDetailedTexts : makePublicTexts)(status, since),
    verdicts: findVerdicts(status, forecasts),
    tables,
    forecasts,
    services: picture === undefined ? [] : chooseServices(picture),
    since,
    seconds:
      responseTimes.length === 0 ? undefined : responseTimes.reduce((one, other) => Math.max(one, other)),
    connections:
      connectionCounts.length === 0 ? undefined : connectionCounts.reduce((one, other) => one + other),
    requests: measureCluster(cluster).requests,
  }
}

export function findService(key: string, { cluster }: Status): Service | undefined {
  return cluster.index.findServices(key).find(service => service.key === key)
}

/**
 * Chooses the services that get a card. If all fit, and none has lines for websites, each keeps its place.
 * Otherwise the broken (`troubled`) ones come first.
 */
function chooseServices(picture: Picture): FoldedService[] {
  const maxServers = Math.max(cardLimits.servers, Math.floor(cardLimits.allServers / picture.services.length))
  const withWebsites: number = picture.services.filter(hasWebsites).length
  const maxWebsites = Math.max(
    cardLimits.websites,
    Math.floor(cardLimits.allWebsites / Math.max(1, withWebsites)),
  )
  // Shortens one service. The 0 says that its card stands for no further service.
  const foldOne = (row: Picture['services'][number]) =>
    foldService(row, 0, { servers: maxServers, websites: maxWebsites, besideProblem: maxWebsites })
  if (picture.services.length <= cardLimits.services && withWebsites === 0)
    return picture.services.map(foldOne)
  const withProblems = picture.services.filter(({ health }) => health === 'troubled')
  const others = picture.services.filter(({ health }) => health !== 'troubled').slice(0, cardLimits.services)
  // Two VIPs with the same fault have different traffic, so only a large cluster shows one card for both.
  if (picture.services.length <= cardLimits.services && withWebsites <= cardLimits.withWebsites)
    return [...withProblems, ...others].map(foldOne)
  // foldPicture() merges the broken services that have the same problem. Only its services are used.
  const { services } = foldPicture(picture, {
    vips: 0,
    servers: cardLimits.servers,
    websites: cardLimits.websites,
    besideProblem: 6,
    lines: 10 * cardLimits.services,
  })
  return [...services.filter(({ health }) => health === 'troubled'), ...others.map(foldOne)].slice(
    0,
    cardLimits.ofLargeCluster,
  )
}

/** The values of one run that the charts keep. */
export interface ChartSample extends Pick<ClusterDashboard, 'seconds' | 'connections' | 'requests'> {
  readonly time: number
  readonly clients: Omit<Verdict, 'text'>
  /** The verdict on redundancy. */
  readonly reserve: Omit<Verdict, 'text'>
  /** The response time of each service on the page, by its key. */
  readonly services: ReadonlyMap<string, number | undefined>
}

/** The recent runs by the name of the cluster, oldest first. */
export type ChartSamples = ReadonlyMap<string, readonly ChartSample[]>

export const maxRuns = 60

/** Appends the current run of each cluster. It drops old runs, and clusters that are gone. */
export function addRuns(earlier: ChartSamples, boards: readonly ClusterDashboard[]): ChartSamples {
  return new Map(
    boards.map(board => {
      const { name } = board.status.cluster
      return [name, [...(earlier.get(name) ?? []), summarizeRun(board)].slice(-maxRuns)]
    }),
  )
}

function summarizeRun({
  status,
  verdicts,
  services,
  seconds,
  connections,
  requests,
}: ClusterDashboard): ChartSample {
  const summarize = ({ text: _, ...rest }: Verdict) => rest
  return {
    time: status.cluster.ended,
    clients: summarize(verdicts.clients),
    reserve: summarize(verdicts.reserve),
    seconds,
    connections,
    requests,
    services: new Map(services.map(({ key }) => [key, findService(key, status)?.responseSeconds])),
  }
}
