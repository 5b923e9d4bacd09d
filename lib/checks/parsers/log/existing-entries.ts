import type { ServiceId } from '#core/service.ts'

/**
 * Matches the message that keepalived has added a virtual server or a real server that the IPVS table contained already.
 * keepalived then uses that entry without changing it. The group is the virtual server; older versions do not log it.
 */
export const entryExists =
  /^IPVS(?: cmd IP_VS_SO_SET_ADD(?:DEST)?\(\d+\) error| \(cmd \d+, errno \d+\))? ?: (?:Service|Destination) already exists(?:\(\d+\))?(?: \((.{1,120}?)(?: -> .{0,80}?)?\))?$/

/** Formats a virtual server as keepalived logs it: `192.0.2.10:tcp:80`, `Fwm 2 inet6`. */
export function formatLoggedService(service: ServiceId): string {
  if (service.kind === 'fwmark') return `Fwm ${service.mark}${service.family === 6 ? ' inet6' : ''}`
  return `${service.address}:${service.protocol.toLowerCase()}:${service.port}`
}
