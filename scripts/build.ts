/** `npm run build` makes one executable, which needs no Node.js, and a link for each check. */

import { execFile } from 'node:child_process'
import { copyFileSync, readFileSync, rmSync, statSync, writeFileSync } from 'node:fs'
import { join, relative } from 'node:path'
import { promisify } from 'node:util'
import { Semaphore } from '../lib/checks/probe/semaphore.ts'
import { packPages, pagesAsset, readPages } from '../lib/cluster/commands/explain/pages.ts'
import { registry } from '../lib/cluster/registry.ts'
import { alignCaches, padCache } from './build/align-caches.ts'
import {
  bundleAgent,
  bundleCheck,
  bundleForward,
  bundleLazyParts,
  bundleProgram,
  bundleQuick,
  bundleSeaMain,
  bundleSupervisor,
  quickScripts,
  root,
} from './build/bundle.ts'
import type { SourceRange } from './build/compile-ranges.ts'
import { emptyDictionaries } from './build/empty-dictionaries.ts'
import { findScript } from './build/find-script.ts'
import { ignoreVariable } from './build/ignore-variable.ts'
import {
  type Architecture,
  architectures,
  BuildProblem,
  findNode,
  findStrip,
  nodeVersion,
  seedPkgHome,
} from './build/node-runtime.ts'
import { isCurrent, makeWorkDirectory, program, publish, writeStamp } from './build/output.ts'
import type { PackOptions } from './build/pack.ts'
import { hashSources } from './build/sources.ts'
import { listCaches } from './build/warm-calls.ts'
import { readOptions } from './options.ts'

const help = `npm run build [-- OPTIONS]

Makes dist/lvs-checks, a link to it for each check, and dist/SHA256SUMS. Does nothing if they are up to date.

  --separate        make a file for each check instead of a link
  --arch x64|arm64  build for this processor; files for another machine go to dist/ARCH
  --quiet           print at most one line
  --help            print this text
`

const run = promisify(execFile)
const script = (name: string) => join(root, 'scripts/build', name)

interface Options {
  readonly separate: boolean
  readonly arch: Architecture
  readonly quiet: boolean
}

interface Parts {
  /** The program, each check, and the parts that are loaded on demand, by name. */
  readonly scripts: ReadonlyMap<string, string>
  /** The code caches of a script contain all functions in these parts of it. */
  readonly ranges: Readonly<Record<string, readonly SourceRange[]>>
  readonly seaMain: string
}

process.exitCode = await main()

async function main(): Promise<number> {
  try {
    await build(chooseOptions())
    return 0
  } catch (error) {
    const text = error instanceof Error ? error.message : String(error)
    process.stderr.write(`build: ${text}\n`)
    return error instanceof BuildProblem ? 2 : 1
  }
}

function chooseOptions(): Options {
  const { values } = readOptions(help, { separate: 'flag', quiet: 'flag', arch: 'string' })
  const chosen = architectures.find(architecture => architecture === (values.arch ?? process.arch))
  if (chosen === undefined) throw new BuildProblem(`--arch ${values.arch}: use x64 or arm64`)
  return { separate: values.separate, quiet: values.quiet, arch: chosen }
}

async function build(options: Options): Promise<void> {
  const began = Date.now()
  const say = (text: string) => options.quiet || process.stdout.write(`${text}\n`)
  const dist = options.arch === process.arch ? join(root, 'dist') : join(root, 'dist', options.arch)
  const names = Object.keys(registry)
  const key = describeInput(options)
  const shown = relative(root, dist)
  if (isCurrent(dist, key, names, options.separate)) {
    say(`${shown}/${program} is up to date`)
    return
  }
  const node = await findNode(options.arch, say)
  const parts = await bundleParts(names)
  const work = makeWorkDirectory(dist)
  try {
    await pack(options, names, parts, await prepareNode(node, options.arch, work), work)
    await publish(dist, work, names, options.separate)
    writeStamp(dist, key, names, options.separate)
  } finally {
    rmSync(work, { recursive: true, force: true })
  }
  const size = Math.round(statSync(join(dist, program)).size / 1e6)
  const seconds = ((Date.now() - began) / 1000).toFixed(1)
  const kind = options.separate ? 'files' : 'links'
  process.stdout.write(
    `${shown}/${program} (${options.arch}, ${size} MB) and ${names.length} ${kind} built in ${seconds} s\n`,
  )
}

async function bundleParts(names: readonly string[]): Promise<Parts> {
  const scripts = new Map<string, string>([[program, await bundleProgram()], ...(await bundleLazyParts())])
  for (const name of new Set(names.map(findScript))) scripts.set(name, await bundleCheck(name))
  const agent = await bundleAgent()
  scripts.set('agent', agent.text)
  const forward: string = await bundleForward()
  scripts.set('ssh-command', forward)
  scripts.set('supervisor', await bundleSupervisor())
  for (const [name, allowed] of Object.entries(quickScripts))
    scripts.set(name, await bundleQuick(name, allowed))
  const ranges: Parts['ranges'] = { agent: agent.ranges, 'ssh-command': [[0, forward.length]] }
  return { scripts, ranges, seaMain: await bundleSeaMain() }
}

/** Describes everything that the result depends on. */
function describeInput({ arch, separate }: Options): string {
  return JSON.stringify({
    arch,
    separate,
    stripped: findStrip(arch) !== undefined,
    sources: hashSources(root),
  })
}

/** Makes the copy of Node for the binary. Without its symbols Node is a fifth smaller. They only help to debug Node itself. */
async function prepareNode(node: string, arch: Architecture, work: string): Promise<string> {
  const strip = findStrip(arch)
  const copy = join(work, 'node')
  if (strip !== undefined) await run(strip, ['-o', copy, node])
  const bytes = readFileSync(strip === undefined ? node : copy)
  ignoreVariable(bytes, 'NODE_COMPILE_CACHE')
  emptyDictionaries(bytes)
  writeFileSync(copy, bytes, { mode: 0o755 })
  return copy
}

async function pack(
  options: Options,
  names: readonly string[],
  parts: Parts,
  node: string,
  work: string,
): Promise<void> {
  const assets: Record<string, string> = {}
  const addAsset = (key: string, content: string | Buffer) => {
    assets[key] = join(work, key)
    writeFileSync(join(work, key), content)
  }
  const main = join(work, 'sea-main.js')
  writeFileSync(main, parts.seaMain)
  for (const [name, text] of parts.scripts) addAsset(`script:${name}`, text)
  addAsset(pagesAsset, packPages(readPages()))
  // A code cache works only on the kind of processor that made it. On others the binary starts a little slower.
  const caches = new Map(options.arch === process.arch ? await makeCaches(names, parts, work) : [])
  for (const [key, cache] of caches) addAsset(key, cache)
  const home = seedPkgHome(node, options.arch)
  try {
    for (const name of options.separate ? [program, ...names] : [program]) {
      const only = name === program ? {} : { [`only:${name}`]: main }
      const order: PackOptions = {
        main,
        output: join(work, 'packed'),
        arch: options.arch,
        version: nodeVersion(),
        assets: { ...assets, ...only },
      }
      await run(process.execPath, [script('pack.ts'), JSON.stringify(order)], {
        env: { ...cleanEnv(), HOME: home },
      })
      const executable = readFileSync(order.output)
      alignCaches(executable, [...caches.values()])
      writeFileSync(order.output, executable)
      // Linux caches the file of pkg in huge pages, so each check would seem 28 MB larger than an installed one.
      copyFileSync(order.output, join(work, name))
      rmSync(order.output)
    }
  } finally {
    rmSync(home, { recursive: true, force: true })
  }
}

/** Makes a code cache for each kind of call. Returns the names and the contents of their assets. */
async function makeCaches(
  names: readonly string[],
  { ranges }: Parts,
  work: string,
): Promise<(readonly [string, Buffer])[]> {
  // The calls mostly wait.
  const turns = new Semaphore(3)
  const made = [...listCaches([...new Set(names.map(findScript))])].map(async ([key, calls]) => {
    const [name = ''] = key.split(' ', 1)
    const cache = join(work, `cache:${key}`)
    const compiled: string = JSON.stringify(ranges[name] ?? [])
    const words = [script('warm-up.ts'), join(work, `script:${name}`), cache, compiled, ...calls]
    // With the lowest priority on a busy machine, a call can take minutes. The checks catch SIGTERM.
    const options = { env: cleanEnv(), timeout: 1_800_000, killSignal: 'SIGKILL' } as const
    await turns.run(() => run(process.execPath, words, options))
    return [`cache:${key}`, padCache(readFileSync(cache))] as const
  })
  return Promise.all(made)
}

/** The machine's settings for Node must not affect the binary. */
function cleanEnv(): Record<string, string> {
  return { PATH: process.env.PATH ?? '' }
}
