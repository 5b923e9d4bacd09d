import { parseAddress } from '../../../core/address.ts'
import type { Line } from '../../../parsers/host/boot/script.ts'
import type { Boot } from '../../../probe/host/boot/boot.ts'
import type { Topic } from '../../../probe/host/boot/files.ts'
import type { Obstacle, Source } from '../../../probe/host/boot/source.ts'
import type { Fate } from '../../wire/boot.ts'

/** Returns the line of a source that restores something. */
export type Test = (source: Source) => Line | undefined

/** A fate, and the kinds of files that could change it if they were readable. */
export type Found = Fate & { readonly topics?: readonly Topic[] }

/** Looks for the place that restores something. A place that the boot does not reach explains the loss. */
export function search({ sources }: Pick<Boot, 'sources'>, test: Test, topics: readonly Topic[]): Found {
  const found = sources.flatMap(source => {
    const line = test(source)
    return line === undefined ? [] : { place: line.place, obstacle: source.obstacle }
  })
  const best =
    found.find(({ obstacle }) => obstacle === undefined) ??
    found.find(({ obstacle }) => isCertain(obstacle)) ??
    found[0]
  return best === undefined ? { effect: 'not found', topics } : conclude(best.place, best.obstacle, topics)
}

export function conclude(
  place: string | undefined,
  obstacle: Obstacle | undefined,
  topics: readonly Topic[],
): Found {
  if (obstacle === undefined) return { effect: 'restored', place }
  // The crontab of root is a usual way to start a script, and only root can read it.
  const hiding: readonly Topic[] = obstacle.reason === 'init script disabled' ? [...topics, 'cron'] : topics
  return { effect: isCertain(obstacle) ? 'lost' : 'not found', place, obstacle, topics: hiding }
}

/** With CR LF in only some lines, the other lines of a script may still work. */
function isCertain(obstacle: Obstacle | undefined): boolean {
  if (obstacle?.isUnused) return false
  if (obstacle?.reason === 'line ends') return obstacle.line === 1
  return (
    obstacle !== undefined && !['not called', 'not read', 'unknown restart policy'].includes(obstacle.reason)
  )
}

export function matching(pattern: RegExp): Test {
  return ({ lines }) => lines.find(({ text }) => pattern.test(text))
}

/** A script must also have this command. Otherwise it may only ping the address. */
export function withCommand(command: RegExp, test: Test): Test {
  return source => {
    const line = test(source)
    return line !== undefined && (source.kind === 'network' || matching(command)(source)) ? line : undefined
  }
}

const addresses = new WeakMap<Source, ReadonlyMap<string, Line>>()

/** @param other also counts, if no line names the address itself */
export function namingAddress(address: string, other = address): Test {
  return source => {
    const lines = addresses.getOrInsertComputed(source, indexAddresses)
    return lines.get(address) ?? lines.get(other)
  }
}

function indexAddresses({ lines }: Source): Map<string, Line> {
  const found = new Map<string, Line>()
  for (const line of lines) for (const address of listAddresses(line)) found.getOrInsert(address, line)
  return found
}

export function listAddresses({ text }: Line): string[] {
  return text.split(/[^\w.:]+/).flatMap(word => {
    if (!/[.:].*[.:]/.test(word.slice(0, 12))) return []
    return parseAddress(word.replace(/^([\d.]{7,15}):\d+$/, '$1'))?.text ?? []
  })
}

export function namingWord(word: string): Test {
  return ({ lines }) => lines.find(({ text }) => text.includes(word) && text.split(/[^\w.-]+/).includes(word))
}
