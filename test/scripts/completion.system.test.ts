import { spawnSync } from 'node:child_process'
import { expect, test } from 'vitest'
import { renderZshCompletion } from '../../scripts/generate/completion-zsh.ts'
import { checks } from '../support/contract.ts'
import { need } from '../support/need.ts'
import { makeDirectory } from '../support/temporary.ts'
import { cases } from './completion-cases.ts'

/**
 * Types each line into a zsh in a pseudo-terminal, and prints what zsh shows. The script waits for each prompt, because
 * the terminal would edit earlier input instead of zsh.
 */
const terminal = `
  zmodload zsh/zpty
  zpty z zsh -f -i
  zpty -w z "stty cols 200; fpath=($1 \\$fpath); autoload -Uz compinit; compinit -u -D; LISTMAX=0"
  zpty -w z "setopt noautomenu; bindkey '^I' list-choices; cd $1; PS1='REA''DY> '"
  zpty -r z shown '*READY> *'
  shift
  for line; do
    zpty -w -n z "$line"$'\\t\\C-u'
    zpty -w z "print DONE\\$((1))"
    zpty -r z shown '*DONE1*READY> *'
    print -r -- "==ASKED==$shown"
  done
  zpty -d z`

need('zsh')('completion in zsh', () => {
  test('has no syntax errors', () => {
    using folder = makeDirectory()
    const file = folder.write('_lvs-checks', renderZshCompletion(checks, 'Made by a test.'))
    const { status, stderr } = spawnSync('zsh', ['-n', file], { encoding: 'utf8' })
    expect({ status, stderr }).toEqual({ status: 0, stderr: '' })
  })

  test('offers the same words in a terminal', () => {
    using folder = makeDirectory()
    folder.write('one-table', '')
    folder.write('_lvs-checks', renderZshCompletion(checks, 'Made by a test.'))
    const lines = cases.filter(([, expected]) => expected.length > 0).map(([typed]) => typed)
    const words = ['-f', '-c', terminal, 'zsh', folder.path, ...lines]
    const { stdout } = spawnSync('zsh', words, {
      encoding: 'utf8',
      timeout: 30_000,
      env: { PATH: process.env.PATH, LC_ALL: 'C.UTF-8', TERM: 'vt100' },
    })
    const answers = stdout.split('==ASKED==')
    for (const [at, line] of lines.entries()) {
      const expected = cases.find(([typed]) => typed === line)?.[1] ?? []
      // In a list, zsh omits the = between rule and state.
      for (const word of expected) expect(answers[at + 1], line).toContain(word.replace(/=$/, ''))
    }
  }, 40_000)
})
