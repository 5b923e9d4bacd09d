import { diskStateDirectory } from '#state/on-disk.ts'
import { failure, success } from './outcome.ts'
import { overloadRules, probeWithOverloadCheck } from './overload.ts'
import type { Probes } from './probes.ts'

/**
 * The probes that do real I/O. Each is loaded at its first use, because start-up time is the main cost for users, and a
 * check uses only one or two of them. `probeWithOverloadCheck` keeps an overloaded host from blaming a server for a timeout.
 */
export const realProbes: Probes = {
  ping: makePing(),
  tcp: (request, deadline) =>
    probeWithOverloadCheck(
      deadline,
      async () => (await import('#requests/tcp.ts')).probeTcp(request, deadline),
      overloadRules.tcp,
    ),
  udp: (request, deadline) =>
    probeWithOverloadCheck(deadline, async () =>
      (await import('#requests/udp.ts')).probeUdp(request, deadline),
    ),
  resolve: async (...given) => (await import('#requests/resolve.ts')).resolve(...given),
  udpExchange: (request, deadline) =>
    probeWithOverloadCheck(deadline, async () =>
      (await import('#requests/udp-exchange.ts')).exchangeUdp(request, deadline),
    ),
  http: (request, deadline) =>
    probeWithOverloadCheck(
      deadline,
      async () => (await import('#requests/http/http.ts')).request(request, deadline),
      overloadRules.http,
    ),
  command: async (program, argv, deadline) => {
    if (program === 'sudo') return (await import('./programs/sudo.ts')).runSudo(argv, deadline)
    const run = async () => (await import('./programs/command.ts')).runCommand(program, argv, deadline)
    return /(?:^|\/)(?:ssh|check_nrpe)$/.test(program)
      ? probeWithOverloadCheck(deadline, run, overloadRules.transport)
      : run()
  },
  hasUsedSudo: async argv => (await import('./programs/sudo.ts')).hasUsedSudo(argv),
  hasSudoRules: async () => (await import('./this-host.ts')).hasSudoRules(),
  findProgram: async (...asked) => (await import('./programs/command.ts')).locateProgram(...asked),
  readFile: async (...asked) => (await import('#files/file.ts')).readFile(...asked),
  readFileStart: async (...asked) => (await import('#files/file.ts')).readFileStart(...asked),
  readFileEnd: async (...asked) => (await import('#files/file-end.ts')).readFileEnd(...asked),
  listDirectory: async (...asked) => (await import('#files/directory.ts')).listDirectory(...asked),
  readSysctls: async (...asked) =>
    (await import('#network/probe/network-sysctls.ts')).readNetworkSysctls(...asked),
  attachedNetworks: async () => (await import('#network/probe/attached-networks.ts')).listAttachedNetworks(),
  configFiles: async (...asked) =>
    (await import('#keepalived-conf/probe/config-files.ts')).readConfigFiles(...asked),
  describeFile: async path => (await import('#files/file-facts.ts')).describeFile(path),
  describeSpace: async (...asked) => (await import('#files/disk-space.ts')).describeSpace(...asked),
  hasReader: async (...asked) => (await import('#log/probe/syslog-socket.ts')).hasReader(...asked),
  statistics: async (...asked) =>
    (await import('#requests/haproxy-statistics.ts')).queryHaproxyStats(...asked),
  match: async (...asked) => (await import('#requests/http/pattern.ts')).matchWithin(...asked),
  store: diskStateDirectory,
  monitoringStateDirectories: async () => (await import('#state/users.ts')).listMonitoringStateDirectories(),
  thisHost: async () => (await import('./this-host.ts')).describeThisHost(),
  environment: name => {
    const value = process.env[name]
    return value === undefined
      ? failure('missing', `the environment variable ${name} is not set`)
      : success(value)
  },
}

/** Makes the ping probe. `command` replaces the function that starts the program. */
export function makePing(command?: Probes['command']): Probes['ping'] {
  return (request, deadline) =>
    probeWithOverloadCheck(
      deadline,
      async () => (await import('#requests/ping/ping.ts')).ping(request, deadline, command),
      overloadRules.ping,
    )
}
