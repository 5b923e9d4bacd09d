/** `npm run build` makes one executable, which needs no Node.js, and a link for each check. */

import { execFile } from 'node:child_process'
import { copyFileSync, readFileSync, rmSync, statSync, writeFileSync } from 'node:fs'
import { join, relative } from 'node:path'
import { promisify } from 'node:util'
import { manualAsset, packManual, readManual } from '../lib/cluster/commands/docs/manual.ts'
import { registry } from '../lib/cluster/registry.ts'
import { findProgram } from '../lib/host/probes/programs/command.ts'
import { bundleScripts, bundleSeaMain, root } from './build/bundle.ts'
import { type Caches, makeCaches } from './build/code-caches.ts'
import { ignoreVariable } from './build/ignore-variable.ts'
import {
  type Architecture,
  architectures,
  BuildProblem,
  findEmulator,
  findNode,
  findStrip,
  nodeVersion,
  seedPkgHome,
} from './build/node-runtime.ts'
import { makeWorkDirectory, program, publish, readStamp, type Stamp, writeStamp } from './build/output.ts'
import type { PackOptions } from './build/pack.ts'
import { hashSources } from './build/sources.ts'
import { readOptions } from './options.ts'

const help = `npm run build [-- OPTIONS]

Makes dist/lvs-checks, a link to it for each check, and dist/SHA256SUMS. Does nothing if they are up to date.

  --separate        make a file for each check instead of a link
  --arch x64|arm64  build for this processor; files for another machine go to dist/ARCH
  --release         fail unless all code caches are complete; without it, the build only warns
  --quiet           print at most one line
  --help            print this text
`

const run = promisify(execFile)

interface Options {
  readonly separate: boolean
  readonly arch: Architecture
  readonly release: boolean
  readonly quiet: boolean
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
  const { values } = readOptions(help, { separate: 'flag', release: 'flag', quiet: 'flag', arch: 'string' })
  const chosen = architectures.find(architecture => architecture === (values.arch ?? process.arch))
  if (chosen === undefined) throw new BuildProblem(`--arch ${values.arch}: use x64 or arm64`)
  return { separate: values.separate, release: values.release, quiet: values.quiet, arch: chosen }
}

async function build(options: Options): Promise<void> {
  const began = Date.now()
  const say = (text: string) => options.quiet || process.stdout.write(`${text}\n`)
  const dist = options.arch === process.arch ? join(root, 'dist') : join(root, 'dist', options.arch)
  const names = Object.keys(registry)
  const shown = relative(root, dist)
  const key: string = describeInput(options)
  const last: Stamp | undefined = readStamp(dist, names, options.separate)
  if (last?.key === key && !(options.release && last.warning !== undefined)) {
    warn(last.warning)
    say(`${shown}/${program} is up to date`)
    return
  }
  const node = await findNode(options.arch, say)
  const work = makeWorkDirectory(dist)
  try {
    const prepared: string = await prepareNode(node, options.arch, work)
    const scripts: string[] = await writeScripts(work)
    const caches: Caches = await makeCaches(prepared, options.arch, work, options.release ? 900 : 120)
    const warning: string | undefined = describeProblems(caches)
    if (options.release && warning !== undefined) throw new BuildProblem(warning)
    warn(warning)
    writeFileSync(join(work, manualAsset), packManual(readManual()))
    await pack(options, names, [...scripts, ...caches.assets, manualAsset], prepared, work)
    await publish(dist, work, names, options.separate)
    writeStamp(dist, { key, warning }, names, options.separate)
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

/** Writes each script into the work directory, and returns the names of these assets. */
async function writeScripts(work: string): Promise<string[]> {
  return [...(await bundleScripts())].map(([name, text]) => {
    writeFileSync(join(work, `script:${name}`), text)
    return `script:${name}`
  })
}

function describeProblems({ assets, problems }: Caches): string | undefined {
  if (problems.length === 0) return undefined
  const summary: string = `the code caches are ${assets.length === 0 ? 'missing' : 'incomplete'}`
  return [`${summary}. Without its cache, a check needs about 1.5 times the CPU time.`, ...problems].join(
    '\n  ',
  )
}

function warn(warning: string | undefined): void {
  if (warning !== undefined) process.stderr.write(`build: warning: ${warning}\n`)
}

/** Describes everything that the result depends on. */
function describeInput({ arch, separate }: Options): string {
  const tools: unknown[] = [findStrip(arch), findEmulator(arch), ...['ping', 'ip', 'ss'].map(findProgram)]
  return JSON.stringify({ arch, separate, tools: tools.map(Boolean), sources: hashSources(root) })
}

/** Makes the copy of Node for the binary. Without its symbols Node is a fifth smaller. They only help to debug Node itself. */
async function prepareNode(node: string, arch: Architecture, work: string): Promise<string> {
  const strip = findStrip(arch)
  const copy = join(work, 'node')
  if (strip !== undefined) await run(strip, ['-o', copy, node])
  const bytes = readFileSync(strip === undefined ? node : copy)
  ignoreVariable(bytes, 'NODE_COMPILE_CACHE')
  writeFileSync(copy, bytes, { mode: 0o755 })
  return copy
}

async function pack(
  options: Options,
  names: readonly string[],
  keys: readonly string[],
  node: string,
  work: string,
): Promise<void> {
  const assets = Object.fromEntries(keys.map(key => [key, join(work, key)]))
  const main = join(work, 'sea-main.js')
  writeFileSync(main, await bundleSeaMain())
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
      await run(process.execPath, [join(root, 'scripts/build/pack.ts'), JSON.stringify(order)], {
        // The machine's settings for Node must not affect the binary.
        env: { PATH: process.env.PATH, HOME: home },
      })
      // Linux caches the file of pkg in huge pages, so each check would seem 28 MB larger than an installed one.
      copyFileSync(order.output, join(work, name))
      rmSync(order.output)
    }
  } finally {
    rmSync(home, { recursive: true, force: true })
  }
}
