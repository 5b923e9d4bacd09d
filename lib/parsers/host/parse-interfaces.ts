import { parseAddress } from '../../core/address.ts'
import type { Interface, InterfaceAddress } from './interface.ts'
import { type Fields, isObject, numberIn, objectsIn, parseObjects, textIn, textsIn } from './json.ts'

/** The output of `ip -j -d address show` (iproute2's ip/ipaddress.c); undefined for any other text. */
export function parseInterfaces(text: string): readonly Interface[] | undefined {
  const objects = parseObjects(text)
  if (objects === undefined) return undefined
  // Old versions of ip print an empty object for each interface that a filter has removed.
  const named = objects.filter(each => textIn(each.ifname) !== undefined)
  return named.length === 0 && objects.length > 0 ? undefined : named.map(readInterface)
}

const modes = new Map<unknown, 4 | 6>([
  ['ipip6', 4],
  ['ip6ip6', 6],
])

function readInterface(fields: Fields): Interface {
  const mac = textIn(fields.address)
  const below = textIn(fields.link)
  const info = isObject(fields.linkinfo) ? fields.linkinfo : {}
  const kind = textIn(info.info_kind)
  return {
    name: textIn(fields.ifname) ?? '',
    index: numberIn(fields.ifindex) ?? 0,
    flags: textsIn(fields.flags),
    mtu: numberIn(fields.mtu) ?? 0,
    operstate: textIn(fields.operstate) ?? 'UNKNOWN',
    mac: mac !== undefined && /^[0-9a-f]{2}(:[0-9a-f]{2}){5}$/i.test(mac) ? mac.toLowerCase() : undefined,
    kind,
    below: kind === 'macvlan' ? below : undefined,
    carries: kind === 'ip6tnl' && isObject(info.info_data) ? modes.get(info.info_data.proto) : undefined,
    vrf: info.info_slave_kind === 'vrf' ? textIn(fields.master) : undefined,
    addresses: objectsIn(fields.addr_info).flatMap(each => readAddress(each) ?? []),
  }
}

function readAddress(fields: Fields): InterfaceAddress | undefined {
  const address = parseAddress(textIn(fields.local) ?? '')
  const prefix = numberIn(fields.prefixlen)
  if (address === undefined || prefix === undefined) return undefined
  return {
    family: address.family,
    address: address.text,
    prefix,
    scope: textIn(fields.scope) ?? 'global',
    label: textIn(fields.label),
    tentative: fields.tentative === true,
    dadFailed: fields.dadfailed === true,
    dynamic: fields.dynamic === true ? true : undefined,
  }
}
