import { describe, expect, test } from 'vitest'
import { runStages } from '../../scripts/gate/run.ts'
import { chooseStages, stages } from '../../scripts/gate/steps.ts'

const namesFor = (...words: string[]) => chooseStages(words).map(stage => stage.map(({ name }) => name))

describe('the choice of steps', () => {
  test('a named step runs with the steps that it needs', () => {
    expect(namesFor('lab')).toEqual([['prepare', 'build'], ['lab']])
    expect(namesFor('static')).toEqual([['static']])
  })
  test('only --all runs the slow steps', () => {
    expect(namesFor().flat()).toEqual(expect.arrayContaining(['static', 'test', 'lab', 'system']))
    expect(namesFor().flat()).not.toContain('slow')
    expect(chooseStages(['--all'])).toEqual(stages)
  })
  test('an unknown step is an error', () => {
    expect(() => chooseStages(['lab', 'sytem'])).toThrow("unknown step 'sytem'")
  })
})

describe('a run', () => {
  const step = (name: string, script: string, ...needs: string[]) => ({ name, about: 'x', script, needs })

  test('a failure stops only the steps that need the failed one', async () => {
    let printed = ''
    const results = await runStages(
      [
        [step('a', 'echo 1; echo 2 >&2'), step('b', 'false\necho 3')],
        [step('c', 'echo 4', 'a', 'b')],
        [step('d', 'echo 5', 'a')],
      ],
      { print: text => (printed += text), signal: new AbortController().signal },
    )
    expect(results.map(({ outcome }) => outcome)).toEqual(['passed', 'FAILED', 'not run', 'passed'])
    expect(printed).toMatch(/^== a: x\n1\n2\n== a: passed after 0:\d\d$/m)
    expect(printed.match(/^\d$/gm)).toEqual(['1', '2', '5'])
  })

  test('a step that passes after a stall of the machine keeps the line about it', async () => {
    const note = `import { noteStall } from './scripts/gate/stalls.ts'; noteStall('split-brain is late', 'details')`
    const [result] = await runStages([[step('lab', `echo before; ${process.execPath} -e "${note}"`)]], {
      print: () => undefined,
      signal: new AbortController().signal,
    })
    expect(result).toMatchObject({ outcome: 'passed', stalls: ['stall: split-brain is late'] })
  })

  test('a signal ends the step with its children', async () => {
    const stop = new AbortController()
    const results = await runStages([[step('a', 'sleep 999 & echo ready; wait')], [step('b', 'true')]], {
      print: text => `${text}` === 'ready\n' && stop.abort(),
      signal: stop.signal,
    })
    expect(results.map(({ outcome }) => outcome)).toEqual(['FAILED', 'not run'])
  })
})
