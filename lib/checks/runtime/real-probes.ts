import { diskStateDirectory } from '#probe/files/state-on-disk.ts'
import { failure, success } from '#probe/outcome.ts'
import { overloadRules, probeWithOverloadCheck } from '#probe/overload.ts'
import type { Probes } from '#probe/probes.ts'

/**
 * The probes that do real I/O. Each is loaded at its first use, because start-up time is the main cost for users, and a
 * check uses only one or two of them.
 */
export const realProbes: Probes = {
  ping: makePing(),
  tcp: (request, deadline) =>
    probeWithOverloadCheck(
      deadline,
      async () => (await import('#probe/net/tcp.ts')).probeTcp(request, deadline),
      overloadRules.tcp,
    ),
  udp: (request, deadline) =>
    probeWithOverloadCheck(deadline, async () =>
      (await import('#probe/net/udp.ts')).probeUdp(request, deadline),
    ),
  resolve: async (...given) => (await import('#probe/net/resolve.ts')).resolve(...given),
  udpExchange: (request, deadline) =>
    probeWithOverloadCheck(deadline, async () =>
      (await import('#probe/net/udp-exchange.ts')).exchangeUdp(request, deadline),
    ),
  http: (request, deadline) =>
    probeWithOverloadCheck(
      deadline,
      async () => (await import('#probe/http/http.ts')).request(request, deadline),
      overloadRules.http,
    ),
  command: async (program, argv, deadline) => {
    if (program === 'sudo') return (await import('#probe/programs/sudo.ts')).runSudo(argv, deadline)
    const run = async () => (await import('#probe/programs/command.ts')).runCommand(program, argv, deadline)
    return /(?:^|\/)(?:ssh|check_nrpe)$/.test(program)
      ? probeWithOverloadCheck(deadline, run, overloadRules.transport)
      : run()
  },
  hasUsedSudo: async argv => (await import('#probe/programs/sudo.ts')).hasUsedSudo(argv),
  hasSudoRules: async () => (await import('#probe/this-host.ts')).hasSudoRules(),
  findProgram: async (...asked) => (await import('#probe/programs/command.ts')).locateProgram(...asked),
  readFile: async (...asked) => (await import('#probe/files/file.ts')).readFile(...asked),
  readFileStart: async (...asked) => (await import('#probe/files/file.ts')).readFileStart(...asked),
  readFileEnd: async (...asked) => (await import('#probe/files/file-end.ts')).readFileEnd(...asked),
  listDirectory: async (...asked) => (await import('#probe/files/directory.ts')).listDirectory(...asked),
  readSysctls: async (...asked) =>
    (await import('#probe/files/network-sysctls.ts')).readNetworkSysctls(...asked),
  attachedNetworks: async () => (await import('#probe/net/attached-networks.ts')).listAttachedNetworks(),
  configFiles: async (...asked) => (await import('#probe/files/config-files.ts')).readConfigFiles(...asked),
  describeFile: async path => (await import('#probe/files/file-facts.ts')).describeFile(path),
  describeSpace: async (...asked) => (await import('#probe/files/disk-space.ts')).describeSpace(...asked),
  hasReader: async (...asked) => (await import('#probe/files/syslog-socket.ts')).hasReader(...asked),
  statistics: async (...asked) =>
    (await import('#probe/net/haproxy-statistics.ts')).queryHaproxyStats(...asked),
  match: async (...asked) => (await import('#probe/http/pattern.ts')).matchWithin(...asked),
  store: diskStateDirectory,
  monitoringStateDirectories: async () =>
    (await import('#probe/files/state-users.ts')).listMonitoringStateDirectories(),
  thisHost: async () => (await import('#probe/this-host.ts')).describeThisHost(),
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
      async () => (await import('#probe/net/ping.ts')).ping(request, deadline, command),
      overloadRules.ping,
    )
}
