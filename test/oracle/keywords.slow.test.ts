import { afterAll, beforeAll, expect, test } from 'vitest'
import type { Keyword, Keywords } from '../../lib/host/keepalived-conf/keyword.ts'
import { rootKeywords } from '../../lib/host/keepalived-conf/keywords/root.ts'
import { isNewer } from '../../lib/host/keepalived-conf/version.ts'
import { need } from '../support/need.ts'
import { type Judgement, type Oracle, startOracle } from './keepalived.ts'
import { headers } from './values.ts'

/** A keyword and the blocks that enclose it. */
interface Entry {
  readonly path: readonly string[]
  readonly name: string
  readonly keyword: Keyword
}

const entries = collect(rootKeywords, [])

function isLater(keyword: Keyword | undefined): boolean {
  return isNewer(keyword?.since, '2.2.7')
}

function collect(keywords: Keywords, path: readonly string[]): Entry[] {
  return Object.entries(keywords).flatMap(([name, keyword]) => [
    { path, name, keyword },
    ...collect(keyword.children ?? {}, [...path, name]),
  ])
}

/** Lines that a block needs. Without a url, keepalived crashes at the end of the block. */
const contents: Readonly<Record<string, string>> = {
  HTTP_GET: 'url {\npath /\n}',
  SSL_GET: 'url {\npath /\n}',
  url: 'path /',
  vrrp_instance: 'interface eth0\nvirtual_router_id 51',
  bfd_instance: 'neighbor_ip 192.0.2.2',
}

function put(path: readonly string[], text: string): string {
  return path.reduceRight(
    (inner, block) => `${block} ${headers[block] ?? ''} {\n${contents[block] ?? ''}\n${inner}\n}`,
    text,
  )
}

need('netns', 'keepalived')('the keyword tables and keepalived 2.2.7', () => {
  const bare = new Map<Entry, Judgement>()
  const withBlock = new Map<Entry, Judgement>()
  let oracle: Oracle | undefined

  beforeAll(async () => {
    oracle = await startOracle()
    const judge = async (text: string): Promise<Judgement> => {
      const files = new Map([['keepalived.conf', { text }]])
      const judged = await oracle?.judge({ name: text, files, main: 'keepalived.conf' })
      if (judged === undefined) throw new Error('the oracle was not started')
      return judged.judgement
    }
    const left = [...entries]
    const work = async () => {
      for (let each = left.pop(); each !== undefined; each = left.pop()) {
        const { path, name, keyword } = each
        bare.set(each, await judge(`${put(path, name)}\n`))
        if (keyword.shape === undefined) continue
        const block = `${name} ${headers[name] ?? ''} {\nno_keyword\n}`
        withBlock.set(each, await judge(`${put(path, block)}\n`))
      }
    }
    await Promise.all([work(), work(), work()])
  }, 240_000)
  afterAll(() => oracle?.[Symbol.asyncDispose]())

  const reports = (judgement: Judgement | undefined, text: string) =>
    judgement?.messages.some(message => message.text.includes(text)) === true
  const show = (found: readonly Entry[]) => found.map(({ path, name }) => [...path, name].join('/'))

  test('keepalived knows every keyword except those of later versions', () => {
    const wrong = entries.filter(({ name, keyword, path }) => {
      const entry = entries.find(each => each.name === name && each.path === path)
      const later = isLater(keyword) || laterBlock(path)
      return entry !== undefined && reports(bare.get(entry), `Unknown keyword '${name}'`) !== later
    })
    expect(show(wrong)).toEqual([])
  })

  test('a missing parameter ends keepalived only for keywords marked with it', () => {
    const wrong = entries.filter(entry => {
      if (isLater(entry.keyword) || laterBlock(entry.path)) return false
      const judgement = bare.get(entry)
      // A BFD session without name or neighbour crashes keepalived.
      const ends = judgement?.exitCode === 2 || (entry.path[0] ?? entry.name) === 'bfd_instance'
      const needs = entry.keyword.missing === 'exits'
      return needs ? !ends : judgement?.exitCode === 2
    })
    expect(show(wrong)).toEqual([])
  })

  test('blocks contain keywords', () => {
    const wrong = entries.filter(
      entry => isOf(entry, 'block') && !reports(withBlock.get(entry), "Unknown keyword 'no_keyword'"),
    )
    expect(show(wrong)).toEqual([])
  })

  test('lists of values do not contain keywords', () => {
    const wrong = entries.filter(
      entry =>
        isOf(entry, 'values') &&
        (reports(withBlock.get(entry), "Unknown keyword 'no_keyword'") ||
          reports(withBlock.get(entry), 'Unexpected')),
    )
    expect(show(wrong)).toEqual([])
  })

  test('a keyword without a shape does not need a block', () => {
    const wrong = entries.filter(entry => isOf(entry, undefined) && reports(bare.get(entry), "Missing '{'"))
    expect(show(wrong)).toEqual([])
  })

  function isOf({ keyword, path }: Entry, shape: Keyword['shape']): boolean {
    return keyword.shape === shape && !isLater(keyword) && !laterBlock(path)
  }

  /** True if keepalived 2.2.7 does not know one of these blocks. */
  function laterBlock(path: readonly string[]): boolean {
    let keywords: Keywords = rootKeywords
    return path.some(name => {
      const keyword = keywords[name]
      keywords = keyword?.children ?? {}
      return isLater(keyword)
    })
  }
})
