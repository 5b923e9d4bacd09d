import { describe, expect, test } from 'vitest'
import type { HttpAttempt, TcpAttempt } from '../../../lib/checks/shared/requests/facts.ts'
import { check } from '../../../lib/checks/vip-service/check.ts'
import { judgeHttpService, judgeTcpService } from '../../../lib/checks/vip-service/judge.ts'
import { metricsOf } from '../../../lib/plugin/result/finding.ts'
import { formatMetric } from '../../../lib/plugin/result/metric.ts'
import { testScenarios } from '../../support/scenario.ts'
import { httpGiven, tcpGiven } from '../../support/vip-service.ts'
import { greeting, page, refused, secured, status, vip } from './attempts.ts'
import { dnsScenarios } from './dns/scenarios.ts'
import { exchangeScenarios } from './exchange/scenarios.ts'
import { httpScenarios } from './http/scenarios.ts'
import { realServerScenarios } from './real-servers/scenarios.ts'
import { tcpScenarios } from './tcp/scenarios.ts'
import { tlsScenarios } from './tls/scenarios.ts'
import { udpScenarios } from './udp/scenarios.ts'
import { vipScenarios } from './vip/scenarios.ts'

testScenarios(check, import.meta.dirname, {
  ...httpScenarios,
  ...tcpScenarios,
  ...vipScenarios,
  ...realServerScenarios,
  ...tlsScenarios,
  ...udpScenarios,
  ...dnsScenarios,
  ...exchangeScenarios,
})

test('-r counts for the connections that only read the certificate too', () => {
  const facts = { vip: [refused], realServers: [], certificates: [refused, refused, refused] }
  const options = tcpGiven('-H', vip, '-p', '993', '-D', '30', '-r', 'ok')
  expect(judgeTcpService(facts, options).state).toBe('OK')
})

describe('performance data', () => {
  const measureHttp = (argv: readonly string[], through: HttpAttempt[], realServers: HttpAttempt[] = []) =>
    metricsOf(judgeHttpService({ vip: through, realServers }, httpGiven('-H', vip, ...argv))).map(
      formatMetric,
    )
  const measureTcp = (argv: readonly string[], attempt: TcpAttempt) =>
    metricsOf(
      judgeTcpService({ vip: [attempt], realServers: [] }, tcpGiven('-H', vip, '-p', '25', ...argv)),
    ).map(formatMetric)

  test.each<[string, string[], HttpAttempt[], string[]]>([
    ['time and size', [], [page()], ['time=0.1s;;;0;10', 'size=74B;;;0']],
    [
      'with thresholds',
      ['-w', '1', '-c', '2', '-m', '10:20', '-t', '5'],
      [page()],
      ['time=0.1s;1;2;0;5', 'size=74B;10:20;;0'],
    ],
    [
      'extended',
      ['-E'],
      [page()],
      [
        'time=0.1s;;;0;10',
        'size=74B;;;0',
        'time_connect=0.01s;;;0',
        'time_firstbyte=0.09s;;;0',
        'time_transfer=0.01s;;;0',
      ],
    ],
    ['no answer: the time is U', ['-w', '1'], [refused], ['time=U;1;;0;10']],
    [
      'several problems: each label once',
      ['-w', '1', '-m', '100'],
      [status(503, 'Busy', { totalMs: 3_000 })],
      ['time=3s;1;;0;10', 'size=74B;100:;;0'],
    ],
    [
      'several connections: the failing share, the median and the longest time, the number',
      [],
      [page(), page({ totalMs: 300 }), page({ totalMs: 200 }), refused],
      ['failed=25%;0;20;0;100', 'time=0.2s;;;0;10', 'time_max=0.3s;;;0;10', 'connections=4;;;0'],
    ],
  ])('%s', (_, argv, through, expected) => {
    expect(measureHttp(argv, through)).toEqual(expected)
  })

  test('HTTPS: the days of the certificate, and the time of TLS', () => {
    const argv = ['-C', '30,14', '--continue-after-certificate', '-E']
    const items = measureHttp(argv, [page({ connection: secured(40.5) })])
    expect(items).toContain('certificate_days=40;30:;14:')
    expect(items).toContain('time_ssl=0.02s;;;0')
  })

  test('TCP: the time, and the days of the certificate', () => {
    const argv = ['-w', '1', '-c', '2', '-D', '30,10']
    const attempt = greeting({ connection: secured(20.5) })
    expect(measureTcp(argv, attempt)).toEqual(['time=0.1s;1;2;0;10', 'certificate_days=20;30:;10:'])
    expect(measureTcp([], refused)).toEqual(['time=U;;;0;10'])
  })

  test('with real servers: a time for each, under its name', () => {
    const direct = [
      page({ endpoint: '192.0.2.11:80', totalMs: 200 }),
      { ...refused, endpoint: '192.0.2.12:80' },
    ]
    expect(measureHttp([], [page()], direct).slice(-2)).toEqual([
      '192.0.2.11:80_time=0.2s;;;0;10',
      '192.0.2.12:80_time=U;;;0;10',
    ])
  })
})
