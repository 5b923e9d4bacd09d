import { expect, test } from 'vitest'
import { runBinary } from '../../support/binary.ts'
import { largeConfig } from '../../support/large-cluster.ts'
import { need } from '../../support/need.ts'
import { makeDirectory } from '../../support/temporary.ts'
import { verifyIcinga } from '../monitoring-systems/icinga.ts'
import { verifyNagios } from '../monitoring-systems/nagios.ts'

const objects = (...words: readonly string[]) => runBinary('lvs-checks', ['objects', ...words])

need(
  'binaries',
  'nagios4',
  'icinga2',
)('the objects of 2 directors, 500 virtual servers and 2,000 real servers', () => {
  const folder = makeDirectory()
  const pair = (['lvs1', 'lvs2'] as const).map(name => folder.write(`${name}.conf`, largeConfig(name, 500)))
  const render = async (format: string) => {
    const { stdout, exitCode } = await objects(format, ...pair)
    expect(exitCode, stdout.slice(0, 500)).toBe(0)
    return stdout
  }
  test('are valid in Nagios, without a warning', async () => {
    const { isGood, complaints, run } = await verifyNagios({ files: { 'lvs.cfg': await render('nagios') } })
    expect({ isGood, complaints }).toEqual({ isGood: true, complaints: [] })
    expect(run.stdout).toContain('Checked 2503 hosts.')
  }, 60_000)
  test('are valid in Icinga 2, without a warning', async () => {
    const text = (await render('icinga2')).replace('icingaadmins', 'admins')
    const { isGood, complaints, run } = await verifyIcinga({ files: { 'conf.d/lvs.conf': text } })
    expect({ isGood, complaints }).toEqual({ isGood: true, complaints: [] })
    expect(run.stdout).toContain('2503 Hosts')
  }, 60_000)
})
