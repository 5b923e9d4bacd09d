import { parseMac } from '../../parsers/arp/mac.ts'
import type { Kind } from '../../runtime/cli/option.ts'
import { address } from '../../runtime/cli/option-types.ts'

/** Kinds of option values that only check_vip_conflict has. */

/** A host with its MAC, or with an address in this network that leads to its MAC. */
export interface NamedHost {
  readonly name: string
  readonly mac?: string
  readonly address?: string
}

/** `lvs1=00:00:5e:00:53:01`, `lvs1=192.0.2.2`. */
export const namedHost: Kind<NamedHost> = {
  placeholder: 'NAME=MAC|ADDRESS',
  expected: 'NAME=MAC or NAME=ADDRESS such as lvs1=00:00:5e:00:53:01 or lvs1=192.0.2.2',
  example: 'lvs1=192.0.2.2',
  parse: text => {
    const [, name = '', value = ''] = /^([A-Za-z0-9_][\w.-]{0,62})=(\S{1,60})$/.exec(text) ?? []
    const mac = parseMac(value)
    if (mac !== undefined) return { name, mac }
    const found = address.parse(value)
    return name === '' || found === undefined ? undefined : { name, address: found }
  },
}

export const hostName: Kind<string> = {
  placeholder: 'NAME',
  expected: 'the name of a director, as in --director NAME=ADDRESS',
  example: 'lvs1',
  parse: text => (/^[A-Za-z0-9_][\w.:-]{0,62}$/.test(text) ? text : undefined),
}

export const vip: Kind<string> = { ...address, placeholder: 'VIP' }

/** The name or the path of a program. */
export const program: Kind<string> = {
  placeholder: 'PROGRAM',
  expected: 'the name or the full path of a program',
  example: '/usr/sbin/arping',
  parse: text => (/^(?:\/[^\0]+|[A-Za-z0-9][\w.+-]*)$/.test(text) ? text : undefined),
}
