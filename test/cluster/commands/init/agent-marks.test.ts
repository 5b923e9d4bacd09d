import { expect, test } from 'vitest'
import { removeAgentMarks, renderSite } from '../../../../lib/cluster/commands/init/render.ts'
import { readSite } from '../../../../lib/cluster/load/file/read-site.ts'

const render = (unreachable: string[], withoutAgent: string[]): string =>
  renderSite({
    settings: {},
    directors: [{ name: 'lvs1' }],
    vips: [],
    realServers: [],
    unreachable,
    withoutAgent,
    services: [{ key: '192.0.2.10:80', value: { check: 'http' } }],
    unusedPools: { certain: [], doubtful: [], idleServices: [] },
    isCut: false,
  })
const listUnasked = (text: string) => readSite(text, 'shop.yaml')['unreachable-hosts']

test('a real server is asked as soon as it has its agent', () => {
  const text: string = render(['private'], ['web1', 'web10'])
  expect(listUnasked(text)).toEqual(['private', 'web1', 'web10'])
  expect(listUnasked(removeAgentMarks(text, ['web1', 'private']))).toEqual(['private', 'web10'])
})

test('the list ends with its last entry', () => {
  expect(removeAgentMarks(render([], ['web1', 'web2']))).toBe(render([], []))
})

test('an entry stays if the user has removed its comment', () => {
  const text: string = render([], ['web1']).replace(/ # no agent.*/, '')
  expect(listUnasked(removeAgentMarks(text))).toEqual(['web1'])
})
