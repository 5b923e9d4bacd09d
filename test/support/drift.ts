import { check } from '../../lib/checks/ipvs-drift/check.ts'
import type { DriftFacts } from '../../lib/checks/ipvs-drift/facts.ts'
import type { DriftOptions } from '../../lib/checks/ipvs-drift/options.ts'
import { formatEndpoint } from '../../lib/host/addresses/endpoint.ts'
import type { FileFacts } from '../../lib/host/files/file-facts.ts'
import type { Sources } from '../../lib/host/keepalived-conf/sources.ts'
import { newestVersion } from '../../lib/host/keepalived-conf/version.ts'
import { failure, type Outcome, success } from '../../lib/host/probes/outcome.ts'
import type { Probes } from '../../lib/host/probes/probes.ts'
import type { CommandResult } from '../../lib/host/probes/programs/command.ts'
import type { Target } from '../../lib/host/requests/target.ts'
import type { TcpReply, TcpRequest } from '../../lib/host/requests/tcp.ts'
import { commonOptions } from '../../lib/plugin/options/common.ts'
import { parseOptions } from '../../lib/plugin/options/parse.ts'
import type { Deadline } from '../../lib/plugin/run/deadline.ts'
import { sourcesOf } from './config-sources.ts'
import { deafProbes } from './probes.ts'

const [mode] = check.modes
const deadline: Deadline = {
  signal: new AbortController().signal,
  seconds: 10,
  elapsed: () => 0,
  today: () => 0,
}

type Answer = string | Outcome<never>

/** The data of a host that the check can read. */
export interface Host {
  readonly config?: string
  readonly sources?: Sources
  /** Texts of files by path; all others are missing. A list has one text for each time that the file is read. */
  readonly files?: Readonly<Record<string, string | readonly string[] | Outcome<never>>>
  /** Inode numbers by path, which identify namespaces; all other files are missing. */
  readonly inodes?: Readonly<Record<string, number>>
  /** Results of programs by command line; all others are not installed. */
  readonly commands?: Readonly<Record<string, Partial<CommandResult> | Outcome<never>>>
  /** What real servers answer, by `ADDRESS:PORT`; all others refuse connections. Absent: the check asks none. */
  readonly answers?: Readonly<Record<string, Answer | ((request: TcpRequest) => Answer | Promise<Answer>)>>
  /** When all files were changed, in milliseconds since the epoch. Absent: only `inodes` exist. */
  readonly modified?: number
}

/** A host, and the files and commands that a check asked for. */
export interface AskedHost {
  readonly probes: Probes
  readonly asked: string[]
  /** Options that the host requires. */
  readonly argv: readonly string[]
}

export function makeHost(host: Host): AskedHost {
  const { config = '', sources, files = {}, commands = {}, inodes = {}, answers, modified } = host
  const asked: string[] = []
  const times = new Map<string, number>()
  const pids = Object.keys(files).flatMap(path => /^\/proc\/(\d+)\//.exec(path)?.[1] ?? [])
  const read = (path: string) => {
    asked.push(path)
    const time = times.get(path) ?? 0
    times.set(path, time + 1)
    return Promise.resolve(answerFile(path, files[path], time))
  }
  const probes: Probes = {
    ...deafProbes,
    findProgram: program => Promise.resolve(success(`/usr/sbin/${program}`)),
    configFiles: (_, configId = 'director1') =>
      Promise.resolve(
        success({ sources: sources ?? sourcesOf(config), configId, version: newestVersion, diagnostics: [] }),
      ),
    readFile: read,
    readFileStart: read,
    tcp: async request => {
      const { target, watch } = request
      const place = formatEndpoint(target.host, target.port)
      asked.push(place)
      const answer = answers?.[place]
      const reply = answerTcp(target, typeof answer === 'function' ? await answer(request) : answer)
      if (reply.ok) watch?.(Buffer.from(reply.value.received))
      return reply
    },
    describeFile: path => Promise.resolve(describe(path, inodes[path] ?? (modified && 1), modified)),
    listDirectory: path =>
      Promise.resolve(
        path === '/proc'
          ? success([...new Set(pids)])
          : failure('missing', `cannot read the directory '${path}': no such file`),
      ),
    command: (program, argv) => {
      const words = [program, ...argv].join(' ')
      asked.push(words)
      const answer = commands[words]
      if (answer === undefined) return Promise.resolve(failure('missing', `${program} is not installed`))
      if ('ok' in answer) return Promise.resolve(answer)
      const usual = { exitCode: 0, signal: undefined, stdout: '', stderr: '', cut: false }
      return Promise.resolve(success({ ...usual, ...answer }))
    },
  }
  return { probes, asked, argv: answers === undefined ? ['--no-health-checks'] : [] }
}

function answerTcp({ host, port }: Target, answer = refused): Outcome<TcpReply> {
  if (typeof answer !== 'string') return answer
  const connection = { address: host, port, connectMs: 1 }
  const content = Buffer.from(answer)
  const heard = { received: answer, bytes: content.length, found: [], ended: 'closed', content } as const
  return success({ connection, ...heard, totalMs: 1 })
}

const refused: string | Outcome<never> = failure('refused', 'connection refused')

function describe(path: string, inode: number | undefined, modified = 0): Outcome<FileFacts> {
  if (inode === undefined) return failure('missing', `cannot read '${path}': no such file`)
  const about = { mode: 0o444, owner: 0, group: 0, size: 0, modified, inode }
  return success({ type: 'file', ...about, firstLine: undefined, changeable: [] })
}

function answerFile(
  path: string,
  content: NonNullable<Host['files']>[string] | undefined,
  time: number,
): Outcome<Buffer> {
  if (content === undefined) return failure('missing', `cannot read '${path}': no such file`)
  if (typeof content === 'string') return success(Buffer.from(content))
  if ('ok' in content) return content
  return success(Buffer.from(content[Math.min(time, content.length - 1)] ?? ''))
}

export function readOptions(argv: readonly string[]): DriftOptions {
  const parsed = parseOptions({ ...commonOptions, ...mode.options }, argv)
  if (!parsed.ok) throw new Error(parsed.problem)
  return parsed.values as unknown as DriftOptions
}

/** The facts that the check gathers on a host, as JSON preserves them. */
export async function gatherOn(host: AskedHost, argv: readonly string[] = []): Promise<DriftFacts> {
  return JSON.parse(
    JSON.stringify(await mode.gather(readOptions([...host.argv, ...argv]), host.probes, deadline)),
  )
}
