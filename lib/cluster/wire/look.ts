import type { Action } from '../../core/action.ts'
import type { RuleId } from '../../core/rule.ts'
import type { State } from '../../core/state.ts'
import type { DescribedModel } from '../../parsers/keepalived/configuration.ts'
import type { Forecast } from '../predict/outlook/forecast.ts'
import type { RestingOutlook } from '../predict/outlook/weakness.ts'
import type { Report, SentProblem, View } from './answer.ts'
import type { Description } from './description/description.ts'
import type { Layout } from './layout.ts'

/** All that one run has learnt about a cluster, as plain JSON without secrets. Equal looks give equal words. */
export interface Look {
  /** Nothing was checked. */
  readonly problem?: Pick<SentProblem, 'text' | 'hint' | 'actions'>
  readonly layout: Layout
  /** When the checks began and ended, in milliseconds since the epoch. */
  readonly began: number
  readonly ended: number
  readonly reports: readonly Report[]
  /** One for each host that has answered. */
  readonly views: readonly View[]
  /** What the directors answer if they get the request to a VIP themselves. */
  readonly direct?: readonly DirectAnswer[]
  /** Real servers of a large cluster whose agents were not asked, because nothing points to them. */
  readonly skipped?: number
  /** The names of the hosts in maintenance. */
  readonly planned?: readonly string[]
  /** One for each director. */
  readonly origins?: readonly Origin[]
  /** From --state, or from the same option in the site file. */
  readonly states?: readonly { readonly rule: string; readonly state: State }[]
  /** Advice about the site file. */
  readonly notes?: readonly string[]
  /** With --configuration: no host and no service was checked. */
  readonly isOnlyConfiguration?: true
  /** Only for a cluster at rest. Otherwise the predictions would be consequences of what is reported already. */
  readonly outlook?: RestingOutlook
  /** Only for the page of `status`. Absent if no time was left. */
  readonly forecasts?: readonly Forecast[]
  /** What is known about the keepalived.conf of each director. */
  readonly sources?: readonly Source[]
  /** Trackers whose weight is not meant to move a VIP. */
  readonly preferences?: readonly string[]
  /** The rules that the site file has switched off for check_lvs_failover. */
  readonly accepted?: readonly string[]
  /** The words that name this cluster on a command line: `--site shop.yaml`. */
  readonly naming?: readonly string[]
  /** The run has left no time for predictions. */
  readonly isLate?: true
  /** With --describe or --boot: the answer. */
  readonly description?: string
}

/** The configuration of one director. */
export interface Source {
  readonly name: string
  /** What its keepalived has loaded: from its description, or else from its copy. Without both, it is empty. */
  readonly model: DescribedModel
  /** When the director has described itself, in milliseconds since the epoch. */
  readonly time?: number
  readonly description?: Omit<Description, 'model'>
  /** Only without a description: the copy on the monitoring host. */
  readonly copy?: string
  /** It selects the lines with `@ID` in a new file. */
  readonly configId: string
  /** The director has sent this model in this run, or has shown that keepalived still uses it. */
  readonly isCurrent?: true
  /** Why the director has not described itself. */
  readonly silence?: { readonly text: string; readonly hint?: readonly Action[] }
}

/** The answer of one director for a service that it serves itself. */
export interface DirectAnswer {
  readonly host: string
  /** As formatService() writes it. */
  readonly key: string
  readonly from: 'monitoring host' | 'agent'
  /** When it arrived, in milliseconds since the epoch. */
  readonly time?: number
  /** A rule of check_vip_service. */
  readonly problem?: { readonly rule: RuleId; readonly symptom: string; readonly doesHurt: boolean }
}

/** How the check knows the configuration of a director. */
export interface Origin {
  readonly host: string
  readonly from: 'director' | 'earlier answer' | 'copy' | 'nothing'
  readonly file?: string
  /** Its version. */
  readonly keepalived?: string
  readonly loaded?: 'yes' | 'no' | 'unknown' | 'stopped'
  /** Seconds since the earlier answer. */
  readonly age?: number
  /** Why the director has not described itself. */
  readonly silence?: string
  /** Its unicast peers that belong to no director. */
  readonly strangers?: readonly string[]
  /** The ports on which its programs may serve a VIP. */
  readonly ports?: readonly number[]
  /** It sends its adverts by multicast, and no other director is known. */
  readonly isAlone?: true
}
