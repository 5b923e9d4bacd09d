/** The interface of a load balancer (IPVS, HAProxy, nginx): what the rest of the program may know about it, beside its pools. */
import type { Action } from '@lvs/host/findings'
import type { ProxyReader } from '#proxy/proxy.ts'
import type { Pool, Server } from './tree.ts'

/** The state into which an operator puts a server. */
export type ServerAdminState = 'drain' | 'maintenance' | 'ready'

/** The servers that an operator wants to drain, disable or enable, and how to reach their balancer. */
export interface SwitchRequest {
  readonly to: ServerAdminState
  /** The names of the directors: `lvs1 and lvs2`. */
  readonly directors: string
  /** What the operator has named. */
  readonly subject: string
  readonly servers: readonly { readonly pool: Pool; readonly server: Server }[]
  /** The admin socket of the balancer, which root can use. */
  readonly socket?: string | undefined
  /** The command that tests its files, and reloads it. */
  readonly reload?: string | undefined
}

/** A change on the director that ends a kind of failed requests. */
export interface ErrorFix {
  /** The status that clients get. */
  readonly status: number
  /** Matches the words of nameError(). Absent if the status is enough. */
  readonly error?: RegExp
  /** The change to make. The text follows "On lb1,". */
  readonly change: string
}

/** What the reports and the predictions need to know about IPVS, HAProxy or nginx. */
export interface Balancer {
  /** The name as agents send it, and as people read it. */
  readonly name: string
  /** What its manual calls a server. */
  readonly noun: 'real server' | 'backend'
  /**
   * Describes the change that gives a health check to these servers, or else to "it".
   * `services` are as formatService() writes them. Absent if the balancer has no health checks.
   */
  readonly addHealthCheck?: (servers?: string, services?: readonly string[]) => string
  /** Returns the action that puts servers into a state, or undefined if the balancer does not have this state. */
  switchServers(request: SwitchRequest): Action | undefined
  /** The command that lists those of these servers that have clients. Without it, `ss` lists the connections. */
  readonly formatCount?: (request: Pick<SwitchRequest, 'servers' | 'socket'>) => string | undefined
  /** The setting that limits the response time. */
  readonly timeoutSetting?: string
  /** The change that makes its log name the server of each request. Absent if it always does. */
  readonly logServers?: string
  /** The file to which it usually logs its errors, unless that is the journal. */
  readonly errorLog?: string
  readonly errorFixes?: readonly ErrorFix[]
  /** Only for a proxy: how to recognize its process and its files. Only an agent loads its reader. */
  readonly proxy?: {
    readonly process: string
    /** The beginning of its command line, also if its file has another name. */
    readonly title?: string
    /** A line that only its files have. */
    readonly typicalLine: RegExp
    /** The command that tests a file, without the path. */
    readonly test: string
    loadReader(): Promise<ProxyReader>
  }
}
