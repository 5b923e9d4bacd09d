/** The option --skip-copy, with which a generated service asks a director although the site file names a copy for it. */

import type { SiteDirector } from '@lvs/objects/site'
import type { OptionValueType } from '@lvs/plugin'

/** The value of `config` in the site file, and the name and the address that `lvs-checks objects` found for its director. */
interface SkippedCopy {
  readonly config: string
  readonly name: string
  readonly address: string
}

export const skippedCopy: OptionValueType<SkippedCopy> = {
  placeholder: 'FILE=NAME=ADDRESS',
  expected: 'the config of a director in the site file, its name and its address',
  example: 'lvs1.conf=lvs1=192.0.2.2',
  parse(text) {
    const [, config, name, address] = /^(.+)=([^=]+)=(?!-)([^=\s]+)$/s.exec(text) ?? []
    return config && name && address ? { config, name, address } : undefined
  },
}

export function writeSkippedCopy({ config, name, address }: SkippedCopy): string {
  return `${config}=${name}=${address}`
}

/**
 * Replaces the copies of the directors by their names and addresses. Directors with the same copy get them in their order.
 * What the site file says has priority, because the user may have changed it since.
 */
export function skipCopies(
  directors: readonly SiteDirector[],
  copies: readonly SkippedCopy[],
): SiteDirector[] {
  const byFile = Map.groupBy(copies, ({ config }) => config)
  return directors.map(director => {
    const { config = '', ...given } = director
    const skipped: SkippedCopy | undefined = byFile.get(config)?.shift()
    return skipped === undefined ? director : { name: skipped.name, address: skipped.address, ...given }
  })
}
