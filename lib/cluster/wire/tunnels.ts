/**
 * The schema of the two ends of IPVS tunnels.
 * A real server without keepalived.conf does not know which type the directors send.
 */

import type { TypeOf } from '@lvs/host/data'
import { tunnel } from '@lvs/host/keepalived-conf'
import * as z from 'zod'
import { amount, arrayOf, flag, name, names, optionalName, port } from './fields.ts'

const family = z.literal([4, 6])

/** What a director sends to some real servers. */
export const sentTunnel = z.object({
  tunnel,
  /** The address family of the packets in the tunnel. */
  inner: family,
  /** Empty for a firewall mark. */
  vips: names,
  services: names,
  realServers: names,
})
export type SentTunnel = TypeOf<typeof sentTunnel>

/** What a tunnel device demands of a packet: its outer addresses, and with GRE a checksum or a key. */
const limits = z.object({
  local: optionalName,
  remote: optionalName,
  needsChecksum: flag,
  needsKey: flag,
})

const device = z.object({
  name,
  kind: optionalName,
  flags: names,
  mtu: amount,
  /** Set if the device only decapsulates this address family. */
  carries: family.optional(),
  limits: limits.optional(),
  addresses: names,
  rpFilter: z.object({ all: amount, own: amount }).optional(),
})

/** The tunnel devices and ports with which a real server can decapsulate packets. */
export const tunnelEnds = z.object({
  devices: arrayOf(device, 100),
  /** undefined if they are unknown. */
  ports: arrayOf(z.object({ port, family, isGue: z.boolean(), local: optionalName }), 100).optional(),
  /** The VIPs of TUN that the host lacks. `isArpQuiet`: a VIP can be added to lo without a change of the ARP settings. */
  absent: z.object({ vips: arrayOf(name, 2_000), isArpQuiet: z.boolean() }).optional(),
})
export type TunnelEnds = TypeOf<typeof tunnelEnds>
