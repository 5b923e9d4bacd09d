/** Finds the running HAProxy and nginx, and reads their files. */
import { posix } from 'node:path'
import { fix } from '../../../core/action.ts'
import { formatCount, formatSize, limits } from '../../../core/limits.ts'
import { parseContainerName, parseStarter } from '../../../parsers/host/cgroup.ts'
import { isAlive, type Process } from '../../../parsers/host/processes.ts'
import type { Directive } from '../../../parsers/proxy/nginx-config.ts'
import type { ProxyConfig } from '../../../parsers/proxy/proxy.ts'
import type { Deadline } from '../../deadline.ts'
import { matches } from '../../files/glob.ts'
import { type Failure, failure, type Outcome, success } from '../../outcome.ts'
import type { Probes } from '../../probes.ts'
import { readShared } from '../../share.ts'
import { isStartedByRoot, listProcesses, readCommandLine, readNetwork, readUptime } from '../processes.ts'
import { readTextFile } from '../text-file.ts'

export interface RunningProxy {
  readonly program: 'HAProxy' | 'nginx'
  readonly unit: string | undefined
  /** The command line of its first process. */
  readonly words: readonly string[]
  readonly isStartedByRoot: boolean
  /** The process that serves the clients, or one of them. */
  readonly worker: number
  /** When that has started, in milliseconds since the epoch. */
  readonly loaded: number
  /** The files and folders that its command line names. */
  readonly paths: readonly string[]
  readonly config: Outcome<ProxyConfig & { readonly files: readonly string[] }>
}

const mostProxies: number = 10
const startsOthers = /^(?:crond?|sshd?|rc-local|keepalived.*|supervisord?|pacemaker)\.service$/

/** Those of this network namespace, without those in containers. Checks that run together share the result. */
export function findProxies(probes: Probes, deadline: Deadline): Promise<RunningProxy[]> {
  return readShared('proxies', () => readProxies(probes, deadline), probes)
}

/** The ports on each address that lead to back ends. */
export async function listProxiedPorts(probes: Probes, deadline: Deadline): Promise<number[]> {
  const all = (await findProxies(probes, deadline)).flatMap(({ config }) =>
    config.ok ? config.value.entrances : [],
  )
  return [
    ...new Set(
      all.flatMap(({ address, pools, ports: [port] }) =>
        address || pools.length === 0 || port > 65_535 ? [] : port,
      ),
    ),
  ]
}

async function readProxies(probes: Probes, deadline: Deadline): Promise<RunningProxy[]> {
  const all = await listProcesses(probes)
  const own: Process[] = (all.ok ? all.value : [])
    .filter(each => (each.name === 'haproxy' || each.name === 'nginx') && isAlive(each))
    .toSorted((one, other) => other.started - one.started)
  const uptime = own.length === 0 ? undefined : await readUptime(probes)
  if (!uptime?.ok) return []
  const boot: number = deadline.today() - uptime.value * 1000
  const pids = new Set(own.map(({ pid }) => pid))
  const found = new Map<string, RunningProxy>()
  for (const master of own.filter(({ parent }) => !pids.has(parent)).slice(0, mostProxies)) {
    const proxy = await readProxy(master, own, boot, probes)
    // After a reload, an older HAProxy finishes its connections.
    if (proxy !== undefined) found.getOrInsert(proxy.paths.join(), proxy)
  }
  return [...found.values()]
}

/** @param all the newest first */
async function readProxy(
  master: Process,
  all: readonly Process[],
  boot: number,
  probes: Probes,
): Promise<RunningProxy | undefined> {
  const { pid, name } = master
  const line: readonly string[] = await readCommandLine(pid, probes)
  const isNginx: boolean = name === 'nginx'
  const words: readonly string[] = isNginx ? line.join(' ').trim().split(' ').slice(3) : line
  if (isNginx ? !line[0]?.startsWith('nginx: master process') : words.includes('-c')) return undefined
  const groups = await readTextFile(`/proc/${pid}/cgroup`, 65_536, probes)
  const starter: string | undefined = groups.ok ? parseStarter(groups.value) : undefined
  if (groups.ok && parseContainerName(groups.value) && starter?.endsWith('.scope')) return undefined
  const named: string[] = words.filter((_, at) => words[at - 1] === (isNginx ? '-c' : '-f'))
  const paths: string[] = isNginx && named.length === 0 ? [findUsualFile(words[0] ?? '')] : named
  if (paths.length === 0 || !paths.every(each => each.startsWith('/'))) return undefined
  const byRoot: boolean = await isStartedByRoot(pid, probes)
  if ((await readNetwork(pid, probes)) === 'other' || !(byRoot || (await belongToRoot(paths, probes))))
    return undefined
  const children: Process[] = all.filter(({ parent }) => parent === pid)
  const worker: Process = (isNginx ? await findWorker(children, probes) : children[0]) ?? master
  return {
    program: isNginx ? 'nginx' : 'HAProxy',
    unit: starter?.endsWith('.service') && !startsOthers.test(starter) ? starter : undefined,
    words,
    isStartedByRoot: byRoot,
    worker: worker.pid,
    loaded: boot + worker.started * 1000,
    paths,
    config: await (isNginx ? readNginx : readHaproxy)(paths, new Reader(probes)),
  }
}

function findUsualFile(program: string): string {
  const [, prefix] = /^(\/.*\/nginx)\/sbin\/nginx$/.exec(program) ?? []
  return prefix === undefined ? '/etc/nginx/nginx.conf' : `${prefix}/conf/nginx.conf`
}

/** A daemon gives up root. But every user can start a process with its name, and with a file of their own. */
async function belongToRoot(paths: readonly string[], probes: Probes): Promise<boolean> {
  const files = await Promise.all(paths.slice(0, limits.proxyFiles).map(each => probes.describeFile(each)))
  return files.every(each => each.ok && each.value.changeable.length === 0)
}

/** nginx replaces a worker that has crashed, so the oldest one shows the last reload. */
async function findWorker(children: readonly Process[], probes: Probes): Promise<Process | undefined> {
  for (const each of children.toReversed().slice(0, 500))
    if ((await readCommandLine(each.pid, probes)).join('').trim() === 'nginx: worker process') return each
  return undefined
}

/** Reads the files of one proxy within the limits, and keeps the first failure. */
class Reader {
  readonly files: string[] = []
  problem: Failure | undefined
  readonly #probes: Probes
  #left: number = limits.proxyConfig

  constructor(probes: Probes) {
    this.#probes = probes
  }

  async read(path: string): Promise<string> {
    if (this.files.push(path) > limits.proxyFiles)
      this.problem ??= failure(
        'malformed',
        `it has more than the limit of ${formatCount(limits.proxyFiles)} files`,
      )
    const text = this.problem ?? (await readTextFile(path, limits.proxyConfig, this.#probes))
    this.#left -= text.ok ? text.value.length : 0
    if (!text.ok) this.problem = text
    else if (this.#left < 0)
      this.problem = failure('malformed', `its files exceed the limit of ${formatSize(limits.proxyConfig)}`)
    return text.ok ? text.value : ''
  }

  /** The files of a folder that match a pattern. undefined if it is not a folder. */
  async list(folder: string, pattern: string): Promise<string[] | undefined> {
    const names = await this.#probes.listFolder(folder, 10_000)
    if (!names.ok) return undefined
    // Its time shows that a file was added or removed.
    this.files.push(folder)
    return names.value.flatMap(name =>
      !name.startsWith('.') && matches(pattern, name) ? `${folder}/${name}` : [],
    )
  }
}

async function readHaproxy(paths: readonly string[], reader: Reader): Promise<RunningProxy['config']> {
  const texts: string[] = []
  for (const path of paths)
    for (const file of (path.endsWith('.cfg') ? undefined : await reader.list(path, '*.cfg')) ?? [path])
      texts.push(await reader.read(file))
  const { parseHaproxyConfig } = await import('../../../parsers/proxy/haproxy-config.ts')
  return reader.problem ?? success({ ...parseHaproxyConfig(texts.join('\n')), files: reader.files })
}

async function readNginx([main = '']: readonly string[], reader: Reader): Promise<RunningProxy['config']> {
  const { parseNginxFile, readNginxConfig } = await import('../../../parsers/proxy/nginx-config.ts')
  const readFile = async (path: string, depth: number): Promise<Directive[]> => {
    const directives = depth > 10 ? undefined : parseNginxFile(await reader.read(path))
    if (directives === undefined)
      reader.problem ??= failure('malformed', `the check does not understand ${path}`, [
        fix('Test it', 'nginx -t'),
      ])
    return expand(directives ?? [], depth)
  }
  const expand = async (directives: readonly Directive[], depth: number): Promise<Directive[]> => {
    const all: Directive[][] = []
    for (const each of directives) {
      const [key, pattern = ''] = each.words
      if (key !== 'include')
        all.push([each.block ? { ...each, block: await expand(each.block, depth) } : each])
      // It is long, and only has the types of files.
      else if (!pattern.endsWith('mime.types') && reader.problem === undefined) {
        const path: string = posix.resolve(posix.dirname(main), pattern)
        const files = /[*?[]/.test(path)
          ? await reader.list(posix.dirname(path), posix.basename(path))
          : [path]
        for (const file of files ?? []) all.push(await readFile(file, depth + 1))
      }
    }
    return all.flat()
  }
  const top: Directive[] = await readFile(main, 0)
  return reader.problem ?? success({ ...readNginxConfig(top), files: reader.files })
}
