import { declareValues, type Rules } from '@lvs/host/findings'
import { makeReporter } from '#core/finding.ts'

// Fields of a rule. `breaks`: the components that fail because of it. `blames`: the kinds of host settings behind it.

export const gatewayRules = {
  gateway: {
    state: 'WARNING',
    basis: 'inferred',
    values: declareValues<{
      gateway?: string
      interface?: string
      client?: string
      family?: number
      mac?: string
      mayUseSnat?: boolean
    }>(),
    clients: 'some fail',
    breaks: ['gateway', 'reach'],
    blames: ['route'],
    when: 'NAT without SNAT: no route leads the answers to the director, or the route does not follow a failover',
  },
} as const satisfies Rules

export const report = makeReporter(gatewayRules)
