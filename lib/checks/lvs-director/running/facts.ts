import type { ClientConnections } from '#shared/connected-clients.ts'

/** The live state of the kernel that may contradict conclusions from keepalived.conf and from the settings. */
export interface RunningFacts {
  /** New client connections that got a response. Collected only if a setting seems to block clients. */
  readonly connected?: readonly ClientConnections[]
  /** Real servers that the IPVS table only has with another forwarding method than keepalived.conf. */
  readonly withOtherMethod?: readonly string[]
}
