import { expect, test } from 'vitest'
import { check } from '../../../lib/checks/lvs-realserver/check.ts'
import { failure } from '../../../lib/host/probes/outcome.ts'
import { metricsOf } from '../../../lib/plugin/result/finding.ts'
import { judge, savedScenarios, testScenarios } from '../../support/scenario.ts'
import { alsoDirectorScenarios } from './also-director-scenarios.ts'
import { arpScenarios } from './arp-scenarios.ts'
import { replace, scene, vip, vip6 } from './edit-facts.ts'
import { expectedScenarios } from './expected-scenarios.ts'
import { remoteScenarios } from './from-outside-scenarios.ts'
import { gatewayScenarios } from './gateway-scenarios.ts'
import { interfaceScenarios } from './interfaces-scenarios.ts'
import { loadScenarios } from './load-scenarios.ts'
import { onDirectorScenarios } from './on-director-scenarios.ts'
import { packetFilterScenarios } from './packet-filter-scenarios.ts'
import { pathScenarios } from './path-scenarios.ts'
import { proxyScenarios } from './proxy-scenarios.ts'
import { redirectScenarios } from './redirect-scenarios.ts'
import { serviceScenarios } from './service-scenarios.ts'
import { settingsScenarios } from './settings-scenarios.ts'
import { tunnelScenarios } from './tunnel-scenarios.ts'
import { scriptScenarios } from './vip-script-scenarios.ts'
import { vipScenarios } from './vips-scenarios.ts'

testScenarios(check, import.meta.dirname, {
  ...vipScenarios,
  ...serviceScenarios,
  ...interfaceScenarios,
  ...arpScenarios,
  ...alsoDirectorScenarios,
  ...onDirectorScenarios,
  ...proxyScenarios,
  ...tunnelScenarios,
  ...packetFilterScenarios,
  ...redirectScenarios,
  ...gatewayScenarios,
  ...loadScenarios,
  ...settingsScenarios,
  ...scriptScenarios,
  ...expectedScenarios,
  ...pathScenarios,
  ...remoteScenarios,
  ...savedScenarios(check),
})

test('performance data', async () => {
  const finding = await judge(check, { argv: ['-w', '10,5,4', '-c', '20'], facts: scene('dr-vip-gone') })
  expect(metricsOf(finding).map(({ label, value }) => [label, value])).toEqual([
    ['load1', 0.5],
    ['load5', 0.11],
    ['load15', 0.04],
    ['vips', 2],
    ['vips_bound', 1],
    ['vips_not_on_lo', 0],
    ['services', 2],
    ['services_listening', 2],
  ])
  expect(metricsOf(finding)[1]).toMatchObject({ warning: { end: 5 }, critical: { end: 20 } })
})

test('details: each VIP, and the sources', async () => {
  const { details } = await judge(check, { facts: scene('dr-well') })
  expect(details).toEqual([
    expect.stringMatching(`^${vip}.*DR.*lo.*${vip}:80 TCP`),
    expect.stringMatching(`^${vip6}.*DR.*lo.*\\[${vip6}\\]:80 TCP`),
    expect.stringContaining('/proc/net'),
    expect.stringContaining('--firewall'),
  ])
})

test('without routes no interface is called down', async () => {
  const { details } = await judge(check, {
    facts: scene('dr-well', replace({ routes: { 4: failure('timeout', 'ip did not end within 10 s') } })),
  })
  expect(details[0]).toContain('unknown')
  expect(details.join()).not.toContain('down')
})
