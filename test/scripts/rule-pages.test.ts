import { readFileSync } from 'node:fs'
import { expect, test } from 'vitest'
import { renderRulePages } from '../../scripts/generate/rule-pages.ts'
import { checks } from '../support/contract.ts'
import { anchorsOf, relativeLinksOf } from '../support/markdown.ts'

const pages: Map<string, string> = await renderRulePages(checks)
const index: string = pages.get('rules.md') ?? ''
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

test('each released anchor of a rule or an order of work leads on to its page', () => {
  const renamed: Record<string, string> = {
    'check_keepalived_config-instance-fault': 'check_keepalived_config-ipvlan-without-source',
    'check_vip_conflict-interface-down': 'check_vip_conflict-no-link-to-vip',
  }
  for (const anchor of released.filter(each => !/^(?:check_\w+|from-alarm-to-remedy)$/.test(each))) {
    const [, check, id] = /^(check_\w+)-(.+)$/.exec(renamed[anchor] ?? anchor) ?? []
    const [path, section] = check === undefined ? [`rules/${anchor}.md`, ''] : [`rules/${id}.md`, `#${check}`]
    expect(follow(anchor), anchor).toBe(path + section)
    expect(pages.has(path), path).toBe(true)
  }
})

test.each(checks)(
  '$name has the anchor of its notes_url, and each rule a section with its remedy',
  ({ name, rules }) => {
    expect(anchors).toContain(name)
    for (const id of Object.keys(rules)) {
      const section = pages
        .get(`rules/${id}.md`)
        ?.split('\n## ')
        .find(each => each.startsWith(`${name}\n`))
      expect(section, id).toContain('To fix it:')
      expect(follow(`${name}-${id}`)).toBe(`rules/${id}.md#${name}`)
    }
  },
)
