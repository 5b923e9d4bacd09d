import { crc32 } from 'node:zlib'
import { failure, type Outcome, success } from '../../lib/host/probes/outcome.ts'
import type { Probes } from '../../lib/host/probes/probes.ts'
import { deafProbes } from './probes.ts'

/** A process of a simulated /proc. */
export interface Made {
  readonly parent?: number
  readonly name?: string
  readonly state?: string
  readonly words?: readonly string[]
  readonly user?: number
  /** The number of its network namespace; the check runs in 1. */
  readonly network?: number
  readonly depth?: number
}

export interface World {
  readonly processes?: Readonly<Record<number, Made>>
  readonly files?: Readonly<Record<string, string | Outcome<never>>>
  /** The kernel does not list children. */
  readonly noChildren?: true
}

function fileOf(pid: number, about: Made, world: World, name: string): string | undefined {
  const { parent: above = 1, name: comm = 'keepalived', state = 'S', words = [], user = 0, depth = 1 } = about
  const below = Object.entries(world.processes ?? {}).filter(([, each]) => each.parent === pid)
  const files: Record<string, string | undefined> = {
    stat: `${pid} (${comm}) ${state} ${above} ${'1 '.repeat(17)}${pid * 100} 0\n`,
    cmdline: words.map(word => `${word}\0`).join(''),
    status: `Uid:\t${user}\t0\t0\t0\nNSpid:${`\t${pid}`.repeat(depth)}\n`,
    [`task/${pid}/children`]: world.noChildren ? undefined : below.map(([key]) => `${key} `).join(''),
  }
  return files[name]
}

/** Probes that read this /proc and these files. */
export function processProbes(world: World): Probes {
  const { processes = {}, files = {} } = world
  const read = (path: string): Outcome<Buffer> => {
    const known = files[path]
    if (known !== undefined) return typeof known === 'string' ? success(Buffer.from(known)) : known
    const [, pid = '', name = ''] = /^\/proc\/(\d+)\/(.+)$/.exec(path) ?? []
    const about = processes[Number(pid)]
    const text = about === undefined ? undefined : fileOf(Number(pid), about, world, name)
    return text === undefined
      ? failure('missing', `cannot read '${path}': no such file`)
      : success(Buffer.from(text))
  }
  return {
    ...deafProbes,
    readFile: path => Promise.resolve(read(path)),
    listDirectory: path =>
      Promise.resolve(
        path === '/proc'
          ? success(['acpi', ...Object.keys(processes)])
          : success(
              Object.keys(files).flatMap(file =>
                file.startsWith(`${path}/`) ? file.slice(path.length + 1) : [],
              ),
            ),
      ),
    describeFile: path => {
      const [, pid] = /^\/proc\/(\w+)\/net\/dev$/.exec(path) ?? []
      const network = pid === 'self' ? 1 : (processes[Number(pid)]?.network ?? 1)
      const inode = pid === undefined ? crc32(path) : network
      return Promise.resolve(
        success({
          type: 'file',
          mode: 0o444,
          owner: 0,
          group: 0,
          size: 0,
          modified: 0,
          inode,
          firstLine: undefined,
          changeable: [],
        }),
      )
    },
  }
}
