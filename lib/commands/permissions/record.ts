import { dirname, resolve } from 'node:path'
import type { ConfigFiles } from '../../parsers/keepalived/sources.ts'
import { nameOnHost } from '../../probe/files/process-root.ts'
import { failure, type Outcome } from '../../probe/outcome.ts'
import type { Probes } from '../../probe/probes.ts'

/** Everything that checks asked of this host, and got. */
export interface Asked {
  /** Files and folders by path, with what the checks did with them. */
  readonly paths: Map<string, Use>
  /** Programs with their arguments, installed or not. */
  readonly commands: Map<string, { readonly program: string; readonly argv: readonly string[] }>
  /** Names of programs that are not installed. */
  readonly missing: Set<string>
}

/** `config` is a keepalived.conf or a file that it includes. For `see`, access to the folders is enough. */
export type Use = 'config' | 'log' | 'read' | 'list' | 'see'

export function nothingAsked(): Asked {
  return { paths: new Map(), commands: new Map(), missing: new Set() }
}

/** Probes that write down what they are asked. */
export function recordProbes(probes: Probes, asked: Asked): Probes {
  const note = (given: string, use: Use) => {
    const path = resolve(nameOnHost(given))
    const known = asked.paths.get(path)
    if (known === undefined || known === 'see') asked.paths.set(path, use)
  }
  const noteProgram = (program: string, argv: readonly string[], answer: Answer) => {
    if (!answer.ok && answer.kind === 'missing') asked.missing.add(program)
    asked.commands.set([program, ...argv].join('\0'), { program, argv })
  }
  return {
    ...probes,
    // The checks run as root here, and would leave their cache behind.
    remember: async () => failure('denied', 'this command changes nothing'),
    ping: async (request, deadline) => {
      const answer = await probes.ping(request, deadline)
      noteProgram('ping', [], answer)
      return answer
    },
    command: async (program, argv, deadline) => {
      // The agent needs the whole ruleset as soon as the tables change. The shorter calls are optional.
      if (program === 'nft' && argv.at(-1) === 'chains')
        return failure('missing', 'the agent does without it')
      const answer = await probes.command(program, argv, deadline)
      noteProgram(program, argv, answer)
      return answer
    },
    findProgram: async program => {
      const answer = await probes.findProgram(program)
      if (!answer.ok && answer.kind === 'missing') asked.missing.add(program)
      return answer
    },
    readFile: async (path, ...rest) => {
      // Without an option, checks read the packet filter only if they are privileged. The agent is not.
      if (path === '/proc/self/status') return failure('missing', 'the agent has no privileges')
      // The agent cannot see whether these tables exist, so it asks iptables.
      if (/^\/proc\/net\/ip6?_tables_names$/.test(path) && (await probes.describeFile(path)).ok)
        return failure('denied', 'the agent has no privileges')
      const answer = await probes.readFile(path, ...rest)
      if (isThere(answer)) note(path, 'read')
      return answer
    },
    readFileStart: async (path, ...rest) => {
      const answer = await probes.readFileStart(path, ...rest)
      if (isThere(answer)) note(path, 'read')
      return answer
    },
    readFileEnd: async (path, ...rest) => {
      const answer = await probes.readFileEnd(path, ...rest)
      if (isThere(answer)) note(path, 'log')
      return answer
    },
    listFolder: async (path, ...rest) => {
      const answer = await probes.listFolder(path, ...rest)
      if (isThere(answer)) note(path, 'list')
      return answer
    },
    describeFile: async (path, need) => {
      const answer = await probes.describeFile(path)
      if (isThere(answer) && need !== 'optional') note(path, 'see')
      return answer
    },
    configFiles: async (path, ...rest) => {
      const answer = await probes.configFiles(path, ...rest)
      if (answer.ok) noteConfig(answer.value, note)
      else if (isThere(answer)) note(path, 'config')
      return answer
    },
  }
}

type Answer = Outcome<unknown>

function isThere(answer: Answer): boolean {
  return answer.ok || answer.kind === 'denied'
}

function noteConfig({ sources }: ConfigFiles, note: (path: string, use: Use) => void): void {
  for (const { path } of sources.main) note(path, 'config')
  for (const [key, files] of sources.includes) {
    for (const { path, status } of files) {
      if (status === 'read' || status === 'unreadable') note(path, 'config')
      if (/\0.*[*?[]/.test(key)) note(dirname(path), 'list')
    }
  }
}
