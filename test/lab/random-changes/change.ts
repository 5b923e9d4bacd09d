/** A random change of one setting. */
import type { ShapeName } from '../topologies/shop/changes.ts'

export const shapes: readonly ShapeName[] = ['dr', 'nat', 'haproxy', 'nginx']

export type Kind =
  | 'sysctl'
  | 'keepalived'
  | 'proxy'
  | 'ipvs'
  | 'address'
  | 'route'
  | 'neighbour'
  | 'link'
  | 'filter'
  | 'name'
  | 'program'

/** One new value of one setting. `cause` and `repair` are scripts of root. */
export interface Mutation {
  readonly kind: Kind
  /** The same for all values, lines and interfaces, such as `lb_kind` or `rp_filter`. */
  readonly setting: string
  /** Default: `cause`. */
  readonly title?: string
  readonly cause: string
  readonly repair: string
  /** A line names the mutation if it has all phrases of one of these lists. */
  readonly namedBy: readonly (readonly string[])[]
}

export interface Change extends Mutation {
  readonly on: readonly string[]
  readonly isHarmful?: true
}

export const describeChange = ({ on, title, cause }: Change): string => `${on.join(', ')}: ${title ?? cause}`
