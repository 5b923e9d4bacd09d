import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'

const root = join(import.meta.dirname, '../..')

test.each([
  ['README.md', 'README.zh-CN.md'],
  ['docs/classic.md', 'docs/classic.zh-CN.md'],
  ['docs/guide.md', 'docs/guide.zh-CN.md'],
])('%s and %s have the same code blocks and commands, and each links to the other', (english, chinese) => {
  const [original, translation] = [english, chinese].map(name => readFileSync(join(root, name), 'utf8'))
  expect(codeOf(translation)).toEqual(codeOf(original))
  expect(linkOnTop(original)).toBe(chinese.split('/').at(-1))
  expect(linkOnTop(translation)).toBe(english.split('/').at(-1))
})

/** The blocks in their order, and the commands and names between them, whose order depends on the language. */
function codeOf(text = '') {
  const fence = /^```.*?^```$/gms
  return {
    blocks: text.match(fence),
    words: [...new Set(text.replace(fence, '').match(/`[^`\n]+`/g))].sort(),
  }
}

/** The address of the link above the first paragraph. */
function linkOnTop(text = ''): string | undefined {
  return /^# .+\n\n\[[^\]]+\]\(([^)]+)\)\n/.exec(text)?.[1]
}
