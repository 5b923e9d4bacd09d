import { readFileSync } from 'node:fs'
import fc from 'fast-check'
import { expect, test } from 'vitest'
import { parts } from '../../../lib/checks/registry.ts'
import { runStatus } from '../../../lib/cluster/commands/status/command.ts'
import { runCheck } from '../../../lib/cluster/registry.ts'
import { success } from '../../../lib/host/probes/outcome.ts'
import type { Probes } from '../../../lib/host/probes/probes.ts'
import { realProbes } from '../../../lib/host/probes/real-probes.ts'
import { instance, probesOf, siteFile, vip } from '../../cluster/lvs-failover/cluster.ts'
import { makeStateDirectory } from '../../support/probes.ts'
import { startTcp } from '../../support/tcp-server.ts'
import { makeDirectory } from '../../support/temporary.ts'
import { probesOfDirector } from './director.ts'
import { assertProperty, errors, expectNoLeak, keepalivedLines, plant, secrets } from './plant.ts'

const { signal } = new AbortController()
const config: string = instance(150)
const ports: string = [80, 8080, 8081].map(port => `${vip}:${port}`).join()

async function run(probes: Probes, ...words: string[]): Promise<string> {
  return (await runCheck(words, signal, { probes, colour: false })).stdout
}

/** Each template gets secrets of its own. `play` returns all outputs and stored files. */
async function search(
  templates: readonly string[],
  numRuns: number,
  play: (text: string) => Promise<readonly string[]>,
): Promise<void> {
  const cases = fc.tuple(...templates.map(() => secrets))
  const property = fc.asyncProperty(cases, async all => {
    for (const [at, secret] of all.entries())
      expectNoLeak(secret, await play(plant(templates[at] ?? '', secret)))
  })
  await assertProperty(property, numRuns)
}

function askAgent(error: string): Promise<string> {
  const probes = probesOfDirector({ config, error, keepalived: '' }, new Map())
  return run(
    probes,
    'check_lvs_cluster',
    '--agent',
    '--call',
    `check_lvs_realserver --local-service ${ports}`,
  )
}

/** The mail, the store, the saved look, the page, the JSON and the metrics. */
async function watchCluster(
  answer: (command: string) => string | undefined,
  isServed = false,
): Promise<string[]> {
  using folder = makeDirectory()
  const stored = new Map<string, string>()
  const site: string = `services: { "${vip}:80": { check: tcp }, "${vip}:8080": { check: tcp }, "${vip}:8081": { check: none } }`
  const usual: Probes = probesOf([{ config }, { config: instance(100) }], site)
  const probes: Probes = {
    ...usual,
    store: makeStateDirectory(stored),
    readFile: (path, limit) => (path.startsWith('/proc/') ? realProbes : usual).readFile(path, limit),
    tcp: isServed
      ? usual.tcp
      : async () => ({ ok: false, kind: 'closed', text: 'the connection was closed' }),
    command: async (program, argv, deadline) => {
      const stdout = argv.includes('192.0.2.1') ? answer(argv[argv.indexOf('-c') + 1] ?? '') : undefined
      if (stdout === undefined) return usual.command(program, argv, deadline)
      return success({ exitCode: 0, signal: undefined, stdout, stderr: '', cut: false })
    },
  }
  const status = async (...words: string[]): Promise<string> =>
    (
      await runStatus(words, signal, {
        checks: parts,
        probes: words[0] === '--from' ? realProbes : probes,
        siteDirectory: '/none',
        colour: false,
      })
    ).stdout
  const [look, page] = [`${folder.path}/look.json`, `${folder.path}/page.html`]
  return [
    await run(probes, 'check_lvs_cluster', '--site', siteFile, '--shared', '70,new', '-vvv'),
    await status('--site', siteFile, '-v', '--save', look, '--html', page, '--html-details'),
    await status('--from', look, '--output', 'json'),
    await status('--from', look, '--output', 'prometheus'),
    ...[look, page].map(path => readFileSync(path, 'utf8')),
    ...stored.values(),
  ].map(text => text.replaceAll(folder.path, ''))
}

const answering = (sent: string) => (command: string) => (command === 'lvs_services' ? sent : undefined)

test('the planted errors reach the alarm and the history, as far as they are known', async () => {
  const texts = await watchCluster(answering(await askAgent('failed: x: No space left on device')))
  expect(texts[0]).toContain('app.service on lvs1 has logged: No space left on device')
  expect(texts[0]).toContain('would not start again: /etc/haproxy/haproxy.cfg:4 … No space left on device')
  expect(texts[0]).toContain('api.service has failed (No space left on device)')
  expect(texts[0]).toContain('gets error 1045, No space left on device')
  expect(texts.slice(6).filter(text => text.includes('No space left')).length).toBeGreaterThan(1)
})

test('nothing from the log of a service that works is stored', async () => {
  const sent = await askAgent('error: deadlock detected')
  const { snapshot: look } = JSON.parse((await watchCluster(answering(sent), true))[4] ?? '')
  expect(look.views[0].programs).toContainEqual({
    name: 'app.service',
    unit: 'app.service',
    services: [`TCP ${vip}:8080`],
    pools: [],
    websites: [],
  })
})

test('in the errors of proxies, units and tools', () =>
  search(errors, 1, async error => {
    const sent: string = await askAgent(error)
    return [sent, ...(await watchCluster(answering(sent)))]
  }))

test('in the facts of the checks of a host', () =>
  search(errors, 3, async error => {
    const probes = probesOfDirector({ config, error, keepalived: error }, new Map())
    const failing: Probes = {
      ...probes,
      command: async () =>
        success({ exitCode: 2, signal: undefined, stdout: error, stderr: error, cut: false }),
    }
    return [
      await run(probes, 'check_lvs_realserver', '--local-service', ports, '-vvv'),
      await run(failing, 'check_lvs_director', '--firewall', '-vvv'),
      await run(failing, 'check_vip_conflict', '--vip', vip, '-vvv'),
    ]
  }))

test('in the answer of an agent of 0.11.0', async () => {
  const known: string = 'No space left on device'
  const sent: string = (await askAgent(`failed: ${known}`))
    .replace(/"format":2,"version":"[^"]*"/, '"version":"0.11.0"')
    .replace(
      /"inUse":.*?"defect":\{[^}]*\}/,
      `"state":"down","reason":"the health check gets error 1045, ${known}"`,
    )
  expect(sent).not.toContain('"defect":{')
  await search(errors.slice(1, 4), 1, error => watchCluster(answering(sent.replaceAll(known, () => error))))
})

test('in what a host prints instead of an answer', () =>
  search(errors.slice(0, 3), 1, error => watchCluster(() => error)))

test('in the log of keepalived, and in the output of its test', async () => {
  const play = async (keepalived: string): Promise<string[]> => {
    const stored = new Map<string, string>()
    const probes = probesOfDirector({ config, error: '', keepalived }, stored)
    return [
      await run(probes, 'check_lvs_director', '-vvv'),
      await run(probes, 'check_keepalived_config', '--keepalived-test', '-vvv'),
      ...stored.values(),
    ]
  }
  const line: string = "(Line 5) Unknown keyword 'priorty'"
  // Both outputs, and the saved lines of the log.
  expect((await play(line)).filter(text => text.includes("keyword 'priorty'"))).toHaveLength(3)
  await search(keepalivedLines, 3, play)
})

test.each(['priorité', 'délai_garp', '优先级'])('the unknown keyword %s is not a secret', async keyword => {
  const probes = probesOfDirector(
    { config: instance(150, `${keyword} 5`), error: '', keepalived: '' },
    new Map(),
  )
  const text: string = await run(probes, 'check_keepalived_config', '-v')
  expect(text).toContain(`unknown keyword '${keyword}'`)
  expect(text).toContain(`${keyword} 5\n`)
})

test('in keepalived.conf', () =>
  search(
    [
      'priorty 90 # @@',
      'priority 300 ! @@',
      'scrpt "check @@"',
      'mysql -u app -p@@',
      'X@@1',
      'Xé@@1',
      'priorité @@',
      'auth_pass "@@',
      'auth-pass @@',
      'auth_pas=@@',
      'auth_pass@@',
      'auth_pass\u00a0@@',
      'auth_pass：@@',
      'key=@@',
      'priorty:@@ # old',
      'X-@@',
      'notify-master /bin/x @@',
      'notify_master\u3000/bin/x\u3000@@',
      'notify_master “/bin/x @@”',
    ],
    5,
    async line => {
      const probes = probesOfDirector({ config: instance(150, line), error: '', keepalived: '' }, new Map())
      return [await run(probes, 'check_keepalived_config', '-vvv')]
    },
  ))

test.each([
  ['HTTP/1.0 500 @@\r\n\r\n@@', []],
  ['HTTP/1.0 302 Found\r\nLocation: http://a:b@shop/in/7x@@?t=@@\r\n\r\n', ['-f', 'critical']],
  ['@@\r\n', ['--tcp', '-e', 'hello']],
  ['421 4.3.2 @@\r\n', ['--tcp', '--protocol', 'smtp']],
  ['-ERR @@\r\n', ['--tcp', '--protocol', 'redis']],
  ['@@ @@\r\n', ['--tcp', '--protocol', 'mysql']],
])('in the answer %j of a server', (template, words) =>
  search([template], 5, async answer => {
    await using server = await startTcp(socket => socket.resume().end(answer))
    const call: string[] = ['check_vip_service', ...words, '-H', server.host, '-p', `${server.port}`]
    const text: string = await run(realProbes, ...call)
    expect(text).toContain(server.host)
    return [text, await run(realProbes, 'check_lvs_cluster', '--agent', '--call', call.join(' '))]
  }),
)
