import { type Action, fix, look } from '../../core/action.ts'
import { formatEndpoint } from '../../core/endpoint.ts'
import type { AddressIndex } from '../address-index.ts'
import type { Problem, ProblemData } from '../facts.ts'
import { findRule } from './rule-index.ts'

/**
 * Agents before 0.4.0 send sentences, and the addresses in them. A list that ends with "and 2 more" stays incomplete, so
 * such a problem may explain too little, but never too much.
 */
export function adaptOlder(
  { rule, state, hint, mentions }: Problem,
  check: string,
  index: AddressIndex,
): ProblemData {
  const endpoints = mentions.map(each => each.split(' '))
  const addresses = endpoints.map(([address = '']) => address)
  const keys = endpoints.flatMap(([address = '', port], at) =>
    address === 'FWM'
      ? mentions.slice(at, at + 1)
      : port === undefined
        ? []
        : ['TCP', 'UDP', 'SCTP'].map(protocol => `${protocol} ${formatEndpoint(address, Number(port))}`),
  )
  return {
    about: {
      vips: addresses.filter(each => index.isVip(each)),
      services: keys.filter(key => index.findServices(key).length > 0),
      realServers: addresses.filter(each => index.isRealServer(each)),
    },
    clients: state === 'UNKNOWN' ? 'unknown' : (findRule(check, rule)?.clients ?? 'nothing yet'),
    values: {},
    actions: splitOlderHint(hint),
  }
}

export function splitOlderHint(hint: string | undefined): Action[] {
  return (hint?.split(/\. (?=[A-Z])/) ?? []).map(text => ({
    ...(/^(?:On|From|Check|Find|Read|Look|Ask|See|Compare|Show|List|Watch) /.test(text) ? look : fix)(text),
    isElsewhere: /^(?:On|From|Run on) /.test(text) || undefined,
  }))
}
