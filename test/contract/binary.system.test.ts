import { afterAll, beforeAll, expect, test } from 'vitest'
import { runBinary } from '../support/binary.ts'
import { checks, firstExamples, readCall, withOption } from '../support/contract.ts'
import { need } from '../support/need.ts'
import { makeNamespace, type Namespace } from '../support/netns.ts'
import { outputOf } from './built-output.ts'

need('binaries', 'netns')('the built checks on a host without a network', () => {
  let namespace: Namespace | undefined
  beforeAll(() => {
    namespace = makeNamespace()
  })
  afterAll(() => namespace?.[Symbol.dispose]())

  test.concurrent.each(firstExamples)('$title', async example => {
    const timeouts = ['1', '2', '4'].map(seconds => withOption(example, 'timeout', '-t', seconds))
    const short = timeouts.find(each => !('problem' in readCall(each))) ?? example
    const run = await runBinary(example.variant.check.name, short.argv, { netns: namespace?.name ?? '' })
    const output = outputOf(run)
    expect(output.service).toBe(example.variant.check.service)
    expect(output.state).not.toBe('OK')
    expect(output.sentence).not.toContain('internal error')
  })
})

// Some checks then read the keepalived.conf of this host, and ask the addresses in it.
need('binaries', 'netns')('the built checks without arguments', () => {
  test.each(checks)('$name', async ({ name }) => {
    using namespace = makeNamespace()
    namespace.ip('link', 'set', 'lo', 'up')
    // A check whose options all have defaults may succeed here.
    expect(outputOf(await runBinary(name, [], { netns: namespace.name })).sentence).not.toContain(
      'internal error',
    )
  })
})
