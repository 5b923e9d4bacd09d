import { globSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { runObjects } from '../../../../../lib/cluster/commands/objects/objects.ts'
import { runCheck } from '../../../../../lib/cluster/registry.ts'
import { realProbes } from '../../../../../lib/host/probes/real-probes.ts'
import { checks } from '../../../../support/contract.ts'
import { makeDirectory } from '../../../../support/temporary.ts'

export const root: string = join(import.meta.dirname, '../../../../..')

/** The copies of keepalived.conf of a shape of the lab. Each is named by an address, so that nothing asks a name server. */
export function copiesOf(shape: string): string[] {
  const paths: string[] = globSync(
    join(root, 'test/scenarios/shapes', shape, '{lvs?,keepalived}.conf'),
  ).sort()
  return paths.map((path, at) => `192.0.2.${at + 2}=${path}`)
}

/** The files in a directory, by their relative paths. */
export function readFiles(directory: string, pattern = '*/*'): Record<string, string> {
  const paths: string[] = globSync(pattern, { cwd: directory }).sort()
  return Object.fromEntries(paths.map(path => [path, readFileSync(join(directory, path), 'utf8')]))
}

/** Hides the command that generates the files again, which has their directory, and the checksums that depend on it. */
export function withoutCommand(files: Record<string, string>): Record<string, string> {
  const hide = (text: string) => text.replace(/(?<=regenerate\b).*|(?<=sha256 )\w+/g, '')
  return Object.fromEntries(Object.entries(files).map(([path, text]) => [path, hide(text)]))
}

/** Runs `lvs-checks objects` on a host with Debian. */
export function objects(...words: string[]) {
  const probes = {
    ...realProbes,
    thisHost: async () => ({ ...(await realProbes.thisHost()), family: 'debian' as const }),
  }
  return runObjects(words, new AbortController().signal, { checks, runCheck, probes, colour: false })
}

/** The output and the files of `lvs-checks objects FORMAT --classic`. */
export async function classic(format: string, words: readonly string[], site?: string) {
  using folder = makeDirectory()
  const out: string = join(folder.path, 'lvs')
  const more: string[] = site === undefined ? [] : ['--site', folder.write('site.yaml', site)]
  const run = await objects(format, '--classic', ...words, ...more, '--monitoring', '192.0.2.100', '-o', out)
  if (run.exitCode !== 0) throw new Error(run.stdout)
  return { stdout: run.stdout.replaceAll(`${folder.path}/`, ''), files: readFiles(out) }
}

/** A keepalived.conf. Each pool is `VIP PORT`, with the last numbers of its real servers. */
export function configOf(pools: Readonly<Record<string, readonly number[]>>, priority = 150): string {
  const blocks = Object.entries(pools).map(([service, servers]) => {
    const port = service.split(' ')[1]
    const real = servers.map(
      end => `real_server 192.0.2.${end} ${port} {\nTCP_CHECK {\nconnect_timeout 3\n}\n}\n`,
    )
    return `virtual_server ${service} {\nlb_algo rr\nlb_kind DR\nprotocol TCP\n${real.join('')}}\n`
  })
  const vips: string[] = [
    ...new Set(['192.0.2.10', ...Object.keys(pools).map(each => each.split(' ')[0] ?? '')]),
  ]
  const instance = `interface eth0\nvirtual_router_id 51\npriority ${priority}\nvirtual_ipaddress {\n${vips.join('\n')}\n}`
  return `global_defs {\nrouter_id R${priority}\n}\nvrrp_instance VI_1 {\n${instance}\n}\n${blocks.join('')}`
}

/** A directory with the copies of two directors, in which the same command runs again and again. */
export function makeWorkplace(format = 'nagios') {
  const folder = makeDirectory()
  const out: string = join(folder.path, 'lvs')
  const read = (path: string): string => readFileSync(join(out, path), 'utf8')
  const copies: string[] = ['lb1.conf', 'lb2.conf'].map(name => join(folder.path, name))
  const save = (pools: Parameters<typeof configOf>[0], more = ''): void => {
    for (const [at, path] of copies.entries()) writeFileSync(path, configOf(pools, 150 - 50 * at) + more)
  }
  save({ '192.0.2.10 80': [21, 22] })
  return {
    ...folder,
    out,
    copies,
    read,
    save,
    edit: (path: string, change: (text: string) => string): void =>
      writeFileSync(join(out, path), change(read(path))),
    run: (...more: string[]) =>
      objects(format, '--classic', ...copies, '--monitoring', '192.0.2.100', '-o', out, ...more),
  }
}
