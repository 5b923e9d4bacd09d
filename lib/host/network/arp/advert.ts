/** Captures VRRP adverts with tcpdump: builds its arguments, parses its output, and groups the adverts by sender. */

import { parseAddress } from '#addresses/address.ts'
import { parseMac } from './mac.ts'

/** A VRRP advert, without its password. */
export interface Advert {
  readonly mac: string
  /** The address of the sender, in canonical text. */
  readonly source: string
  readonly family: 4 | 6
  readonly version: number
  readonly vrid: number
  /** 0: the MASTER gives up its role. */
  readonly priority: number
  readonly addresses: readonly string[]
}

/**
 * Returns the arguments of tcpdump for whole adverts of both families, without names and times. sudoers compares the joined
 * arguments, so a user can split them anew. So no number precedes the filter, and the brackets make a part of it invalid.
 */
export function tcpdumpArguments(device: string): string[] {
  return ['-n', '-l', '-e', '-t', '-v', '-i', device, ...'(ip proto 112 or ip6 proto 112)'.split(' ')]
}

/** Reads what `tcpdump -n -e -t -v` prints. Skips packets that are incomplete, or that tcpdump could not decode. */
export function parseAdverts(stdout: string): Advert[] {
  // The second line of an IPv4 packet is indented.
  const packets = stdout.split(/\n(?=\S)/)
  return packets.flatMap(packet => parsePacket(packet.replace(/\n\s+/g, ' ')) ?? [])
}

/** False if tcpdump has captured more packets than it has printed, or has printed only unknown ones. */
export function isCaptureComplete(stdout: string, stderr: string, adverts: readonly Advert[]): boolean {
  const printed = stdout.match(/^\S/gm)?.length ?? 0
  const [, captured = '0'] = /^(\d{1,9}) packets? captured$/m.exec(stderr) ?? []
  return printed >= Number(captured) && (printed === 0 || adverts.length > 0)
}

function parsePacket(packet: string): Advert | undefined {
  // The password comes last and can contain anything.
  const plain = packet.replace(/ auth ".*$/s, '')
  const mac = parseMac(/^([0-9a-f:]{17}) > /.exec(plain)?.[1] ?? '')
  const [, from = '', version = '', vrid = '', priority = '', rest = ''] =
    / ([0-9a-f.:]{2,45}) > [0-9a-f.:]{2,45}: VRRPv(\d), Advertisement, .{0,40}?vrid (\d{1,3}), prio (\d{1,3}),(.*)$/s.exec(
      plain,
    ) ?? []
  const source = parseAddress(from)
  const listed = / addrs(?:\(\d{1,4}\))?: ([0-9a-f.:,]+)/.exec(rest)?.[1] ?? ''
  if (mac === undefined || source === undefined) return undefined
  return {
    mac,
    source: source.text,
    family: source.family,
    version: Number(version),
    vrid: Number(vrid),
    priority: Number(priority),
    addresses: listed.split(',').flatMap(part => parseAddress(part)?.text ?? []),
  }
}

/** A host that sent adverts of one virtual router. */
export interface AdvertSender extends Omit<Advert, 'version' | 'priority'> {
  /** The priority of its last advert. */
  readonly priority: number
  /** The positions of its adverts among all that were received. */
  readonly places: readonly number[]
}

const senderLimit = 100
const advertLimit = 500

/** The senders of adverts, in the order of their first adverts. */
export function listSenders(adverts: readonly Advert[]): AdvertSender[] {
  const senders = new Map<string, AdvertSender>()
  for (const [at, { version: _, ...advert }] of adverts.slice(0, advertLimit).entries()) {
    const key = `${advert.family} ${advert.vrid} ${advert.source} ${advert.mac}`
    const known = senders.get(key)
    if (known === undefined && senders.size >= senderLimit) continue
    senders.set(key, { ...advert, places: [...(known?.places ?? []), at] })
  }
  return [...senders.values()]
}
