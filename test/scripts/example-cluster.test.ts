import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { runObjects } from '../../lib/cluster/commands/objects/objects.ts'
import { runCheck } from '../../lib/cluster/registry.ts'
import { realProbes } from '../../lib/host/probes/real-probes.ts'
import { checks } from '../support/contract.ts'
import { makeDirectory } from '../support/temporary.ts'
import { files } from './example-files.ts'

const root: string = join(import.meta.dirname, '../..')
const read = (path: string): string => readFileSync(join(root, path), 'utf8')
const generated = (path: string): string =>
  files.get(`nagios-cfg/${path}`) ?? expect.fail(`${path} is missing`)
const objects = { nagios: 'example/nagios/lvs-shop.cfg', icinga2: 'example/icinga2/lvs-shop.conf' }

test.each(Object.entries({ ...objects, nrpe: 'example/nrpe/lvs1.cfg' }))(
  'lvs-checks objects %s prints the file of the example',
  async (format, path) => {
    using folder = makeDirectory()
    const copy = `{ name: $1, config: ${root}/test/scenarios/shapes/dr-handbook/$1.conf,`
    const site = folder.write(
      'shop.yaml',
      read('nagios-cfg/example/shop.yaml').replace(/\{ name: (lvs\d),/g, copy),
    )
    const program = { checks, runCheck, probes: realProbes, colour: false }
    const { stdout } = await runObjects(
      [format, '--site', site, '--offline'],
      new AbortController().signal,
      program,
    )
    const withoutHeader: string = generated(path).split('\n').slice(2).join('\n')
    // The example has no copies to skip.
    const text: string = stdout.replace(/ --skip-copy \S+|^ +vars\.\w+_skip_copy = .*\n/gm, '')
    expect(text.replaceAll(folder.path, '/etc/lvs-checks')).toContain(withoutHeader)
  },
)

test.each(Object.values(objects))('%s has the services that the README lists for the six checks', path => {
  const rows = [...read('nagios-cfg/README.md').matchAll(/^\| (check_\w+) \| .* \| `(.*)` \|/gm)]
  expect(rows).toHaveLength(6)
  for (const [, check = '', service = ''] of rows)
    expect(generated(path)).toMatch(
      new RegExp(`(?:service_description +|Service ")${RegExp.escape(service)}["\\n][^}]*\\b${check}\\b`),
    )
})

test('the directories that users include define no host and no service', () => {
  const included = [...files].filter(([path]) => /^nagios-cfg\/(?:nagios|icinga2|nrpe)\//.test(path))
  expect(included).toHaveLength(4)
  for (const [, text] of included)
    expect(text).not.toMatch(/^(?:define (?!command)|(?:object|apply) (?!CheckCommand)|allowed_hosts)/m)
})

test.each([
  ['nagios/commands.cfg', /((?:#.*\n)*)define command/g],
  ['icinga2/lvs-commands.conf', /((?:\/\/.*\n)*)object CheckCommand/g],
  ['nrpe/lvs.cfg', /((?:#.*\n)*)^command\[/gm],
])('each command in %s has a comment of its own', (path, linesBefore) => {
  const comments: string[] = [...generated(path).matchAll(linesBefore)].map(([, lines = '']) => lines)
  expect(comments.length).toBeGreaterThan(8)
  for (const comment of comments) expect(comment).toMatch(/^(?:#|\/\/) \w/)
  expect(comments).toEqual([...new Set(comments)])
})
