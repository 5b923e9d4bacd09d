/** Icinga itself runs the functions, but no other node exists. test/integration/satellites has real ones. */
import { execFileSync } from 'node:child_process'
import { expect, test } from 'vitest'
import {
  catchUpLines,
  isBehindFunction,
} from '../../../../../lib/cluster/commands/objects/write/icinga2-zone.ts'
import { startIcinga } from '../../../../integration/monitoring-systems/icinga.ts'
import { need } from '../../../../support/need.ts'
import { until } from '../../../../support/until.ts'

/** This node has started at the time 1000. The other one has only sent its results up to the time 900. */
const behind = {
  now: '1005',
  endpoints: '[ "own", "other" ]',
  isConnected: 'true',
  position: '900',
  vars: '{ lvs_cluster_previous = true }',
  last: '{ execution_start = 800 }',
}

function isBehind({ now, endpoints, isConnected, position, vars, last }: typeof behind): unknown {
  const script: string = `var world = {
    NodeName = "own"
    get_time = () => ${now}
    get_objects = type => [ { endpoints = null }, { endpoints = [ "other" ] }, { endpoints = ${endpoints} } ]
    get_object = function(type, name) {
      return { connected = name == "other" && ${isConnected}, remote_log_position = ${position} }
    }
  }
  var isBehind = ${isBehindFunction}
  isBehind.call(world, { vars = ${vars}, last_check_result = ${last} }, 1000)`
  return JSON.parse(execFileSync('icinga2', ['console', '--eval', script], { encoding: 'utf8' }))
}

need('icinga2')('a service that notifies', () => {
  test('waits on a node that has not caught up', () => {
    expect(isBehind(behind)).toBe(true)
  })

  test.each([
    ['the other node has sent everything', { position: '1001' }],
    ['the other node is down', { isConnected: 'false' }],
    ['the other node belongs to another zone', { endpoints: '[ "own" ]' }],
    ['its own last result is new', { last: '{ execution_start = 1002 }' }],
    ['it has no result, so Icinga would accept the outdated one', { last: 'null' }],
    ['the clock has been set back, so Icinga would accept the outdated one', { now: '700' }],
    ['ten minutes have passed', { now: '1601' }],
    ['it is another service', { vars: 'null' }],
  ])('does not wait if %s', (_, change) => {
    expect(isBehind({ ...behind, ...change })).toBe(false)
  })
})

/** The service is behind as soon as it has a result. */
const skipping: string = `object CheckCommand "skipping" {
  import "dummy"
  var run = execute
  ${catchUpLines.replace(isBehindFunction, '(service, loaded) => service.last_check_result')}
  execute = function(service, result, macros, useMacros) use(run, skipIfBehind) {
    var args = [ service, result, macros, useMacros ]
    if (skipIfBehind(args)) { log(LogWarning, "test", "skipped") } else { run.callv(null, args) }
  }
}
object Host "web" { check_command = "dummy" }
object Service "Clients" {
  host_name = "web"
  check_command = "skipping"
  check_interval = 0.2s
  retry_interval = 0.2s
  vars.dummy_state = 2
  vars.dummy_text = "down"
}
`

need('icinga2', 'root')('a skipped check', () => {
  test('leaves the last result, and Icinga starts the next one', async () => {
    await using icinga = await startIcinga({ files: { 'conf.d/skipping.conf': skipping } })
    await until('two skipped checks', () => /skipped.*skipped/s.test(icinga.log()) || undefined, 30)
    expect(await icinga.result('web', 'Clients')).toMatchObject({ state: 2, output: 'down' })
  }, 60_000)
})
