/** The part of the npm package `node-netstat` that we use. The package has no declarations. */
declare module 'node-netstat' {
  /** `address` is null for all addresses, of IPv4 or IPv6. `port` may be NaN. */
  interface NetstatEndpoint {
    readonly address: string | null
    readonly port: number | null
  }
  interface NetstatItem {
    /** `tcp`, `tcp6`, `udp`, `udp6`, `udplite`. */
    readonly protocol: string
    readonly local: NetstatEndpoint
    readonly remote: NetstatEndpoint
    readonly state: string | null | undefined
  }
  const netstat: {
    readonly parsers: {
      /** Throws if the line ends before its addresses. */
      readonly linux: (line: string, callback: (item: NetstatItem) => unknown) => unknown
    }
  }
  export default netstat
}
