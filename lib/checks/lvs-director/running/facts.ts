import type { Connected } from '#shared/connected-clients.ts'

/** What the kernel shows against the conclusions from keepalived.conf and from the settings. */
export interface RunningFacts {
  /** Only if a setting seems to stop clients. */
  readonly connected?: readonly Connected[]
  /** Real servers that the IPVS table only has with another forwarding method than keepalived.conf. */
  readonly withOtherMethod?: readonly string[]
}
