import { type Kind, parseRange, type Range } from '@lvs/plugin'
import { canAlert, whyRangeNeverTriggers } from '@lvs/plugin/runner'
import { parseAddress } from '#core/address.ts'
import { parseEndpoint } from '#core/endpoint.ts'
import type { Protocol, ServicePort } from '#core/service.ts'

/** Value kinds that only check_lvs_realserver has. */

const protocols: Readonly<Record<string, Protocol>> = { tcp: 'TCP', udp: 'UDP', sctp: 'SCTP' }

/** `80`, `53/udp`, `9899/sctp`. */
export const servicePort: Kind<ServicePort> = {
  placeholder: 'PORT[/PROTOCOL]',
  expected: 'a port from 1 to 65535 such as 80 (TCP), 53/udp or 9899/sctp',
  example: '80',
  parse: text => {
    const [, digits = '', name = 'tcp'] = /^(\d{1,5})(?:\/(tcp|udp|sctp))?$/i.exec(text) ?? []
    const port = Number(digits)
    const protocol = protocols[name.toLowerCase()]
    return protocol === undefined || port < 1 || port > 65_535 ? undefined : { protocol, port }
  },
}

/** `192.0.2.10:80`, `[2001:db8::10]:443`, `192.0.2.10:53/udp`. */
export const vipWithPort: Kind<ServicePort & { readonly vip: string }> = {
  placeholder: 'VIP:PORT',
  expected: 'an address with a port such as 192.0.2.10:80, [2001:db8::10]:443 or 192.0.2.10:53/udp',
  example: '192.0.2.10:80',
  parse: text => {
    const { host = '', port } = parseEndpoint(text.replace(/\/udp$/, '')) ?? {}
    const vip = parseAddress(host)?.text
    return vip === undefined || !port
      ? undefined
      : { vip, port, protocol: text.endsWith('/udp') ? 'UDP' : 'TCP' }
  },
}

/** Ranges for the averages over 1, 5 and 15 minutes. */
type LoadRanges = readonly [Range, Range, Range]

/** One range for all three averages, or three ranges as in check_load. */
export const loadRanges: Kind<LoadRanges> = {
  placeholder: 'RANGE[,RANGE,RANGE]',
  expected: 'a range such as 1.5, or three ranges for 1, 5 and 15 minutes such as 2,1.5,1',
  example: '2,1.5,1',
  parse: text => {
    const ranges = text.split(',').map(parseRange)
    const [one, five = one, fifteen = five] = ranges
    if (ranges.includes(undefined) || ![1, 3].includes(ranges.length)) return undefined
    return one && five && fifteen && [one, five, fifteen]
  },
  // `0:,0:,2` judges only one average on purpose.
  whyNeverTriggers: ranges =>
    ranges.some(each => canAlert(each)) ? undefined : whyRangeNeverTriggers(ranges[0]),
}
