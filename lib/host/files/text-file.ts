import { noteGap } from '#probes/gaps.ts'
import { failure, type Outcome, success, valueIfOk } from '#probes/outcome.ts'
import type { Probes } from '#probes/probes.ts'

type NeededProbes = Pick<Probes, 'readFile' | 'noteGap'>

/** Reads a file of at most `limit` bytes as UTF-8. */
export async function readTextFile(
  path: string,
  limit: number,
  probes: NeededProbes,
): Promise<Outcome<string>> {
  const content = await probes.readFile(path, limit)
  return content.ok ? success(content.value.toString('utf8')) : content
}

/** Reads a file and parses its text. If `parse` returns undefined, the format is unknown, and this is recorded as a gap. */
export async function parseTextFile<T>(
  path: string,
  limit: number,
  parse: (text: string) => T | undefined,
  probes: NeededProbes,
): Promise<Outcome<T>> {
  const text = await readTextFile(path, limit, probes)
  if (!text.ok) return text
  const value = parse(text.value)
  if (value !== undefined) return success(value)
  return noteGap(path, failure('malformed', `${path} has an unknown format`), probes)
}

/** The text of a file, for callers that treat an unreadable file like an empty one. */
export async function readTextOrEmpty(path: string, limit: number, probes: NeededProbes): Promise<string> {
  return valueIfOk(await readTextFile(path, limit, probes)) ?? ''
}

/** The names in a folder, for callers that treat an unreadable folder like an empty one. */
export async function listNames(
  directory: string,
  limit: number,
  probes: Pick<Probes, 'listDirectory'>,
): Promise<readonly string[]> {
  return valueIfOk(await probes.listDirectory(directory, limit)) ?? []
}

/** The name of this host. Empty if it is unreadable. */
export async function readHostName(probes: NeededProbes): Promise<string> {
  return (await readTextOrEmpty('/proc/sys/kernel/hostname', 1_000, probes)).trim()
}
