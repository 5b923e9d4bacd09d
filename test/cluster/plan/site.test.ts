import { describe, expect, test } from 'vitest'
import { readSite } from '../../../lib/cluster/load/file/read-site.ts'
import { emptySite } from '../../../lib/objects/site/site.ts'

const read = (yaml: string) => readSite(yaml, 'site.yaml')

describe('a site file', () => {
  test.each(['', '# only a comment\n', '{}\n', '---\n'])('%j has all the default values', yaml => {
    expect(read(yaml)).toEqual(emptySite)
  })
  test('can be JSON', () => {
    expect(read('{"cluster": "shop"}').cluster).toBe('shop')
  })
  test.each([
    ['clutser: shop\n', /^site\.yaml:1:\d+: .*clutser/],
    ['directors:\n  - confg: x\n', /^site\.yaml:2:\d+: .*directors\[0\]\.confg/],
    ['cluster: a shop\n', /^site\.yaml:1:10: cluster: /],
    ['nrpe:\n  port: 70000\n', /^site\.yaml:2:9: nrpe\.port: /],
    [
      'services:\n  192.0.2.10:80: {check: ftp}\n',
      /^site\.yaml:2:26: services\.192\.0\.2\.10:80\.check: .*http/,
    ],
    ['a: [\n', /^site\.yaml:\d+:\d+: .*YAML/],
    ['cluster: a\ncluster: b\n', /^site\.yaml:2:1: .*YAML/],
    ['- 1\n', /^site\.yaml:1:1: /],
    ['check: {interval: 0}\n', /check\.interval: /],
  ])('%j is refused, with the place of the mistake', (yaml, problem) => {
    expect(() => read(yaml)).toThrow(problem)
  })
  test('cannot expand to gigabytes with YAML aliases', () => {
    const lines = ['a: &a [x,x,x,x,x,x,x,x,x]']
    for (let at = 1; at < 9; at++) {
      const [here, before] = [String.fromCharCode(97 + at), String.fromCharCode(96 + at)]
      lines.push(`${here}: &${here} [${Array(9).fill(`*${before}`).join(',')}]`)
    }
    expect(() => read(lines.join('\n'))).toThrow(/^site\.yaml:1:1: .*alias/i)
  })
})
