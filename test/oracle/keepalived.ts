import { chmodSync, mkdirSync, writeFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { type Host, spawnOn } from '../support/hosts/host.ts'
import { makeHost } from '../support/hosts/namespaces.ts'
import { makeDirectory } from '../support/temporary.ts'

/** A file of a configuration. Each character of the text is one byte. */
export interface ConfigFile {
  readonly text: string
  readonly executable?: boolean
}

/** A configuration for keepalived to check. `files` has the path of each file as key. */
export interface ConfigCase {
  /** Describes the configuration and the changed line. */
  readonly name: string
  readonly files: ReadonlyMap<string, ConfigFile>
  /** The file for keepalived's option -f. */
  readonly main: string
}

/** A message of keepalived, without file and line. */
export interface Message {
  /** The path as keepalived prints it; undefined for the main file, and if the message has no line. */
  readonly file: string | undefined
  /** undefined if keepalived found the problem after it had read everything. */
  readonly line: number | undefined
  readonly text: string
}

export interface Judgement {
  /** 0: no problem, 2: missing parameter, 4: cannot run, 5: problems found, 6: scripts are not secure. */
  readonly exitCode: number | null
  /** SIGSEGV if keepalived crashed, SIGKILL if it did not end in time. */
  readonly signal: NodeJS.Signals | null
  /** In order, without duplicates: several processes print the same message. */
  readonly messages: readonly Message[]
}

/** A configuration on disk, and the result of keepalived. */
export interface Judged {
  readonly folder: string
  readonly judgement: Judgement
}

/** Runs `keepalived -t` on a host with the interfaces of the test configurations. `await using` removes the host. */
export interface Oracle extends AsyncDisposable {
  judge(each: ConfigCase): Promise<Judged>
}

/** The value of keepalived's option -i, which selects `@id` lines. */
export const configId = 'lvs1'

/** The host has only eth0 and eth1, with these addresses. */
const interfaces = [
  ['eth0', '192.0.2.1/24', '2001:db8::1/64'],
  ['eth1', '198.51.100.1/24', '2001:db8:1::1/64'],
] as const

/** keepalived never ends if a definition contains itself. */
const maxWaitMs = 2_000

/** @param program any keepalived */
export async function startOracle(program = 'keepalived'): Promise<Oracle> {
  const namespace = await makeHost('oracle', { isolate: 'network' })
  const root = makeDirectory()
  for (const [name, ...addresses] of interfaces) {
    namespace.ip('link', 'add', name, 'type', 'veth', 'peer', 'name', `${name}-peer`)
    for (const end of [name, `${name}-peer`]) namespace.ip('link', 'set', end, 'up')
    for (const address of addresses) {
      namespace.ip('address', 'add', address, 'dev', name, ...(address.includes(':') ? ['nodad'] : []))
    }
  }
  let count = 0
  return {
    judge: async each => {
      const folder = join(root.path, `case-${++count}`)
      place(folder, each)
      return { folder, judgement: await run(program, namespace, folder, each.main) }
    },
    [Symbol.asyncDispose]: async () => {
      root[Symbol.dispose]()
      await namespace[Symbol.asyncDispose]()
    },
  }
}

/** Writes the files of a configuration to a folder. */
export function place(folder: string, { files }: ConfigCase): void {
  for (const [path, { text, executable = false }] of files) {
    const file = join(folder, path)
    mkdirSync(dirname(file), { recursive: true })
    writeFileSync(file, text, 'latin1')
    chmodSync(file, executable ? 0o755 : 0o644)
  }
}

async function run(program: string, host: Host, folder: string, main: string): Promise<Judgement> {
  const words = ['env', '--chdir', folder, program, '-t', '-i', configId, '-f', main]
  const child = spawnOn(host, words, { stdio: ['ignore', 'ignore', 'pipe'] })
  const { promise, resolve, reject } = Promise.withResolvers<Omit<Judgement, 'messages'>>()
  const output: Buffer[] = []
  child.stderr?.on('data', (part: Buffer) => output.push(part))
  const timer = setTimeout(() => child.kill('SIGKILL'), maxWaitMs)
  child.once('error', reject)
  child.once('close', (exitCode, signal) => resolve({ exitCode, signal }))
  const end = await promise.finally(() => clearTimeout(timer))
  return { ...end, messages: readMessages(Buffer.concat(output).toString('latin1'), main) }
}

/**
 * Reads the output of `keepalived -t`. For the main file, the parent process prints `(Line 3)`, but its children print
 * `(keepalived.conf: Line 3)`, and 2.0 prints `(keepalived.conf:3)`. A message about the whole configuration has no line.
 */
export function readMessages(stderr: string, main: string): Message[] {
  const known = new Map<string, Message>()
  for (const each of stderr.split('\n')) {
    if (each.trim() === '') continue
    const [, named, file = named, line, text = each] =
      /^\((?:(.*?): Line |Line |(\S*?):)(\d+)\) (.*)$/s.exec(each) ?? []
    const message = {
      file: file === main ? undefined : file,
      line: line === undefined ? undefined : Number(line),
      text,
    }
    const key = `${message.file}:${message.line} ${text}`
    if (!known.has(key)) known.set(key, message)
  }
  return [...known.values()]
}
