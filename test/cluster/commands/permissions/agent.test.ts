import { expect, test } from 'vitest'
import { findCalls, listCallsOfDirector, readNrpe } from '../../../../lib/cluster/agent/nrpe-calls.ts'
import { parseNrpeConfig } from '../../../../lib/cluster/agent/nrpe-config.ts'
import { failure, type Outcome, success } from '../../../../lib/host/probes/outcome.ts'
import { nrpeCall } from '../../../../lib/objects/write/nrpe-call.ts'
import { renderNrpeCommands } from '../../../../scripts/generate/nrpe-commands.ts'
import { checks } from '../../../support/contract.ts'
import { deafProbes } from '../../../support/probes.ts'

const names = checks.map(({ name }) => name)

/** A host with these files, and folders of these names. */
function host(files: Readonly<Record<string, string>>) {
  const missing = (path: string) => failure('missing', `cannot read '${path}': no such file`)
  const found = (path: string) => files[path]
  return {
    ...deafProbes,
    readFile: (path: string): Promise<Outcome<Buffer>> => {
      const text = found(path)
      return Promise.resolve(text === undefined ? missing(path) : success(Buffer.from(text)))
    },
    listDirectory: (path: string): Promise<Outcome<readonly string[]>> => {
      const inside = Object.keys(files).filter(each => each.startsWith(`${path}/`))
      const entries = new Set(inside.map(each => each.slice(path.length + 1).split('/', 1)[0] ?? ''))
      return Promise.resolve(entries.size === 0 ? missing(path) : success([...entries]))
    },
    describeFile: (path: string) => Promise.resolve(missing(path)),
  }
}

test('the files of NRPE are read in its order, with all that they include', async () => {
  const files = {
    '/etc/nagios/nrpe.cfg':
      'nrpe_user=nrpe\ninclude=/etc/nagios/nrpe.cfg\ninclude_dir=/etc/nrpe.d\ncommand[a]=1\n',
    '/etc/nrpe.d/lvs.cfg': 'command[a]=2\n',
    '/etc/nrpe.d/more/b.cfg': 'command[b]=3\n',
    '/etc/nrpe.d/README': 'command[c]=4\n',
  }
  expect(await readNrpe(host(files))).toEqual({ commands: { a: '1', b: '3' }, user: 'nrpe' })
})

test.each([
  ["/usr/lib/nagios/plugins/check_vip_ping -H '192.0.2.10'", ['check_vip_ping', '-H', '192.0.2.10']],
  [
    nrpeCall(['check_ipvs_drift', '--config', '/a b']).replace('$$', '$'),
    ['check_ipvs_drift', '--config', '/a b'],
  ],
  ['/usr/local/bin/lvs-checks check_ipvs_drift -t 5', ['check_ipvs_drift', '-t', '5']],
])('%s is one of our checks', async (line, words) => {
  const commands = { load: '/usr/lib/nagios/plugins/check_load -w 5', lvs: line }
  expect(await findCalls(commands, names, host({}))).toEqual([words])
})

test('without commands of the agent, the calls are the usual ones of a director, or none', async () => {
  const lines = Object.values(parseNrpeConfig(renderNrpeCommands(checks)).commands)
  const usual = lines.filter(line => !/check_lvs_(realserver|cluster)/.test(line))
  expect(
    listCallsOfDirector('/etc/keepalived/keepalived.conf').map(words => nrpeCall(words).replace('$$', '$')),
  ).toEqual(usual)
  expect(await findCalls({}, names, host({}))).toEqual([])
})
