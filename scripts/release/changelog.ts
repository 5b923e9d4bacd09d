/** The first section of CHANGELOG.md. */
export interface ChangelogSection {
  readonly version: string
  /** The words in parentheses: the date of the release, or `unreleased`. */
  readonly date: string
  /** The text below the title. */
  readonly notes: string
}

export function readFirstSection(changelog: string): ChangelogSection {
  const [, first = ''] = changelog.split(/^## /m)
  const [title = '', ...lines] = first.split('\n')
  const [, version = '', date = ''] = /^(\S+) \((.+)\)$/.exec(title) ?? []
  return { version, date, notes: `${lines.join('\n').trim()}\n` }
}
