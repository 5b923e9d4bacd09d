import { isObject, parseJson } from '@lvs/host/data'

/**
 * Parses the body that the CheckCommand ifw-api sends, such as `{"--tcp":true,"-p":"80"}`, into the words of a command line.
 * Returns undefined if it has another form.
 */
export function parseIcingaArguments(body: string): string[] | undefined {
  const given = parseJson(body)
  if (!isObject(given)) return undefined
  const words: string[] = []
  for (const [key, values] of Object.entries(given)) {
    for (const value of [values].flat()) {
      // An option such as --ssl has two arguments: one without its value, and `--ssl=` with it.
      if (value === false || (value === true && Object.hasOwn(given, `${key}=`))) continue
      if (value === true) words.push(key)
      else if (typeof value !== 'string' && typeof value !== 'number') return undefined
      else if (key.startsWith('--')) words.push(`${key.replace(/=$/, '')}=${value}`)
      else words.push(key, String(value))
    }
  }
  return words.some(word => word.includes('\0')) ? undefined : words
}

/** Formats the response for ifw-api, so that Icinga stores the same text and performance data as from the output of a plugin. */
export function formatIcingaAnswer(command: string, exitcode: number, stdout: string): string {
  const [, text = '', perfdata, rest = ''] =
    /^([^|\n]*)(?:\| ?([^\n]*=[^\n]*))?(.*)$/s.exec(stdout.trimEnd()) ?? []
  return JSON.stringify({
    [command]: { exitcode, checkresult: text + rest, perfdata: perfdata === undefined ? [] : [perfdata] },
  })
}
