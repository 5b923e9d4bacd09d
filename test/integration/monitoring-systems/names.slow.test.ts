import fc from 'fast-check'
import { expect, test } from 'vitest'
import { Semaphore } from '../../../lib/host/probes/semaphore.ts'
import { objectName } from '../../../lib/objects/plan/object-names.ts'
import { icingaString } from '../../../lib/objects/write/escape.ts'
import { need } from '../../support/need.ts'
import { startIcinga, verifyIcinga } from './icinga.ts'
import { startNagios, verifyNagios } from './nagios.ts'

/** All visible ASCII characters, and some others. */
const characters = [
  ...Array.from({ length: 95 }, (_, at) => String.fromCharCode(32 + at)),
  ...['ä', '€', '日', '\u{1f600}', '\u00a0', '\u200b', '\u202e', '\u2028', '\t', '\n'],
]

/** Each character at the start, in the middle and at the end, and random mixtures. */
const texts = [
  ...characters.flatMap(character => [
    `${character}in front of`,
    `in the${character}middle`,
    `behind${character}`,
  ]),
  ...fc.sample(
    fc.array(fc.constantFrom(...characters), { minLength: 1, maxLength: 30 }).map(each => each.join('')),
    { numRuns: 100, seed: 6 },
  ),
  ...['null', '192.0.2.10', '[2001:db8::10]:80', 'TCP 80', 'x'.repeat(4000), '*', '!all', '// no comment'],
]
const names = [...new Set(texts.filter(text => /[^\p{C}\p{Z}]/u.test(text)).map(objectName))]

need('nagios4', 'root')('names of hosts and services in Nagios', () => {
  test('are valid, do not change, and work in external commands', async () => {
    const text = nagiosCommand + names.map(name => nagiosHost(name) + nagiosService(name, name)).join('')
    await using nagios = await startNagios({ files: { 'names.cfg': text } })
    const { hosts, services } = nagios.status()
    expect(hosts.map(({ host }) => host).sort()).toEqual([...names].sort())
    expect(services.map(({ service }) => service).sort()).toEqual([...names].sort())
    const results = await Promise.all(names.map(name => nagios.force(name, name)))
    expect(results.filter(({ output }) => output !== 'fine')).toEqual([])
  })

  test.each(['`~!$%^&*|\'"<>?,()='.split(''), '\\', '+'].flat())('%s must be replaced', async character => {
    const name = character === '+' ? '+front' : `behind${character}`
    const { isGood } = await verifyNagios({ files: { 'one.cfg': nagiosCommand + nagiosHost(name) } })
    expect(isGood).toBe(false)
  })
})

need('icinga2', 'root')('names of hosts and services in Icinga 2', () => {
  test('are valid, do not change, and work in the API', async () => {
    const text = icingaCommand + names.map(icingaObjects).join('')
    await using icinga = await startIcinga({ files: { 'conf.d/names.conf': text } })
    const hosts = await icinga.objects('hosts')
    expect(hosts.map(({ name }) => name).sort()).toEqual([...names].sort())
    // Hundreds of requests at once would wait for the one connection, and Icinga may close it on a busy machine.
    const turns = new Semaphore(10)
    const results = await Promise.all(names.map(name => turns.run(() => icinga.force(name, name))))
    expect(results.filter(({ output }) => output !== 'fine')).toEqual([])
  }, 180_000)

  test('! must be replaced', async () => {
    const files = { 'conf.d/one.conf': icingaCommand + icingaObjects('behind!') }
    expect((await verifyIcinga({ files })).isGood).toBe(false)
  })
})

const nagiosCommand = 'define command {\n    command_name    fine\n    command_line    /bin/echo fine\n}\n'

const nagiosRest = `    check_command            fine
    active_checks_enabled    0
    max_check_attempts       1
    check_period             24x7
    contact_groups           admins
}
`

function nagiosHost(name: string): string {
  return `define host {\n    host_name                ${name}\n${nagiosRest}`
}

function nagiosService(host: string, name: string): string {
  return `define service {\n    host_name                ${host}\n    service_description      ${name}\n${nagiosRest}`
}

const icingaCommand = 'object CheckCommand "fine" { command = [ "/bin/echo", "fine" ] }\n'

function icingaObjects(name: string): string {
  const rest = 'check_command = "fine"\n  enable_active_checks = false\n'
  return `object Host ${icingaString(name)} {\n  ${rest}}
object Service ${icingaString(name)} {\n  host_name = ${icingaString(name)}\n  ${rest}}\n`
}
