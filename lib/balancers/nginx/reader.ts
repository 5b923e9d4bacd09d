import { posix } from 'node:path'
import { fix, type Hint } from '@lvs/host/findings'
import { failure } from '@lvs/host/probes'
import { readCommandLine } from '@lvs/host/system'
import type { ProxyFiles } from '#proxy/files.ts'
import type { ProxyReader } from '#proxy/proxy.ts'
import { deepestBlock, parseNginxFile, readNginxConfig } from './config.ts'
import { type Directive, flatten } from './directives.ts'
import { readErrors } from './logs/errors.ts'
import { readPortsTraffic } from './logs/traffic.ts'
import { parseComplaints } from './needs.ts'
import { observeNginx } from './observe.ts'
import { listNginxSettings } from './settings.ts'

const deepestInclude: number = 10
const testConfig: Hint = [fix('Test it', 'nginx -t')]

/** Reads a running nginx: its command line, its files with their includes, and its state. */
export const reader: ProxyReader = {
  readCommand(line) {
    if (!line[0]?.startsWith('nginx: master process')) return undefined
    // The title is `nginx: master process`, followed by the original command line.
    const words: string[] = line.join(' ').trim().split(' ').slice(3)
    const named: string[] = words.filter((_, at) => words[at - 1] === '-c')
    return { words, paths: named.length > 0 ? named : [findUsualFile(words[0] ?? '')] }
  },
  // nginx replaces a worker that has crashed, so the oldest one shows the last reload.
  async findWorker(children, probes) {
    for (const child of children.toReversed().slice(0, 500))
      if ((await readCommandLine(child.pid, probes)).join('').trim() === 'nginx: worker process') return child
    return undefined
  },
  async readConfig([main = ''], files) {
    const top: Directive[] = await readDirectives(main, files)
    return {
      ...readNginxConfig(top, /^(\/.*)\/conf\/nginx\.conf$/.exec(main)?.[1]),
      listSettings: () => listNginxSettings(top),
      followsDns: flatten(top).some(
        ({ words: [key = '', ...rest] }) =>
          rest.includes('resolve') || (key.endsWith('_pass') && rest[0]?.includes('$')),
      ),
    }
  },
  formatTest: paths => ({ usual: ['-t', '-c', ...paths], own: ['-e', 'stderr'] }),
  parseComplaints,
  observe: observeNginx,
  readTraffic: (request, probes, deadline) =>
    readPortsTraffic(request, () => readErrors(request.config.errorLogs ?? [], probes), probes, deadline),
}

function findUsualFile(program: string): string {
  const [, prefix] = /^(\/.*\/nginx)\/sbin\/nginx$/.exec(program) ?? []
  return prefix === undefined ? '/etc/nginx/nginx.conf' : `${prefix}/conf/nginx.conf`
}

/** Reads the main file, with the directives of the included files in their places. */
function readDirectives(main: string, files: ProxyFiles): Promise<Directive[]> {
  const readFile = async (path: string, depth: number): Promise<Directive[]> => {
    if (depth > deepestInclude) {
      files.problem ??= failure(
        'malformed',
        `${path} exceeds the limit of ${deepestInclude} nested includes`,
        testConfig,
      )
      return []
    }
    const directives = parseNginxFile(await files.read(path), path)
    if (directives === undefined)
      files.problem ??= failure(
        'malformed',
        files.pasted.find(each => each.startsWith(`${path}:`)) ??
          `the braces of ${path} do not match, or exceed the limit of ${deepestBlock} nested blocks`,
        testConfig,
      )
    return expand(directives ?? [], depth)
  }
  const expand = async (directives: readonly Directive[], depth: number): Promise<Directive[]> => {
    const all: Directive[][] = []
    for (const directive of directives) {
      const [key, pattern = ''] = directive.words
      if (key !== 'include')
        all.push([
          directive.block ? { ...directive, block: await expand(directive.block, depth) } : directive,
        ])
      // mime.types is skipped: it is long, and only has the types of files.
      else if (!pattern.endsWith('mime.types'))
        for (const file of await files.expand(posix.resolve(posix.dirname(main), pattern)))
          all.push(await readFile(file, depth + 1))
    }
    return all.flat()
  }
  return readFile(main, 0)
}
