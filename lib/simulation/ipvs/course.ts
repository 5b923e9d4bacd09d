import type { Seconds } from '../situation.ts'

/** What an event does to one virtual server, on the director that gets its clients afterwards. */
export interface ServiceCourse {
  /** As formatService() writes it. */
  readonly key: string
  /** Absent for a firewall mark. */
  readonly vip?: string
  readonly director: string
  /** The addresses of the real servers that get new clients. */
  readonly before: readonly string[]
  readonly after: readonly string[]
  /** `missing`: the director lacks this virtual server. */
  readonly outcome: 'served' | 'some refused' | 'sorry server' | 'no server' | 'missing' | 'unknown'
  /** How long some new clients fail, until a health check notices. */
  readonly noticed?: Seconds
  /** Open connections that break. Absent if that is unknown. */
  readonly broken?: number
}
