import type { Launch } from '../../../probe/host/second-keepalived.ts'
import type { Outcome } from '../../../probe/outcome.ts'

export interface SecondKeepalivedFacts {
  /** How the keepalived was started that the check looks at. */
  readonly own: Launch
  readonly others: readonly SecondKeepalived[]
}

export interface SecondKeepalived extends Launch {
  /** The VIPs, virtual servers and VRIDs that both manage; undefined if the check cannot know them. */
  readonly shared?: Outcome<readonly string[]>
}
