/** What a client sends next. Without `next`, it closes the connection after that. */
export interface ClientTurn {
  readonly send?: string | Buffer
  readonly next?: GreetingReply
}

/** Decides the next turn from all that the server has sent since the last one. Returns undefined while that is incomplete. */
export type GreetingReply = (heard: Buffer) => ClientTurn | undefined
