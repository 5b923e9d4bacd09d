import { spawnSync } from 'node:child_process'
import { describe, expect, test } from 'vitest'
import { renderBashCompletion } from '../../scripts/generate/completion-bash.ts'
import { checks } from '../support/contract.ts'
import { makeDirectory } from '../support/temporary.ts'
import { cases } from './completion-cases.ts'

describe('completion in bash', () => {
  // The completion does not use COMP_WORDS, because bash splits words at = and :.
  const script = `
    source "$1"; cd "$2"; shift 2
    compopt() { :; }
    for line; do
      COMP_LINE=$line COMP_POINT=\${#line}
      _lvs_checks
      printf '%s\\n' "\${COMPREPLY[@]}"; echo ==
    done
    complete -p lvs-checks check_vip_ping`
  const offered = () => {
    using folder = makeDirectory()
    folder.write('one-table', '')
    const file = folder.write('lvs-checks.bash', renderBashCompletion(checks))
    const lines = cases.map(([typed]) => typed)
    const { stdout, stderr } = spawnSync(
      'bash',
      ['--norc', '-uc', script, 'bash', file, folder.path, ...lines],
      {
        encoding: 'utf8',
      },
    )
    return { answers: stdout.split('==\n').map(text => text.split('\n').filter(each => each !== '')), stderr }
  }
  const { answers, stderr } = offered()

  test('is registered for the program and its checks, and prints nothing', () => {
    expect(answers.at(-1)).toEqual([
      'complete -F _lvs_checks lvs-checks',
      'complete -F _lvs_checks check_vip_ping',
    ])
    expect(stderr).toBe('')
  })

  test.each(cases.map(([typed, expected, only], at) => ({ typed, expected, only, at })))('%j', each => {
    const found = answers[each.at] ?? []
    if (each.only === 'only') expect(found.toSorted()).toEqual(each.expected)
    else expect(found).toEqual(expect.arrayContaining([...each.expected]))
  })

  test('every option of every check is offered', () => {
    const file = renderBashCompletion(checks)
    for (const mode of checks.flatMap(check => check.modes)) {
      for (const name of Object.keys(mode.options)) expect(file).toContain(`--${name}`)
    }
  })
})
