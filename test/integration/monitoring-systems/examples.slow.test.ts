import { readFileSync } from 'node:fs'
import { fileURLToPath } from 'node:url'
import { expect, test } from 'vitest'
import { hideLoad } from '../../support/hosts/host.ts'
import { makeLan } from '../../support/lan.ts'
import { need } from '../../support/need.ts'
import { checks } from '../../support/plan.ts'
import { makeDirectory } from '../../support/temporary.ts'
import { startSteadyPair } from '../../support/vrrp.ts'
import { startIcinga } from './icinga.ts'
import { builtChecks, startNagios } from './nagios.ts'
import { startNrpe } from './nrpe.ts'
import { linkPlugins } from './plugins.ts'

const read = (path: string) =>
  readFileSync(fileURLToPath(new URL(`../../../${path}`, import.meta.url)), 'utf8')
const pages = [...checks.keys()].map(name => read(`docs/checks/${name}.md`))
const blocksOf = (page: string, kind: string) =>
  [...page.matchAll(new RegExp(`^\`\`\`${kind}\\n([\\s\\S]*?)^\`\`\`$`, 'gm'))].map(([, text = '']) => text)

/** The hosts of the examples, with their addresses in a LAN of the test. */
const hosts = { 'www-vip': '192.0.2.10', lvs1: '192.0.2.2', web1: '192.0.2.21' }

/** Each example, with its host and its name. */
function examplesOf(kind: 'nagios' | 'icinga2') {
  return pages.flatMap(page =>
    blocksOf(page, kind).map(text => {
      const [, host = ''] = /host_name\s+=?\s*"?([\w-]+)/.exec(text) ?? []
      const [, name = ''] =
        /service_description\s+(.+)|object Service "([^"]+)"/
          .exec(text)
          ?.filter(each => each !== undefined) ?? []
      return { text, host, name }
    }),
  )
}

/** The first line for each example. The cluster of the test has VRRP, but no virtual server and no service. */
const results: Readonly<Record<string, string>> = {
  'IPVS DRIFT': 'IPVS DRIFT UNKNOWN - the file /etc/keepalived/keepalived.conf has no virtual server',
  'KEEPALIVED CONFIG': 'KEEPALIVED CONFIG OK - the file /etc/keepalived/keepalived.conf is correct',
  'LVS DIRECTOR': 'LVS DIRECTOR OK - VI_1 MASTER, VI_2 MASTER',
  'LVS REALSERVER': 'LVS REALSERVER CRITICAL - nothing listens on ports 80 and 443 of 192.0.2.10',
  'VIP CONFLICT': 'VIP CONFLICT OK - only lvs1 (00:00:5e:00:53:d1) answers for 192.0.2.10',
  'VIP PING': 'VIP PING OK - 192.0.2.10 answers',
  'VIP SERVICE': 'VIP SERVICE CRITICAL - www.example.com at 192.0.2.10:443: connection refused',
  'VIP SERVICE DNS': 'VIP SERVICE CRITICAL - 192.0.2.10:53/udp: datagram refused',
  'VIP SERVICE UDP': 'VIP SERVICE CRITICAL - 192.0.2.10:7000/udp: datagram refused',
  'VIP SERVICE TCP': 'VIP SERVICE CRITICAL - 192.0.2.10:25: connection refused',
}
/** Icinga runs all checks on the director, which has the VIP itself. */
const resultsOnDirector = {
  ...results,
  'VIP CONFLICT': 'VIP CONFLICT OK - only this host (lvs1) holds 192.0.2.10',
  'VIP PING': 'VIP PING UNKNOWN - this host has 192.0.2.10 itself',
}

/** Runs all examples. Each output must start with its expected text. */
async function expectResults(
  examples: readonly { host: string; name: string }[],
  daemon: { force(host: string, name: string): Promise<{ readonly output: string }> },
  expected: Readonly<Record<string, string>>,
): Promise<void> {
  const starts = examples.map(async ({ host, name }) => {
    const { output } = await daemon.force(host, name)
    return [name, output.slice(0, expected[name]?.length)]
  })
  expect(Object.fromEntries(await Promise.all(starts))).toEqual(expected)
}

need(
  'nagios4',
  'icinga2',
  'nrpe',
  'netns',
  'keepalived',
  'binaries',
  'reachable',
)('the examples of docs/checks', () => {
  test('work in a real Nagios, some of them through a real NRPE', async () => {
    await using lan = await makeLan()
    await startSteadyPair(lan)
    await hideLoad(lan.r1)
    using folder = makeDirectory()
    const plugins = linkPlugins(folder)
    const commands = pages.flatMap(page => page.match(/^command\[.*$/gm) ?? []).join('\n')
    const files = { 'lvs.cfg': `${commands}\n`.replaceAll('/usr/lib/nagios/plugins', builtChecks) }
    const agent = { files, port: 5666, allowed: '192.0.2.100' }
    await using _director = await startNrpe({ ...agent, host: lan.d1, address: hosts.lvs1 })
    await using _server = await startNrpe({ ...agent, host: lan.r1, address: hosts.web1 })
    const around = [
      ...Object.entries(hosts).map(
        ([name, address]) =>
          `define host {\n host_name ${name}\n address ${address}\n max_check_attempts 1\n check_period 24x7\n notification_period 24x7\n contact_groups admins\n}`,
      ),
      'define service {\n name generic-service\n register 0\n max_check_attempts 1\n check_period 24x7\n notification_period 24x7\n contact_groups admins\n}',
    ].join('\n')
    const examples = examplesOf('nagios')
    await using nagios = await startNagios({
      files: {
        'around.cfg': around,
        'commands.cfg': read('nagios-cfg/nagios/commands.cfg'),
        'examples.cfg': examples.map(({ text }) => text).join('\n'),
      },
      host: lan.m,
      plugins,
    })
    await expectResults(examples, nagios, results)
  }, 120_000)

  test('work in a real Icinga 2', async () => {
    await using lan = await makeLan()
    await startSteadyPair(lan)
    await hideLoad(lan.d1)
    const around = [
      'template Service "generic-service" {\n max_check_attempts = 1\n}',
      // A check refuses the service of a host with another address.
      ...Object.entries({ ...hosts, web1: hosts.lvs1 }).map(
        ([name, address]) => `object Host "${name}" {\n check_command = "dummy"\n address = "${address}"\n}`,
      ),
    ].join('\n')
    const examples = examplesOf('icinga2')
    await using icinga = await startIcinga({
      files: {
        'conf.d/around.conf': around,
        'conf.d/commands.conf': read('nagios-cfg/icinga2/lvs-plain-commands.conf'),
        // An Icinga agent would be another node. Here, the director runs these checks itself.
        'conf.d/examples.conf': examples
          .map(({ text }) => text.replace(/^ *command_endpoint.*\n/m, ''))
          .join('\n'),
      },
      host: lan.d1,
    })
    await expectResults(examples, icinga, resultsOnDirector)
  }, 120_000)
})
