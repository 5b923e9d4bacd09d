import { parseAddress } from '@lvs/host/addresses'
import type { FirstHop, OwnAddress } from '@lvs/host/network'
import type { Failure, Outcome } from '@lvs/host/probes'
import type { PingReply } from '@lvs/host/requests'

/** The ping result of one target. */
export interface TargetFacts {
  readonly target: string
  readonly answer: Outcome<PingReply>
  /** The target is a VIP that this host has itself: the ping did not leave this host. */
  readonly own?: OwnAddress
  /** The first hop of the packets for the target. Only set if the target has not responded. */
  readonly firstHop?: FirstHop
}

/** The results of all targets, in the order of the command line and then of keepalived.conf. */
export interface PingFacts {
  /** Why no packet was sent: the targets are unknown, or too many. */
  readonly problem?: Failure
  readonly targets: readonly TargetFacts[]
}

/** The address that was pinged, or the name if it has none. */
export function addressOf({ target, answer }: TargetFacts): string {
  const resolved = (answer.ok ? answer.value.address : undefined) ?? target
  return (parseAddress(target) ?? parseAddress(resolved))?.text ?? resolved
}
