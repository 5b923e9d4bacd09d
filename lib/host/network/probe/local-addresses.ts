import { uniq } from 'es-toolkit/array'
import { addressesOf, familyOf, hostPrefixLength, parseAddress } from '#addresses/address.ts'
import { isInSubnet } from '#addresses/subnet.ts'
import { formats } from '#probes/formats.ts'
import { type Outcome, success } from '#probes/outcome.ts'
import type { Probes } from '#probes/probes.ts'
import { readKernelFile, validateFileText } from '#probes/sources.ts'

const limit = 16 * 1024 * 1024

/**
 * Returns the addresses of a network namespace: IPv4 from its local routing table, IPv6 from its list of addresses.
 * Every user may read both. `net` is `/proc/net`, or `/proc/PID/net` of a process.
 */
export async function readLocalAddresses(
  net: string,
  probes: Pick<Probes, 'readFile'>,
): Promise<Outcome<readonly string[]>> {
  const routes = await readKernelFile(`${net}/fib_trie`, limit, formats.addresses4, probes)
  if (!routes.ok) return routes
  // A kernel without IPv6 does not have this file.
  const listed = await readKernelFile(`${net}/if_inet6`, limit, formats.addresses6, probes)
  if (!listed.ok && listed.kind !== 'missing') return listed
  return success(uniq([...readFibTrie(routes.value), ...(listed.ok ? readIfInet6(listed.value) : [])]))
}

/** Parses the local addresses in /proc/net/fib_trie. Each address has its own line, followed by its type: `/32 host LOCAL`. */
function readFibTrie(text: string): string[] {
  return [...text.matchAll(/\|-- ([\d.]{7,15})\n +\/32 host LOCAL$/gm)].map(([, address = '']) => address)
}

/** Parses the addresses in /proc/net/if_inet6, whose lines look like `20010db8000000000000000000000010 02 40 00 80 eth0`. */
function readIfInet6(text: string): string[] {
  return [...text.matchAll(/^([0-9a-f]{32}) /gm)].flatMap(([, digits = '']) => {
    const address = parseAddress(formatHexAddress(digits))
    return address === undefined ? [] : [address.text]
  })
}

function formatHexAddress(digits: string): string {
  return (digits.match(/.{4}/g) ?? []).join(':')
}

/**
 * Selects the addresses whose packets stay on this host: they are on an interface, even one that is down, or a local route
 * covers them (`ip route add local 192.0.2.0/24 dev lo`). Selects nothing if that is unknown.
 */
export async function selectLocal(
  addresses: readonly string[],
  probes: Pick<Probes, 'readFile'>,
): Promise<string[]> {
  const select = async (family: 4 | 6): Promise<string[]> => {
    const own = addresses.filter(address => familyOf(address) === family)
    return own.length === 0 ? [] : selectCovered(own, await readNetworks(family, probes))
  }
  return [...(await select(4)), ...(await select(6))]
}

async function readNetworks(family: 4 | 6, probes: Pick<Probes, 'readFile' | 'noteGap'>): Promise<Network[]> {
  const [path, format, parse] =
    family === 4
      ? ['/proc/net/fib_trie', formats.addresses4, readLocalRoutes4]
      : ['/proc/net/ipv6_route', formats.routes6, readLocalRoutes6]
  const file = await probes.readFile(path, limit)
  const known = file.ok ? parsed.get(file.value) : undefined
  if (known !== undefined) return known
  const text = validateFileText(path, file, format, probes)
  if (!file.ok || !text.ok) return []
  const networks = parse(text.value)
  parsed.set(file.value, networks)
  return networks
}

/** Caches the parsed routes of a file. The checks of one cluster run may all get the same buffer from `readFile`. */
const parsed = new WeakMap<Buffer, Network[]>()

function selectCovered(addresses: readonly string[], networks: readonly Network[]): string[] {
  const single = new Set(addressesOf(networks))
  const wide = networks.filter(({ address, prefix }) => prefix < hostPrefixLength(address))
  return addresses.filter(
    each => single.has(each) || wide.some(({ address, prefix }) => isInSubnet(each, address, prefix)),
  )
}

interface Network {
  readonly address: string
  readonly prefix: number
}

/**
 * Parses the local routes in /proc/net/fib_trie. It skips the numbered tables, whose routes count only for marked packets: a
 * transparent proxy has a local route for everything there.
 */
function readLocalRoutes4(text: string): Network[] {
  const tables = text.split(/^(?=\S)/m).filter(table => !table.startsWith('Id '))
  const leaves = tables.flatMap(table => [...table.matchAll(/\|-- ([\d.]{7,15})\n((?: +\/\d.*\n)+)/g)])
  return leaves.flatMap(([, address = '', types = '']) =>
    [...types.matchAll(/\/(\d{1,2}) host LOCAL$/gm)].map(([, prefix]) => ({
      address,
      prefix: Number(prefix),
    })),
  )
}

/**
 * Parses the local routes in /proc/net/ipv6_route. RTF_LOCAL of linux/ipv6_route.h is the highest bit of the flags.
 * The file does not show the table of a route.
 */
function readLocalRoutes6(text: string): Network[] {
  const lines = text.matchAll(/^([0-9a-f]{32}) ([0-9a-f]{2}) (?:[0-9a-f]{2,32} ){6}[89a-f][0-9a-f]{7} /gm)
  return [...lines].flatMap(([, digits = '', prefix = '']) =>
    prefix === '00'
      ? []
      : { address: parseAddress(formatHexAddress(digits))?.text ?? '', prefix: Number.parseInt(prefix, 16) },
  )
}
