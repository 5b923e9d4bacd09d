/** Finds the month for a name in another language than English, as `date +%b` or journalctl prints it. */

import { months } from '#core/days.ts'

type MonthName = readonly [name: string, month: number]

/** The months of each name and abbreviation. Loading the languages is slow, so only a log that needs them pays for it. */
let monthsByName: ReadonlyMap<string, ReadonlySet<number>> | undefined

/** Returns the months, 1 to 12, that a name means in any language of Intl. */
export function findMonths(word: string): number[] {
  monthsByName ??= indexNames()
  return [...(monthsByName.get(normalize(word)) ?? [])]
}

/** glibc often abbreviates a name differently than Intl, so each beginning of at least three letters counts. */
function indexNames(): Map<string, Set<number>> {
  const index = new Map<string, Set<number>>()
  for (const [name, month] of listLanguages().flatMap(listNames))
    for (let length = Math.min(3, name.length); length <= name.length; length++)
      index.getOrInsert(name.slice(0, length), new Set()).add(month)
  return index
}

function listLanguages(): string[] {
  const letters: string[] = [...'abcdefghijklmnopqrstuvwxyz']
  const codes: string[] = letters.flatMap(first => letters.map(second => first + second))
  // Austria has its own name for January.
  return Intl.DateTimeFormat.supportedLocalesOf([...codes, 'de-AT'])
}

/** Some languages have another form of a month beside a day. */
const forms: readonly Intl.DateTimeFormatOptions[] = [{ month: 'long' }, { month: 'short', day: 'numeric' }]

function listNames(language: string): MonthName[] {
  return forms.flatMap(form => {
    const format = new Intl.DateTimeFormat(language, { ...form, calendar: 'gregory', timeZone: 'UTC' })
    return months.map((_, at): MonthName => {
      const part = format.formatToParts(Date.UTC(2020, at)).find(({ type }) => type === 'month')
      return [normalize(part?.value ?? ''), at + 1]
    })
  })
}

function normalize(word: string): string {
  return word.trim().toLowerCase().replaceAll('.', '')
}
