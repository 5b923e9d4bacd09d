/** How IPVS wraps the packets for a real server with TUN. */
export interface Tunnel {
  readonly type: 'ipip' | 'gue' | 'gre'
  /** The UDP port. Only GUE has one. */
  readonly port?: number
  /** Absent: nocsum. */
  readonly checksum?: 'csum' | 'remcsum'
}
