import { spawnSync } from 'node:child_process'
import { join } from 'node:path'
import { describe, expect, test } from 'vitest'
import { registry } from '../../../lib/cluster/registry.ts'
import { findProgram } from '../../../lib/host/probes/programs/command.ts'
import { exitCodes } from '../../../lib/plugin/result/state.ts'
import { readRecordings } from '../../checks/readers/recording.ts'
import { replay } from '../../checks/readers/replay.ts'
import { situations } from '../../checks/readers/situations.ts'
import { type Director, instance, probesOf, stopped } from '../../cluster/lvs-failover/cluster.ts'
import { runBinary } from '../../support/binary.ts'
import { makeManualDeadline } from '../../support/deadline.ts'
import { startSite } from '../../support/http-server.ts'
import { parseOutput } from '../../support/output.ts'
import { findRefusingPort } from '../../support/tcp-server.ts'
import { makeDirectory } from '../../support/temporary.ts'
import { goodConfig } from './run-keepalived-config.ts'

/** Runs a built check, and returns its state and its sentence. */
type Ask = (...words: readonly string[]) => Promise<string>

/** The checks only use the ping of the system, which may be missing or forbidden. */
const canPing = spawnSync(findProgram('ping') ?? '/no/ping', ['-c', '1', '127.0.0.1']).status === 0

/** A site file with two directors on the loopback, and a check_nrpe that prints the answers of their agents. */
async function makeCluster(standby: Partial<Director>) {
  const folder = makeDirectory()
  const addresses = ['127.0.0.11', '127.0.0.12']
  const directors = addresses.map(
    (address, at): Director => ({
      config: instance(150 - 50 * at, '', { address: '127.0.0.10' }),
      description: { addresses: [address] },
      ...(at === 1 && standby),
    }),
  )
  const { command } = probesOf(directors)
  for (const [at, address] of addresses.entries())
    for (const name of ['lvs_describe', 'lvs_status']) {
      const answer = await command(
        'check_nrpe',
        ['-H', `192.0.2.${at + 1}`, '-c', name],
        makeManualDeadline(),
      )
      folder.write(`${address}-${name}`, answer.ok ? answer.value.stdout : expect.fail(answer.text))
    }
  const script = `#!/bin/sh
    while [ $# != 0 ]; do case $1 in -H) host=$2 ;; -c) name=$2 ;; esac; shift; done
    exec cat "\${0%/*}/$host-$name"`
  const port = await findRefusingPort()
  const named = addresses.map((address, at) => `{ name: lvs${at + 1}, address: ${address} }`)
  const site = folder.write('site.yaml', `cluster: shop\ndirectors: [${named}]\nnrpe: { port: ${port} }\n`)
  const words = ['--site', site, '--check-nrpe', folder.write('check_nrpe', script, 0o755)]
  return { words, [Symbol.dispose]: folder[Symbol.dispose] }
}

const scenes: Record<string, (ask: Ask) => Promise<void>> = {
  async check_ipvs_drift(ask) {
    const compare = (scene: string) => {
      const folder = join(import.meta.dirname, '../../fixtures/drift', scene)
      const files = ['--config', `${folder}/keepalived.conf`, '--table', `${folder}/proc.txt`]
      return ask(...files, '--config-id', 'd1', '--virtual-server', '10.99.0.100:80')
    }
    expect(await compare('running')).toMatch(/^OK /)
    expect(await compare('server-failed')).toMatch(/^WARNING .*10\.99\.0\.22/)
  },
  async check_keepalived_config(ask) {
    using folder = makeDirectory()
    expect(await ask(folder.write('good.conf', goodConfig))).toMatch(/^OK .*1 VRRP instance/)
    expect(await ask(folder.write('bad.conf', goodConfig.replace('}\n', '')))).toMatch(
      /^CRITICAL .*global_defs/,
    )
  },
  async check_lvs_cluster(ask) {
    using healthy = await makeCluster({})
    expect(await ask(...healthy.words)).toMatch(canPing ? /^OK / : /^UNKNOWN .*ping/)
    using broken = await makeCluster(stopped)
    expect(await ask(...broken.words)).toMatch(/^CRITICAL keepalived .*lvs2/)
  },
  async check_lvs_director(ask) {
    await using agent = await startSite()
    expect(await ask('-H', agent.host, '-p', `${agent.port}`)).toMatch(canPing ? /^OK / : /^UNKNOWN .*ping/)
  },
  async check_lvs_failover(ask) {
    using healthy = await makeCluster({})
    expect(await ask(...healthy.words)).toMatch(canPing ? /^OK / : /^UNKNOWN if lvs1 dies/)
    using broken = await makeCluster(stopped)
    expect(await ask(...broken.words)).toMatch(canPing ? /^WARNING if lvs1 dies/ : /^UNKNOWN if lvs2 dies/)
  },
  async check_lvs_realserver(ask) {
    await using site = await startSite()
    const words = ['-H', site.host, '-p', `${site.port}`, '--packets', '0', '-u']
    expect(await ask(...words, '/')).toMatch(/^OK /)
    expect(await ask(...words, '/status/503')).toMatch(/^CRITICAL .*503/)
  },
  async check_vip_conflict(ask) {
    // The loopback does not use ARP, so nothing is sent.
    expect(await ask('-H', '127.0.0.1', '-I', 'lo')).toMatch(
      /^UNKNOWN .*(?:lo does not support ARP|ip is not installed)/,
    )
  },
  async check_vip_ping(ask) {
    const words = ['-H', '127.0.0.1', '-p', '1', '-w', '5000,90%', '-c', '9000,100%']
    expect(await ask(...words)).toMatch(canPing ? /^OK 127\.0\.0\.1/ : /^UNKNOWN .*ping/)
  },
  async check_vip_service(ask) {
    await using site = await startSite()
    const words = ['-H', site.host, '-p', `${site.port}`, '-u']
    expect(await ask(...words, '/')).toMatch(/^OK .*200 OK/)
    expect(await ask(...words, '/status/503')).toMatch(/^CRITICAL .*503/)
  },
}

test.each(Object.keys(registry))('the built %s reaches its verdict', async name => {
  const scene = scenes[name] ?? expect.fail('add a scene for this check')
  await scene(async (...words) => {
    const { exitCode, stdout, stderr } = await runBinary(name, [...words, '-t', '60'], { seconds: 100 })
    const { state, sentence } = parseOutput(stdout)
    expect({ exitCode, stderr }).toEqual({ exitCode: exitCodes[state], stderr: '' })
    return `${state} ${sentence}`
  })
})

describe('a check that needs keepalived, ARP or ping runs from its words to its output on a recorded host', () => {
  const recordings = readRecordings()

  test.each(Object.entries(situations))('%s', async (title, { call, evidence }) => {
    const { exitCode, stdout } = await replay(call, recordings.get(title) ?? expect.fail('not recorded'))
    const { state } = parseOutput(stdout)
    expect(exitCode).toBe(exitCodes[state])
    expect(evidence === undefined ? ['OK'] : ['WARNING', 'CRITICAL'], stdout).toContain(state)
  })
})
