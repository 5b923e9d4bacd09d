/** Finds the month for a name in another language than English, as `date +%b` or journalctl prints it. */

/** For each month from January on: the names of glibc that Intl takes for another month, or lacks in a widespread language. */
const exceptions: readonly string[] = [
  'chi jen pha phe san stu sun yan çil',
  'chk hla lut tlh yan փտր',
  'kwi maj mas maw mie msi sad tlh',
  'kwi tsh အေ',
  'maj mud şu',
  'iýn i̇yn jen kor nhl sun čen čer',
  'iýl i̇yl jui kor lui maw nya čec',
  'gsh here kan kol ngu out pha sie',
  'chi ful her msi ruj sie',
  'dit her kas nhl out phe ruj tet tsh اكتبر अक्तू॰',
  'kas sad stu նմբ',
  'kan mud nye tet tsh',
]

type MonthIndex = Map<string, Set<number>>

/** The months by their exceptions, their names, and the beginnings of their names. Only a log that needs them loads the languages. */
let indexes: readonly MonthIndex[] | undefined

/** Returns the months, 1 to 12, that a name means in any language. */
export function findMonths(word: string): number[] {
  const name: string = normalize(word)
  indexes ??= indexNames()
  return [...(indexes.find(index => index.has(name))?.get(name) ?? [])]
}

function indexNames(): MonthIndex[] {
  const [listed, whole, beginnings]: [MonthIndex, MonthIndex, MonthIndex] = [new Map(), new Map(), new Map()]
  const formats: Intl.DateTimeFormat[] = listFormats()
  for (const [at, names] of exceptions.entries()) {
    const add = (index: MonthIndex, name: string) => index.getOrInsert(name, new Set()).add(at + 1)
    for (const name of names.split(' ')) add(listed, name)
    for (const format of formats) {
      const month = format.formatToParts(Date.UTC(2020, at)).find(({ type }) => type === 'month')
      const name: string = normalize(month?.value ?? '')
      add(whole, name)
      // glibc often abbreviates a name in another way than Intl.
      for (let length = 2; length <= name.length; length++) add(beginnings, name.slice(0, length))
    }
  }
  return [listed, whole, beginnings]
}

/** Some languages have another form of a month beside a day. */
const forms: readonly Intl.DateTimeFormatOptions[] = [
  { month: 'long' },
  { month: 'short' },
  { month: 'short', day: 'numeric' },
]

function listFormats(): Intl.DateTimeFormat[] {
  const letters: string[] = [...'abcdefghijklmnopqrstuvwxyz']
  const languages: string[] = letters.flatMap(first => letters.map(second => first + second))
  return Intl.DateTimeFormat.supportedLocalesOf([...languages, 'de-AT', 'ar-DZ', 'ar-MA', 'ar-SY']).flatMap(
    locale =>
      forms.map(form => new Intl.DateTimeFormat(locale, { ...form, calendar: 'gregory', timeZone: 'UTC' })),
  )
}

function normalize(word: string): string {
  return word.trim().toLowerCase().replaceAll('.', '')
}
