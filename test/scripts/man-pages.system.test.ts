import { spawnSync } from 'node:child_process'
import { describe, expect, test } from 'vitest'
import { quoteWord } from '../../lib/plugin/text/shell-word.ts'
import { renderManPages } from '../../scripts/generate/man-page.ts'
import { checks } from '../support/contract.ts'
import { need } from '../support/need.ts'
import { makeDirectory } from '../support/temporary.ts'

const pages = renderManPages(checks)

need('mandoc')('mandoc', () => {
  const show = (name: string, ...words: string[]) => {
    using folder = makeDirectory()
    const path = folder.write(`${name}.1`, pages.get(name) ?? '')
    const { stdout, stderr } = spawnSync('mandoc', [...words, path], { encoding: 'utf8' })
    return stdout + stderr
  }

  test.each([...pages.keys()])('reports no mistakes in %s', name => {
    // For whatis(1), the line below NAME must not be broken.
    const messages = show(name, '-T', 'lint', '-W', 'style').split('\n')
    expect(messages.filter(line => line !== '' && !/:\d+: STYLE: input text line longer/.test(line))).toEqual(
      [],
    )
  })

  describe.each(checks)('the page of $name', check => {
    // mandoc overstrikes bold and underlined text.
    const shown = () => show(check.name, '-T', 'ascii').replace(/.\x08/g, '')

    test('shows every option, rule and example', () => {
      const text = shown()
      for (const mode of check.modes) {
        for (const name of Object.keys(mode.options)) expect(text).toContain(`--${name}`)
        for (const { argv } of mode.examples)
          expect(text).toContain([check.name, ...argv.map(quoteWord)].join(' '))
      }
      for (const id of Object.keys(check.rules)) expect(text).toContain(`${id} (`)
    })
  })
})
