import type { AccessLine } from '../../../lib/balancers/nginx/logs/format.ts'
import type { Recorded } from './record.ts'

export interface Score {
  /** The fields that the format has, but that the reader misses in an ordinary request. */
  readonly lost: readonly string[]
  /** The values of nginx that the reader gets wrong. */
  readonly forged: readonly string[]
}

const proven: ReadonlySet<string> = new Set(['status', 'time', 'upstream', 'ms'])

/** The right values of each field. None if the format lacks it. */
function listRight(format: string, { truth }: Recorded): Partial<Record<keyof AccessLine, unknown[]>> {
  const list = (...names: readonly string[]): string[] =>
    names.flatMap(name => (new RegExp(`\\$${name}\\b`).test(format) ? (truth[name] ?? []) : []))
  const findLast = (values: string): string => values.split(' ').at(-1) ?? ''
  const times: number[] = list('upstream_header_time', 'upstream_response_time', 'request_time').map(each =>
    Math.round(1000 * Number(findLast(each))),
  )
  const hasOneServer: boolean = /^\S+$/.test(truth.upstream_addr ?? '')
  return {
    time: [Number(truth.msec) * 1000, Math.floor(Number(truth.msec)) * 1000],
    status: [Number(truth.status)],
    client: list('remote_addr'),
    upstream: list('upstream_addr').map(findLast),
    ms: hasOneServer ? times : [...times, undefined],
    port: list('server_port'),
    serverName: list('server_name'),
    host: list('host', 'http_host'),
    agent: list('http_user_agent'),
    path: list('request', 'request_uri', 'uri').map(() => truth.uri),
  }
}

export function compare(
  format: string,
  requests: readonly Recorded[],
  read: (request: Recorded) => AccessLine[],
): Score {
  const lost = new Set<string>()
  const forged = new Set<string>()
  for (const request of requests) {
    const [line, other] = read(request)
    if (other !== undefined) forged.add('line')
    for (const [field, right] of Object.entries(listRight(format, request))) {
      const value: unknown = line?.[field as keyof AccessLine]
      if (right.length === 0 || right.includes(value)) continue
      // Without quotes, nobody knows where a User-Agent ends. The check only needs its beginning.
      if (field === 'agent' && `${value}`.startsWith(`${right[0]} `)) continue
      if (value !== undefined && proven.has(field)) forged.add(field)
      else if (request.isOrdinary) lost.add(field)
    }
  }
  return { lost: [...lost], forged: [...forged] }
}
