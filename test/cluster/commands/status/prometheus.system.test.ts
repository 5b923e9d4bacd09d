import { expect, test } from 'vitest'
import { renderStatusMetrics } from '../../../../lib/cluster/commands/status/output/data.ts'
import { makeStatus } from '../../../../lib/cluster/commands/status/output/status.ts'
import { freePort, startDaemon } from '../../../integration/monitoring-systems/daemon.ts'
import { runBinary } from '../../../support/binary.ts'
import { need } from '../../../support/need.ts'
import { makeDirectory } from '../../../support/temporary.ts'
import { recorded, reportOf, withReports } from '../../support.ts'

need('exporter', 'binaries')('--output prometheus', () => {
  test('node_exporter reads the files of a cluster and of two calls of a check', async () => {
    using folder = makeDirectory()
    const port = await freePort()
    const collector = [
      '--collector.disable-defaults',
      '--collector.textfile',
      `--collector.textfile.directory=${folder.path}`,
    ]
    const scrape = () => fetch(`http://127.0.0.1:${port}/metrics`).then(answer => answer.text())
    await using _ = await startDaemon(
      ['prometheus-node-exporter', `--web.listen-address=127.0.0.1:${port}`, ...collector],
      {
        folder: folder.path,
        ready: () =>
          scrape().then(
            () => true as const,
            () => undefined,
          ),
      },
    )
    const odd = {
      ...reportOf({ host: 'r1', check: 'check_lvs_realserver' }, 'load', 'busy'),
      target: 'a"b\\c\nd',
    }
    folder.write(
      'cluster.prom',
      renderStatusMetrics(makeStatus(withReports(recorded('keepalived-killed'), odd, odd))),
    )
    for (const [at, url] of ['/metrics?token=hunter2', '/missing'].entries()) {
      const argv = [
        '-H',
        '127.0.0.1',
        '-p',
        `${port}`,
        '-u',
        url,
        '-s',
        'node_textfile',
        '--output',
        'prometheus',
      ]
      folder.write(`${at}.prom`, (await runBinary('check_vip_service', argv)).stdout)
    }
    const metrics = await scrape()
    expect(metrics).toContain('\nnode_textfile_scrape_error 0\n')
    expect(metrics).toContain('\nlvs_cluster_state{cluster="shop"} 2\n')
    expect(metrics).toContain(
      '\nlvs_cluster_cause{cluster="shop",host="d1",rule="vip-bound-without-keepalived"} 2\n',
    )
    expect(metrics).toMatch(/^lvs_check_state\{check="check_vip_service".* \/metrics"\} 0$/m)
    expect(metrics).toMatch(/^lvs_check_problems\{.*rule="content".* \/missing"\} 1$/m)
    expect(metrics).toMatch(/^lvs_check_seconds\{.*label="time".* \/metrics"\} [\d.]+$/m)
    expect(metrics).not.toContain('hunter2')
  })
})
