import { createHash } from 'node:crypto'
import {
  createReadStream,
  lstatSync,
  mkdirSync,
  readdirSync,
  readFileSync,
  readlinkSync,
  renameSync,
  rmSync,
  statSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs'
import { join } from 'node:path'
import { pipeline } from 'node:stream/promises'

export const program = 'lvs-checks'
export const sums = 'SHA256SUMS'
const stamp = '.build.json'
const workPrefix = '.building-'

/** Makes a folder inside DIST, so that finished files can be renamed to their place. */
export function makeWorkDirectory(dist: string): string {
  mkdirSync(dist, { recursive: true })
  for (const name of readdirSync(dist)) {
    // Removes folders of builds that were killed, but not of running ones.
    if (name.startsWith(workPrefix) && !isAlive(Number(name.slice(workPrefix.length)))) {
      rmSync(join(dist, name), { recursive: true, force: true })
    }
  }
  const directory = join(dist, `${workPrefix}${process.pid}`)
  rmSync(directory, { recursive: true, force: true })
  mkdirSync(directory)
  return directory
}

function isAlive(pid: number): boolean {
  try {
    return process.kill(pid, 0)
  } catch {
    return false
  }
}

/** Moves the binaries from WORK to DIST, each in one step, and removes other checks from there. */
export async function publish(
  dist: string,
  work: string,
  names: readonly string[],
  separate: boolean,
): Promise<void> {
  const files = separate ? [program, ...names] : [program]
  const lines: string[] = []
  for (const name of files) lines.push(`${await sha256(join(work, name))}  ${name}\n`)
  for (const name of files) renameSync(join(work, name), join(dist, name))
  linkChecks(dist, work, separate ? [] : names)
  for (const name of readdirSync(dist)) {
    if (name.startsWith('check_') && !names.includes(name)) rmSync(join(dist, name), { force: true })
  }
  writeFileSync(join(work, sums), lines.join(''))
  renameSync(join(work, sums), join(dist, sums))
}

function linkChecks(dist: string, work: string, names: readonly string[]): void {
  for (const name of names) {
    symlinkSync(program, join(work, name))
    renameSync(join(work, name), join(dist, name))
  }
}

/** The checksum of a file, as sha256sum prints it. */
export async function sha256(path: string): Promise<string> {
  const hash = createHash('sha256')
  await pipeline(createReadStream(path), hash)
  return hash.digest('hex')
}

/** What a finished build leaves for the next one. */
export interface Stamp {
  /** Describes its input. */
  readonly key: string
  /** What is wrong with its code caches. */
  readonly warning: string | undefined
}

/** Records a build, with the size and time of its result. */
export function writeStamp(dist: string, build: Stamp, names: readonly string[], separate: boolean): void {
  writeFileSync(
    join(dist, stamp),
    `${JSON.stringify({ ...build, state: describe(dist, names, separate) })}\n`,
  )
}

/** Returns the build whose unchanged result DIST contains. */
export function readStamp(dist: string, names: readonly string[], separate: boolean): Stamp | undefined {
  try {
    const noted = JSON.parse(readFileSync(join(dist, stamp), 'utf8')) as Stamp & { state: string }
    return noted.state === describe(dist, names, separate) ? noted : undefined
  } catch {
    return undefined
  }
}

function describe(dist: string, names: readonly string[], separate: boolean): string {
  const looks = (name: string) => {
    const { size, mtimeMs, ino } = statSync(join(dist, name))
    return `${name} ${size} ${mtimeMs} ${ino}`
  }
  const links = (name: string) => {
    const path = join(dist, name)
    return `${name} ${lstatSync(path).isSymbolicLink() ? readlinkSync(path) : 'no link'}`
  }
  const checks = readdirSync(dist).filter(name => name.startsWith('check_'))
  return [looks(program), looks(sums), ...checks, ...names.map(separate ? looks : links)].join('; ')
}
