import { parseAddress } from '#addresses/address.ts'
import {
  addressIn,
  type Fields,
  isFilled,
  isObject,
  numberIn,
  objectsIn,
  readEach,
  textIn,
  textsIn,
} from '#data/json.ts'
import type { BondedLink, Interface, InterfaceAddress, TunnelLimits } from './interface.ts'

/** Parses the output of `ip -j -d address show` (iproute2's ip/ipaddress.c); undefined for any other text. */
export function parseInterfaces(text: string): readonly Interface[] | undefined {
  const interfaces = readEach(text, readInterface)
  // Each network namespace has lo.
  return interfaces?.length === 0 ? undefined : interfaces
}

const modes = new Map<unknown, 4 | 6>([
  ['ipip6', 4],
  ['ip6ip6', 6],
])

function readInterface(fields: Fields): Interface | undefined {
  const name = textIn(fields.ifname)
  if (name === undefined || !Array.isArray(fields.flags) || !Array.isArray(fields.addr_info)) return undefined
  const addresses = objectsIn(fields.addr_info).filter(isOfIp).map(readAddress)
  if (!addresses.every(address => address !== undefined)) return undefined
  const mac = textIn(fields.address)
  const below = textIn(fields.link)
  const info = isObject(fields.linkinfo) ? fields.linkinfo : {}
  const kind = textIn(info.info_kind)
  return {
    name,
    index: numberIn(fields.ifindex) ?? 0,
    flags: textsIn(fields.flags),
    mtu: numberIn(fields.mtu) ?? 0,
    operstate: textIn(fields.operstate) ?? 'UNKNOWN',
    mac: mac !== undefined && /^[0-9a-f]{2}(:[0-9a-f]{2}){5}$/i.test(mac) ? mac.toLowerCase() : undefined,
    kind,
    below: kind === 'macvlan' ? below : undefined,
    carries: kind === 'ip6tnl' && isObject(info.info_data) ? modes.get(info.info_data.proto) : undefined,
    limits: isObject(info.info_data) ? readLimits(info.info_data) : undefined,
    vrf: info.info_slave_kind === 'vrf' ? textIn(fields.master) : undefined,
    ...(info.info_slave_kind === 'bond' && { bonded: readBonded(name, fields.master, info.info_slave_data) }),
    addresses,
  }
}

/** Reads which packets a tunnel accepts. ip shows an endpoint without an address as `any`. */
function readLimits({ local, remote, icsum, ikey, iseq }: Fields): TunnelLimits | undefined {
  const limits: TunnelLimits = {
    local: addressIn(local),
    remote: addressIn(remote),
    needsChecksum: icsum === true || undefined,
    needsKey: ikey !== undefined || iseq === true || undefined,
  }
  return Object.values(limits).some(each => each !== undefined) ? limits : undefined
}

function readBonded(name: string, master: unknown, data: unknown): BondedLink | undefined {
  const { mii_status: status, link_failure_count: count }: Fields = isObject(data) ? data : {}
  const [bond, failures] = [textIn(master), numberIn(count)]
  return bond === undefined || failures === undefined
    ? undefined
    : { name, bond, isDown: status === 'DOWN', failures }
}

function isOfIp(fields: Fields): boolean {
  return isFilled(fields) && (textIn(fields.family)?.startsWith('inet') ?? !('family_index' in fields))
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
