import { expect, test } from 'vitest'
import { findUnreachable } from '../../../../lib/cluster/commands/init/unreachable.ts'
import { type FailureKind, failure, success } from '../../../../lib/host/probes/outcome.ts'
import type { Probes } from '../../../../lib/host/probes/probes.ts'
import { listVirtualServices } from '../../../../lib/objects/plan/configured-services.ts'
import { nameDirectors } from '../../../../lib/objects/plan/directors.ts'
import { within } from '../../../support/deadline.ts'
import { siteOf, sourceOf } from '../../../support/plan.ts'

const servers = [
  { key: 'web1', value: ['198.51.100.21'] },
  { key: 'web2', value: ['198.51.100.22'] },
]
const config: string = `virtual_server 192.0.2.10 80 {\nprotocol TCP
${servers.map(({ value }) => `real_server ${value} 80 {\n}\n`).join('')}}\n`
const serving = listVirtualServices(
  nameDirectors([sourceOf(config, { name: 'd1', address: '192.0.2.2' })], new Set()),
)

interface Situation {
  /** How the connections to the agents fail. */
  readonly kinds: readonly FailureKind[]
  /** This router rejects ping. */
  readonly firewall?: string
  readonly answersPing?: boolean
  readonly isServing?: boolean
  readonly yaml?: string
}

test.each<[string, Situation, string[]]>([
  ['a firewall drops everything', { kinds: ['timeout', 'timeout'] }, ['web1', 'web2']],
  ['there is no route', { kinds: ['unreachable', 'unreachable'] }, ['web1', 'web2']],
  [
    'a firewall rejects everything',
    { kinds: ['refused', 'refused'], firewall: '192.0.2.1' },
    ['web1', 'web2'],
  ],
  ['only the port of the agent is filtered', { kinds: ['timeout', 'timeout'], answersPing: true }, []],
  ['NRPE is not installed yet', { kinds: ['refused', 'refused'] }, []],
  ['one of them is down', { kinds: ['timeout', 'refused'] }, []],
  ['their service fails too', { kinds: ['timeout', 'timeout'], isServing: false }, []],
  [
    'ssh has a jump host',
    { kinds: ['timeout', 'timeout'], yaml: 'transport: ssh\nssh: { options: [ProxyJump=d1] }' },
    [],
  ],
])(
  'the unreachable real servers if %s',
  async (_, { kinds, firewall, answersPing, isServing = true, yaml }, expected) => {
    const probes = {
      tcp: async ({ target }: { target: { host: string } }) =>
        failure(kinds[servers.findIndex(({ value }) => value.includes(target.host))] ?? 'timeout', ''),
      ping: async () =>
        success({
          received: answersPing ? 1 : 0,
          notices: firewall === undefined ? [] : [{ from: firewall }],
        }),
    } as unknown as Probes
    const found = await within(10, deadline =>
      findUnreachable(servers, isServing ? serving : [], siteOf(yaml), probes, deadline),
    )
    expect(found).toEqual(expected)
  },
)
