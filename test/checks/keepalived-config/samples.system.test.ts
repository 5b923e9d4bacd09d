import { readdirSync } from 'node:fs'
import { expect, test } from 'vitest'
import { check } from '../../../lib/checks/keepalived-config/check.ts'
import { realProbes } from '../../../lib/host/probes/real-probes.ts'
import { run } from '../../../lib/plugin/run/run.ts'
import { need } from '../../support/need.ts'
import { samples } from '../../support/requirements.ts'

/** What does not work in the samples of Debian's package. In all others nothing is wrong. */
const wrong: Readonly<Record<string, string>> = {
  // Its lines are for -i low or -i high.
  conditional_conf: 'UNKNOWN',
  // The members are not in a group block.
  'vrrp.lvs_syncd': 'CRITICAL vrrp_sync_group VG1 has no members',
  'vrrp.rules': "WARNING to '192.168.100./24' is not a network",
  sample: 'WARNING no vrrp_instance has the address of virtual server 10.10.10.2:1358',
  SSL_GET: 'WARNING no vrrp_instance has the address of virtual server 192.168.200.100:443',
}

need('samples')('the samples of keepalived', () => {
  const names = readdirSync(samples).filter(name => name.startsWith('keepalived.conf.'))
  test.each(names.map(name => name.slice('keepalived.conf.'.length)))('%s', async name => {
    const argv = ['--output', 'json', '--copy', '--config', `${samples}/keepalived.conf.${name}`]
    const surroundings = { probes: realProbes, colour: false }
    const { stdout } = await run(check, argv, new AbortController().signal, surroundings)
    const { state, text } = JSON.parse(stdout)
    const found = `${state} ${text}`
    expect(found).toContain(wrong[name] ?? 'OK ')
  })
})
