/** A Remedy explains an alarm to the person who receives it. Its source is the page of the rule in docs/rules/. */
export interface Remedy {
  /** What the alarm means for users and for the cluster, in one to three sentences. */
  readonly means: string
  /** Commands that confirm the problem without changing anything; at least one. */
  readonly confirm: readonly RemedyStep[]
  /** Steps that fix it, in this order. */
  readonly fix: readonly RemedyStep[]
  /** A tempting step that makes it worse or only hides it, as a sentence. */
  readonly never?: string
  /** What the rule cannot see, its fixed thresholds, and the formats that it reads. */
  readonly limits?: readonly RemedyStep[]
}

/** A Step is a command with the reason or the expected result, or only a sentence. */
export interface RemedyStep {
  readonly run?: string
  readonly text: string
  /** The name of a step that many pages share. `npm run generate` writes its command and its text into the page. */
  readonly shared?: string
}

/** The part of a page that belongs to one check. */
export type RemedySection = Remedy | { readonly sameAs: string }

/** The words that begin the parts of a section. */
export const labels = {
  means: 'What it means:',
  confirm: 'To confirm it:',
  fix: 'To fix it:',
  limits: 'Limits:',
  sameAs: 'The remedy is the same as for',
} as const

/** A page does not have the expected form. The message names the page and the line. */
export class PageError extends Error {}

/** Returns the remedy of the rule `id` for one check. It follows one `sameAs` to another check. Throws `PageError`. */
export function parseRemedy(id: string, page: string, check: string): Remedy {
  const sections: Map<string, RemedySection> = parseSections(id, page)
  const ofCheck: RemedySection | undefined = sections.get(check)
  const name: string = ofCheck !== undefined && 'sameAs' in ofCheck ? ofCheck.sameAs : check
  const section: RemedySection | undefined = sections.get(name)
  if (section === undefined || 'sameAs' in section)
    throw new PageError(`docs/rules/${id}.md: missing a remedy below "## ${name}"`)
  return section
}

/**
 * Returns the sections of the page of a rule, by the name of their check. Each begins with `## CHECK`.
 * The footer of the page and the links to the options of the checks are skipped.
 */
export function parseSections(id: string, page: string): Map<string, RemedySection> {
  const [body = ''] = page.split(/^---\n+Run the commands /m)
  const sections = new Map<string, RemedySection>()
  for (const text of body.split(/^## /m).slice(1)) {
    const [check = '', ...lines] = text
      .split('\n')
      .map(line => line.trim())
      .filter(line => line !== '' && !line.startsWith('[Options of '))
    const place: string = `docs/rules/${id}.md, below "## ${check}"`
    if (sections.has(check)) throw new PageError(`${place}: the page has this heading twice`)
    sections.set(check, parseSection(lines, place))
  }
  return sections
}

/**
 * Parses the non-empty lines of a section. They have these parts in this order: `means`, `confirm` with bullets, `fix` with
 * numbers, and optionally a bold sentence (`never`) and `limits` with bullets. Or they only have the line `sameAs`.
 * @param place begins each error message
 */
function parseSection(all: readonly string[], place: string): RemedySection {
  // The lines before the first label come from rules.ts.
  const start: number = all.findIndex(line => line.startsWith(labels.means) || line.startsWith(labels.sameAs))
  if (start < 0) throw new PageError(`${place}: missing a line that begins with "${labels.means}"`)
  const lines: string[] = all.slice(start)

  const fail = (expected: string): never => {
    const found: string = lines[0] === undefined ? 'nothing' : `"${lines[0]}"`
    throw new PageError(`${place}: expected ${expected}, but found ${found}`)
  }
  /** Removes the next line if it matches, and returns its first group. */
  const take = (pattern: string): string | undefined => {
    const [, text] = new RegExp(`^${pattern}$`).exec(lines[0] ?? '') ?? []
    if (text !== undefined) lines.shift()
    return text
  }
  const takeSteps = (label: string, bullet: string, example: string): RemedyStep[] => {
    if (take(`(${label})`) === undefined) fail(`"${label}"`)
    const steps: RemedyStep[] = []
    for (let text = take(`${bullet} (.+)`); text !== undefined; text = take(`${bullet} (.+)`))
      steps.push(parseStep(text))
    return steps.length > 0 ? steps : fail(`a step that begins with "${example}"`)
  }
  const takeRemedy = (): Remedy => {
    const means: string = take(`${labels.means} (.+)`) ?? fail(`the text in the line of "${labels.means}"`)
    const confirm: RemedyStep[] = takeSteps(labels.confirm, '-', '- ')
    const fix: RemedyStep[] = takeSteps(labels.fix, String.raw`\d+\.`, '1. ')
    const never: string | undefined = take(String.raw`\*\*(.+)\*\*`)
    const limits = lines[0] === labels.limits ? takeSteps(labels.limits, '-', '- ') : undefined
    return { means: unescapeText(means), confirm, fix, never: never && unescapeText(never), limits }
  }

  const sameAs: string | undefined = take(String.raw`${labels.sameAs} \[(\w+)\]\(#\1\)\.`)
  const section: RemedySection = sameAs === undefined ? takeRemedy() : { sameAs }
  return lines.length === 0 ? section : fail('the end of the remedy')
}

/** Parses a step without its bullet: "`COMMAND`: TEXT <!-- shared: NAME -->". The command and the name are optional. */
export function parseStep(line: string): RemedyStep {
  const [, run, text = '', shared] = /^(?:`([^`]+)`: )?(.*?) ?(?:<!-- shared: (\S+) -->)?$/.exec(line) ?? []
  return { run, text: unescapeText(text), shared }
}

/** Protects the characters that Markdown would read as HTML or as emphasis. */
export function escapeText(text: string): string {
  return text.replaceAll('<', '&lt;').replaceAll('*', '\\*')
}

function unescapeText(text: string): string {
  return text.replaceAll('&lt;', '<').replaceAll('\\*', '*')
}
