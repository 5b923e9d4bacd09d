import { readFileSync } from 'node:fs'
import { describe, expect, test } from 'vitest'
import type { Check } from '../../lib/checks/runtime/check.ts'
import { type Pages, readPages } from '../../lib/cluster/commands/explain/pages.ts'
import { parseRemedy } from '../../lib/cluster/commands/explain/remedy.ts'
import { guideNames } from '../../lib/cluster/commands/explain/troubleshooting-guides.ts'
import { listRuleIds, renderRuleIndex, updateRulePage } from '../../scripts/generate/rule-pages.ts'
import { checks } from '../support/contract.ts'
import { anchorsOf, relativeLinksOf } from '../support/markdown.ts'

const pages: Pages = readPages()
const index: string = renderRuleIndex(checks)
const anchors: string[] = anchorsOf(index)

/** The anchors of docs/rules.md in the versions 0.1.0, 0.2.0 and 0.10.0. */
const released: string[] = readFileSync(
  new URL('../fixtures/docs/released-anchors-of-rules.txt', import.meta.url),
  'utf8',
)
  .trimEnd()
  .split('\n')

/** The link in the line of the index that has this anchor. */
function follow(anchor: string): string | undefined {
  return relativeLinksOf(index.split('\n').find(line => line.includes(`<a id="${anchor}">`)) ?? '')[0]
}

test('the index has every released anchor, and none twice', () => {
  expect(released.filter(anchor => !anchors.includes(anchor))).toEqual([])
  expect(anchors.filter((anchor, at) => anchors.indexOf(anchor) !== at)).toEqual([])
})

test('each released anchor of a rule or a troubleshooting guide leads on to its page', () => {
  for (const anchor of released.filter(each => !/^(?:check_\w+|from-alarm-to-remedy)$/.test(each))) {
    const [, check, id] = /^(check_\w+)-(.+)$/.exec(anchor) ?? []
    const [path, section] = check === undefined ? [`rules/${anchor}.md`, ''] : [`rules/${id}.md`, `#${check}`]
    expect(follow(anchor), anchor).toBe(path + section)
    expect(pages.has(id ?? anchor), path).toBe(true)
  }
})

test.each(checks)(
  '$name has the anchor of its notes_url, and each rule a link to its section',
  ({ name, rules }) => {
    expect(anchors).toContain(name)
    for (const id of Object.keys(rules)) expect(follow(`${name}-${id}`)).toBe(`rules/${id}.md#${name}`)
  },
)

test.each(listRuleIds(checks))('the rule %s has a well-formed page', id => {
  const page: string = pages.get(id) ?? ''
  expect(page, `docs/rules/${id}.md is out of date, run: npm run generate`).toBe(
    updateRulePage(id, page, checks),
  )
  for (const { name, rules } of checks) if (Object.hasOwn(rules, id)) parseRemedy(id, page, name)
})

test('each page belongs to a rule or to an order of work', () => {
  const known: string[] = [...listRuleIds(checks), ...guideNames]
  const stray: string[] = [...pages.keys()].filter(name => !known.includes(name))
  expect(stray, 'these pages in docs/rules/ have no rule: correct their names, or remove them').toEqual([])
})

describe('a page that a person writes', () => {
  const having: Check[] = checks.slice(0, 2).map((check, at) => ({
    ...check,
    name: at === 0 ? 'check_one' : 'check_two',
    rules: { lost: { state: 'WARNING', basis: 'risk', when: 'a packet is lost' } },
  }))
  const written: string = `## check_one
CRITICAL: an outdated text.
What it means: Clients wait for \\* and &lt;1 s.
To confirm it:
- \`ping -c 3 VIP\`: It shows the loss.
- <!-- shared: show-line -->
To fix it:
1. Replace the cable.
1. \`true\`: An outdated step. <!-- shared: reload -->
**Do not wait.**
Limits:
- It sends five packets.
## check_two
The remedy is the same as for [check_one](#check_one).
`

  test('gets the state of its rule and the shared steps, and keeps its remedy', () => {
    const page: string = updateRulePage('lost', written, having)
    expect(page).toContain('\nWARNING: a packet is lost.\n')
    expect(page).not.toContain('outdated')
    expect(updateRulePage('lost', page, having)).toBe(page)
    expect(parseRemedy('lost', page, 'check_two')).toMatchObject({
      means: 'Clients wait for * and <1 s.',
      confirm: [{ run: 'ping -c 3 VIP', text: 'It shows the loss.' }, { run: 'check_keepalived_config -v' }],
      fix: [{ text: 'Replace the cable.' }, { run: 'systemctl reload keepalived' }],
      never: 'Do not wait.',
      limits: [{ text: 'It sends five packets.' }],
    })
  })

  test('begins with the example in the message about a missing page', () => {
    const update = (page: string): string => updateRulePage('lost', page, having.slice(0, 1))
    expect(() => update('')).toThrow(
      expect.toSatisfy(
        ({ message }: Error) =>
          message.includes('Write this into docs/rules/lost.md') && update(message).includes('To fix it:'),
      ),
    )
  })

  test.each([
    ['What it means: ', '', 'missing a line that begins with "What it means:"'],
    [
      'To confirm it:',
      'A second line.\nTo confirm it:',
      'expected "To confirm it:", but found "A second line."',
    ],
    ['1. Replace', '- Replace', 'expected a step that begins with "1. ", but found "- Replace the cable."'],
    ['**Do not wait.**', 'Do not wait.', 'expected the end of the remedy, but found "Do not wait."'],
    ['shared: reload', 'shared: relod', 'unknown shared step "relod"'],
    ['## check_two', '## check_one', 'the page has this heading twice'],
    ['## check_two', '## check_tow', 'The rule lost of check_two has no remedy'],
    [
      /$/,
      '## check_three\nThe remedy is the same as for [check_one](#check_one).',
      'remove "## check_three"',
    ],
    ['[check_one](#check_one)', '[check_two](#check_two)', 'missing a remedy below "## check_two"'],
  ])('is refused if %s becomes %j', (right, wrong, message) => {
    const read = () =>
      parseRemedy('lost', updateRulePage('lost', written.replace(right, wrong), having), 'check_two')
    expect(read).toThrow(message)
    expect(read).toThrow('docs/rules/lost.md')
  })
})
