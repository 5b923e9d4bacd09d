import { afterAll, beforeAll, expect, test } from 'vitest'
import { runBinary } from '../../support/binary.ts'
import { checks, firstExamples, readCall, withOption } from '../../support/contract.ts'
import { makeHost, type NamespaceHost } from '../../support/hosts/namespaces.ts'
import { need } from '../../support/need.ts'
import { outputOf } from './built-output.ts'

need('binaries', 'netns')('the built checks on a host without a network', () => {
  let namespace: NamespaceHost
  beforeAll(async () => {
    namespace = await makeHost('alone', { isolate: 'network' })
    await namespace.shell('ip address flush dev lo; ip link set lo down')
  })
  afterAll(() => namespace[Symbol.asyncDispose]())

  test.concurrent.each(firstExamples)('$title', async example => {
    const timeouts = ['1', '2', '4'].map(seconds => withOption(example, 'timeout', '-t', seconds))
    const short = timeouts.find(each => !('problem' in readCall(each))) ?? example
    const run = await runBinary(example.variant.check.name, short.argv, { inside: namespace.enter })
    const output = outputOf(run)
    expect(output.service).toBe(example.variant.check.service)
    expect(output.state).not.toBe('OK')
    expect(output.sentence).not.toContain('internal error')
  })
})

// Some checks then read the keepalived.conf of this host, and ask the addresses in it.
need('binaries', 'netns')('the built checks without arguments', () => {
  test.each(checks)('$name', async ({ name }) => {
    await using namespace = await makeHost('alone', { isolate: 'network' })
    // A check whose options all have defaults may succeed here.
    expect(outputOf(await runBinary(name, [], { inside: namespace.enter })).sentence).not.toContain(
      'internal error',
    )
  })
})
