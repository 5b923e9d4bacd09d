import { describeAge } from '../../core/days.ts'
import type { Mark } from '../../core/mark.ts'
import type { Cluster } from '../model/cluster.ts'

/** `0.6 s`, `45 s`, `5 min` */
export function formatSeconds(seconds: number): string {
  return seconds < 10 ? `${Number(Math.max(0.1, seconds).toFixed(1))} s` : describeAge(seconds)
}

/** `lvs1:/etc/keepalived/keepalived.conf:14`. A copy is on this host, so it needs no name. */
export function formatPlace({ directors }: Cluster, director: string, { file, line }: Mark): string {
  const isThere = directors.find(({ name }) => name === director)?.description !== undefined
  return `${isThere ? `${director}:` : ''}${file}:${line}`
}
