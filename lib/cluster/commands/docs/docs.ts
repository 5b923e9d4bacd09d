import { existsSync, readdirSync, readFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import type { Result } from '@lvs/plugin/runner'
import { quote } from '@lvs/plugin/text'
import { makeResult, reportUnknown } from '#core/command.ts'

/**
 * Returns the directories that may contain the manual, one for each way of installing.
 * The nearest one belongs to this version of the program.
 */
function listManualDirectories(program: string): string[] {
  return [
    // The unpacked archive.
    join(dirname(program), 'docs'),
    // npm, and a checkout.
    join(dirname(program), '../docs'),
    // The .deb and the .rpm.
    '/usr/share/doc/nagios-plugins-lvs/docs',
  ]
}

/** Names that earlier versions and our hints use, and the page or the section that answers them. */
const topics: ReadonlyMap<string, string> = new Map([
  ['setup.zh-CN', 'guide.zh-CN'],
  ['init', 'site-file#How init writes it'],
  ['ssh', 'setup#ssh'],
  ['descriptions', 'security#What a director reports'],
  ['back-ends', 'pairs#Backends'],
  ['firewalls', 'ipvs#Firewalls'],
  ['log', 'directors#The log'],
  ['containers', 'directors#Containers'],
  ['udp', 'services#DNS and UDP'],
  ['extra-opts', 'services#Options in a file'],
  ['door', 'security#The privileged helper'],
  ['agents', 'setup'],
  ['changes', 'status#Changes'],
  ['websites', 'pairs#Websites'],
  ['access', 'security'],
  ['cases', 'rules'],
  ['formats', 'site-file'],
  ['logs', 'directors#The log'],
  ['sources', 'permissions'],
  ['tested', 'supported'],
  ['old-releases', 'upgrade'],
  ['keepalived-values', 'keepalived'],
  ['bench', 'figures#Results'],
  ['faults', 'figures#Results'],
  ['unlisted', 'figures#Results'],
])

/** `lvs-checks docs [PAGE]`: prints a page of the installed manual, or lists the pages. */
export function showDocs(
  words: readonly string[],
  directories = listManualDirectories(process.execPath),
): Result {
  const [word, ...rest] = words
  if (rest.length > 0) return reportUnknown('docs accepts one page: lvs-checks docs PAGE')
  const directory = directories.find(directory => existsSync(join(directory, 'site.schema.json')))
  if (directory === undefined)
    return reportUnknown(`the manual is not installed, expected in ${directories.join(' or ')}`)
  const files = readdirSync(directory, { recursive: true, encoding: 'utf8' })
    .filter(file => /\.(?:md|json|txt)$/.test(file))
    .sort()
  if (word === undefined) return makeResult('OK', renderList(directory, files))
  if (word === '--help' || word === '-h') return makeResult('UNKNOWN', renderList(directory, files))
  // A link in a page works too: `site-file.md#red-hat`.
  const name: string = nameOf(word.replace(/#.*/, '').replace(/^docs\//, ''))
  const [page, title] = (topics.get(name) ?? name).split('#')
  const file = files.find(file => nameOf(file) === page)
  if (file === undefined)
    return reportUnknown(`unknown page ${quote(word)}, list the pages with: lvs-checks docs`)
  const text: string = readFileSync(join(directory, file), 'utf8')
  const section = text.split(/^(?=## )/m).find(part => part.startsWith(`## ${title}\n`))
  return makeResult('OK', section ?? text)
}

function renderList(directory: string, files: readonly string[]): string {
  const pages: string[] = files
    .filter(file => /^(?!architecture)(?:reference\/)?[^/]+\.md$/.test(file))
    .map(file => {
      const [, title] = /^# (.*)/m.exec(readFileSync(join(directory, file), 'utf8')) ?? []
      return `  ${nameOf(file).padEnd(19)}${title}\n`
    })
  return `The manual is in ${directory}. To print a page: lvs-checks docs PAGE\nBegin with: lvs-checks docs README\n\n${pages.join('')}`
}

function nameOf(file: string): string {
  return file.replace(/^(?:reference|dev)\/|\.(?:md|json|txt)$/g, '')
}
