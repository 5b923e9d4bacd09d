import type { FirewallReading } from '../../probe/host/firewall.ts'
import type { Outcome } from '../../probe/outcome.ts'

export type FirewallFacts = Outcome<FirewallReading> | 'not asked'
