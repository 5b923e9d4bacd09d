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

/**
 * Rewrites the relative links of the changelog, which lead nowhere outside a checkout.
 * @param base the URL of the project's directory. Without it, `[the steps](docs/upgrade.md#the-steps)` becomes `the steps (docs/upgrade.md)`.
 */
export function replaceRelativeLinks(markdown: string, base: string | undefined): string {
  const codeOrLink = /`[^`]*`|\[([^\]]+)\]\((?![a-z]+:)([^)#\s]*)(#[^)\s]*)?\)/g
  return markdown.replace(codeOrLink, (code: string, text?: string, path?: string, anchor: string = '') => {
    if (text === undefined) return code
    const file: string = path || 'CHANGELOG.md'
    if (base !== undefined) return `[${text}](${base}/${file}${anchor})`
    return text === file ? file : `${text} (${file})`
  })
}
