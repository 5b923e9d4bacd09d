import { readFileSync } from 'node:fs'
import { basename, join } from 'node:path'
import { describe, expect, test } from 'vitest'

const root: string = join(import.meta.dirname, '../..')
const read = (path: string): string => readFileSync(join(root, path), 'utf8')

const fence = /^```.*?^```$/gms
const comment = /(?<=\s)# .*/g
/** The words at the start of a line of a diagram, with the spaces that align them. */
const label = /^ *(?:[a-z]+(?: [a-z]+)*|\p{Script=Han}+)(?: {2,}|$)/gmu

/** Matches the text to translate in a block. Real output has none. */
function translatableIn(block: string): RegExp | undefined {
  if (block.startsWith('```sh\n')) return comment
  return /^```text\n(?!\$ )/.test(block) ? label : undefined
}

/** Replaces each comment and each label in the blocks of a page. */
function blocksOf(page: string, replace: (text: string) => string): string[] {
  return (page.match(fence) ?? []).map(block => {
    const pattern = translatableIn(block)
    return pattern === undefined ? block : block.replace(pattern, replace)
  })
}

/** What a page shares with its translation. The order of the inline code depends on the language. */
function outlineOf(page: string, replace: (text: string) => string): Record<string, unknown> {
  const prose: string = page.replace(fence, '')
  return {
    blocks: blocksOf(page, replace),
    inlineCode: [...new Set(prose.match(/`[^`\n]+`/g))].sort(),
    headingLevels: prose.match(/^#+(?= )/gm),
    tableRows: prose.match(/^\|/gm)?.length,
  }
}

function expectInStep(english: string, chinese: string): void {
  const mark = '<translated>'
  expect(outlineOf(chinese, text => (/\p{Script=Han}/u.test(text) ? mark : text))).toEqual(
    outlineOf(english, () => mark),
  )
}

/** The address of the link above the first paragraph. */
function linkOnTop(page: string): string | undefined {
  return /^# .+\n\n\[[^\]]+\]\(([^)]+)\)\n/.exec(page)?.[1]
}

describe.each(['README', 'docs/classic', 'docs/guide', 'docs/install'])('%s in both languages', name => {
  const english: string = read(`${name}.md`)
  const chinese: string = read(`${name}.zh-CN.md`)

  test('has the same code, headings and table rows, with translated comments', () => {
    expectInStep(english, chinese)
  })

  test('links to its twin on top', () => {
    expect(linkOnTop(english)).toBe(`${basename(name)}.zh-CN.md`)
    expect(linkOnTop(chinese)).toBe(`${basename(name)}.md`)
  })
})

describe('the comparison', () => {
  const block = (language: string, text: string): string => `\`\`\`${language}\n${text}\n\`\`\`\n`
  const output: string = block('text', '$ status\nclients')
  const english: string = [
    '## Run `ls`\n| host |\n',
    block('sh', '# On lvs1\nls -l  # lists'),
    block('text', 'directors   lvs1'),
    output,
  ].join('')
  const chinese: string = [
    '## 运行 `ls`\n| 主机 |\n',
    block('sh', '# 在 lvs1 上\nls -l  # 列出'),
    block('text', '调度器      lvs1'),
    output,
  ].join('')

  test('accepts a translation', () => {
    expectInStep(english, chinese)
  })

  test.each([
    ['another command', 'ls -l', 'ls -a'],
    ['other inline code', '`ls`', '`ll`'],
    ['an English comment', '列出', 'lists'],
    ['a missing comment', '# 在 lvs1 上\n', ''],
    ['an English label', '调度器', 'directors'],
    ['another host in a diagram', '  lvs1', '  lvs2'],
    ['translated output', 'clients', '客户端'],
    ['a missing block', output, ''],
    ['a missing heading', '## ', ''],
    ['a missing table row', '| 主机 |\n', ''],
  ])('rejects %s', (_, right, wrong) => {
    expect(() => expectInStep(english, chinese.replace(right, wrong))).toThrow()
  })
})
