import type { Result } from '@lvs/plugin/runner'
import { quote } from '@lvs/plugin/text'
import { makeResult, reportUnknown } from '#load/options/command.ts'
import { type Manual, readManual } from './manual.ts'

/** Short names for single sections, which our hints use. Each value is `PAGE#HEADING`. */
const topics: ReadonlyMap<string, string> = new Map([
  ['init', 'site-file#How init writes it'],
  ['back-ends', 'pairs#Backends'],
  ['firewalls', 'ipvs#Firewalls'],
  ['door', 'security#The privileged helper'],
  ['changes', 'status#Changes'],
])

/** `lvs-checks docs [PAGE]`: prints a page of the manual, or lists the pages. */
export function showDocs(words: readonly string[], manual: Manual = readManual()): Result {
  const [word, ...rest] = words
  if (rest.length > 0) return reportUnknown('docs accepts one page: lvs-checks docs PAGE')
  if (word === undefined) return makeResult('OK', renderList(manual))
  if (word === '--help' || word === '-h') return makeResult('UNKNOWN', renderList(manual))
  // A link in a page works too: `site-file.md#red-hat`.
  const name: string = nameOf(word.replace(/#.*/, '').replace(/^docs\//, ''))
  const [page, title] = (topics.get(name) ?? name).split('#')
  const [, text] = [...manual].find(([path]) => nameOf(path) === page) ?? []
  if (text === undefined)
    return reportUnknown(`unknown page ${quote(word)}, list the pages with: lvs-checks docs`)
  const section = text.split(/^(?=## )/m).find(part => part.startsWith(`## ${title}\n`))
  return makeResult('OK', section ?? text)
}

function renderList(manual: Manual): string {
  const pages: string[] = [...manual]
    .filter(([path]) => /^(?!architecture)(?:reference\/)?[^/]+\.md$/.test(path))
    .map(([path, text]) => `  ${nameOf(path).padEnd(19)}${/^# (.*)/m.exec(text)?.[1]}\n`)
  return `To print a page: lvs-checks docs PAGE\nBegin with: lvs-checks docs classic\n\n${pages.join('')}`
}

function nameOf(file: string): string {
  return file.replace(/^(?:reference|dev)\/|\.(?:md|json|txt)$/g, '')
}
