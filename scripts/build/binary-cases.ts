/** A call of a built check, and its possible results. */
export interface BinaryCase {
  readonly check: string
  /** PORT is a web server on 127.0.0.1. */
  readonly argv: readonly string[]
  readonly exitCodes: readonly number[]
  /** Whether the output must have only one line. */
  readonly oneLine: boolean
  /** Whether the output is not a result (--help, --version). */
  readonly prose?: boolean
}

const anything = [0, 1, 2, 3]

/** Calls that work on any machine. */
const good: Readonly<Record<string, readonly Omit<BinaryCase, 'check'>[]>> = {
  check_vip_service: [
    { argv: ['-H', '127.0.0.1', '-p', 'PORT', '-t', '5'], exitCodes: [0], oneLine: true },
    // The server does not speak TLS. The call fails, but it loads node:tls, which reads the environment.
    { argv: ['-H', '127.0.0.1', '-p', 'PORT', '-S', '-t', '5'], exitCodes: [2, 3], oneLine: false },
  ],
  check_lvs_cluster: [{ argv: ['--site', '/no/such/site.yaml'], exitCodes: [3], oneLine: false }],
  check_lvs_failover: [{ argv: ['--site', '/no/such/site.yaml'], exitCodes: [3], oneLine: false }],
  check_ipvs_drift: [
    { argv: ['--config', '/no/such/keepalived.conf'], exitCodes: [3], oneLine: false },
    // Every Linux has this file. It is not a keepalived.conf.
    { argv: ['--config', '/proc/self/status', '--table', '/proc/net/dev'], exitCodes: [3], oneLine: false },
  ],
  check_keepalived_config: [
    { argv: ['/no/such/keepalived.conf'], exitCodes: [3], oneLine: false },
    // Every Linux has this file. It is not a keepalived.conf.
    { argv: ['/proc/self/status', '-v'], exitCodes: [1, 2, 3], oneLine: false },
  ],
  check_lvs_director: [
    // This host is probably not a director. The check only reads.
    { argv: ['--config', '/no/such/keepalived.conf', '-v'], exitCodes: [2, 3], oneLine: false },
    { argv: ['-H', '127.0.0.1', '-p', 'PORT', '-t', '5'], exitCodes: anything, oneLine: false },
  ],
  check_lvs_realserver: [
    { argv: ['--vip', '127.0.0.2', '-p', 'PORT', '-v'], exitCodes: [0, 2, 3], oneLine: false },
    { argv: ['--config', '/no/such/keepalived.conf'], exitCodes: [3], oneLine: false },
    {
      argv: ['-H', '127.0.0.1', '-n', '0', '-p', 'PORT', '-u', '/', '-t', '5'],
      exitCodes: [0],
      oneLine: false,
    },
  ],
  check_vip_conflict: [
    // The loopback does not use ARP: nothing is sent.
    { argv: ['-H', '127.0.0.1', '-I', 'lo', '-v'], exitCodes: [3], oneLine: false },
    { argv: ['--config', '/no/such/keepalived.conf'], exitCodes: [3], oneLine: false },
  ],
  check_vip_ping: [{ argv: ['-H', '127.0.0.1', '-n', '1', '-t', '5'], exitCodes: anything, oneLine: false }],
}

/** The calls for every environment. A check that is not in the table is called without arguments. */
export function listCalls(check: string): BinaryCase[] {
  const cases = good[check] ?? [{ argv: [], exitCodes: anything, oneLine: false }]
  return cases.map(binaryCase => ({ check, ...binaryCase }))
}

/** More calls, only for the plain environment. */
export function listMoreCalls(check: string): BinaryCase[] {
  const texts = [['-h'], ['-V'], ['--help'], ['--version']]
  const slips = [['-t', 'soon'], ['--timeout'], ['-t', '1', '-t', '2'], ['--'], ['', '']]
  return [
    { check, argv: ['--no-such-option'], exitCodes: [3], oneLine: true },
    ...texts.map(argv => ({ check, argv, exitCodes: anything, oneLine: false, prose: true })),
    ...slips.map(argv => ({ check, argv, exitCodes: anything, oneLine: false })),
  ]
}
