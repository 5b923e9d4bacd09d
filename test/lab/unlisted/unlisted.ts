import type { Step } from '../fault.ts'
import { acceptance } from './acceptance.ts'
import { deployments } from './deployments.ts'
import { director } from './director.ts'
import { everydayNetwork } from './everyday-network.ts'
import { everydayServices } from './everyday-services.ts'
import { hops } from './hops.ts'
import { incidents } from './incidents.ts'
import { kernel } from './kernel.ts'
import { network } from './network.ts'
import { operations } from './operations.ts'
import { packetFilter } from './packet-filter.ts'
import { postMortems } from './post-mortems.ts'
import { quiet } from './quiet.ts'
import { realServer } from './real-server.ts'
import { variants } from './variants.ts'

/**
 * A fault that was written without a rule for it. The matrix shows that the checks find known faults. These faults measure how well they name
 * the others.
 */
export interface Unlisted {
  readonly title: string
  /** The words that name its cause; undefined for something that is not a fault: then nobody may report anything. */
  readonly names: RegExp | undefined
  readonly cause: readonly Step[]
  readonly fix: readonly Step[]
  /** Seconds until all watches run. Default: 8. */
  readonly seconds?: number
}

/** All faults, by the names of their files. */
export const sets: Readonly<Record<string, readonly Unlisted[]>> = {
  'packet-filter': packetFilter,
  director,
  'real-server': realServer,
  network,
  kernel,
  operations,
  deployments,
  'everyday-network': everydayNetwork,
  'everyday-services': everydayServices,
  quiet,
  'post-mortems': postMortems,
  incidents,
  acceptance,
  variants,
  hops,
}
