import { afterAll, beforeAll, expect, test } from 'vitest'
import { readDefaultRoutes, readInterfaces, readRoute } from '../../../../lib/host/network/probe/iproute.ts'
import { success } from '../../../../lib/host/probes/outcome.ts'
import { runCommand } from '../../../../lib/host/probes/programs/command.ts'
import { realProbes } from '../../../../lib/host/probes/real-probes.ts'
import { within } from '../../../support/deadline.ts'
import { makeHost, type NamespaceHost } from '../../../support/hosts/namespaces.ts'
import { need } from '../../../support/need.ts'
import { onDebian } from '../../../support/probes.ts'

need('ip')('this host, as any user', () => {
  test('has a loopback interface', async () => {
    const outcome = await within(5, deadline => readInterfaces(realProbes, deadline))
    expect(outcome.ok ? outcome.value.map(({ name }) => name) : outcome).toContain('lo')
  })

  test('has a local route to its loopback', async () => {
    const outcome = await within(5, deadline => readRoute('127.0.0.2', realProbes, deadline))
    expect(outcome).toMatchObject({ ok: true, value: { type: 'local', device: 'lo' } })
  })
})

need('netns')('routes in a network namespace', () => {
  let namespace: NamespaceHost
  beforeAll(async () => {
    namespace = await makeHost('routes', { isolate: 'network' })
    namespace.ip('route', 'add', 'blackhole', '203.0.113.0/25')
    namespace.ip('route', 'add', 'prohibit', '203.0.113.128/25')
  })
  afterAll(() => namespace[Symbol.asyncDispose]())

  /** Runs the system's ip in the namespace. */
  const probes = () => ({
    thisHost: onDebian,
    command: (_: string, argv: readonly string[], deadline: Parameters<typeof runCommand>[2]) =>
      runCommand('nsenter', [...namespace.enter.slice(1), 'ip', ...argv], deadline),
  })

  test.each([['198.51.100.1'], ['203.0.113.1'], ['203.0.113.200'], ['2001:db8::1']])(
    '%s without a route is unreachable, not denied',
    async address => {
      const outcome = await within(5, deadline => readRoute(address, probes(), deadline))
      expect(outcome).toMatchObject({ ok: false, kind: 'unreachable' })
    },
  )

  test('a missing default route is not a failure', async () => {
    const outcome = await within(5, deadline => readDefaultRoutes(4, probes(), deadline))
    expect(outcome).toEqual(success([]))
  })
})
