/** Why arping, ndisc6 or tcpdump could not do its work, according to its output. */
export interface ArpFailure {
  readonly kind: 'denied' | 'down' | 'no-interface' | 'no-arp'
  readonly text: string
}

/** True if the user lacks CAP_NET_RAW. */
export function lacksPermission(output: string): boolean {
  return /operation not permitted|permission denied|CAP_NET_RAW|you (?:don't have permission|may need to run as root)/i.test(
    output,
  )
}

/**
 * Classifies the error of arping, ndisc6 or tcpdump.
 * `output` is both stderr and stdout: arping of iputils prints some errors on stdout.
 */
export function explainArpFailure(output: string, device: string): ArpFailure | undefined {
  if (lacksPermission(output)) return { kind: 'denied', text: 'this user may not send the requests' }
  if (/no such device|not available|doesn't exist/i.test(output))
    return { kind: 'no-interface', text: `this host has no interface ${device}` }
  if (/\bis down\b|network is down/i.test(output)) return { kind: 'down', text: `${device} is down` }
  if (/not ARPable/i.test(output)) return { kind: 'no-arp', text: `${device} does not support ARP` }
  return undefined
}
