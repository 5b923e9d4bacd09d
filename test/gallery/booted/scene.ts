/** What a scene on booted hosts has shown. `npm test` judges it again. */

/** The requests of one client during a scene. */
export interface Traffic {
  readonly requests: number
  readonly lost: number
  /** The longest time without service, in seconds. */
  readonly longestWait: number
}

interface Observed {
  /** The texts of `status --save`. */
  readonly before: string
  readonly after: string
  readonly traffic: Readonly<Record<string, Traffic>>
  /** The clients that lose requests in the end. */
  readonly failing: readonly string[]
  /** The directors that have each VIP in the end. */
  readonly holders: Readonly<Record<string, readonly string[]>>
}

export interface Setup {
  readonly exitCode: number | null
  readonly output: string
  /** As the setup has written it. */
  readonly siteFile: string
}

export interface Stop {
  /** The word after `--stop`. */
  readonly subject: string
  /** The steps that were done, as printed. */
  readonly steps: readonly string[]
  /** The step at which the user had to give up. */
  readonly blockedAt?: string
}

export interface Scene extends Observed {
  /** Only in the scene `healthy`. */
  readonly setup?: Setup
  /** Only in a scene `stop-HOST`. */
  readonly stop?: Stop
}
