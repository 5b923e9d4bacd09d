import { describe, expect, test } from 'vitest'
import { type FactSource, factSources } from '../../../../../lib/checks/runtime/permissions.ts'
import { renderSudoers } from '../../../../../lib/cluster/commands/objects/write/sudoers.ts'
import { readCall, wordsOf } from '../../../../../lib/objects/plan/call.ts'
import { textsOf } from '../../../../../lib/plugin/options/parse.ts'
import { renderNrpeCommands } from '../../../../../scripts/generate/nrpe-commands.ts'
import { checks } from '../../../../support/contract.ts'

describe('commands of NRPE', () => {
  const lines = [...renderNrpeCommands(checks).matchAll(/^command\[(\w+)\]=".*"(\S+)(.*)$/gm)]

  test('run each check that looks at its own host', () => {
    expect(lines.map(([, name]) => name)).toEqual([
      'check_lvs_director',
      'check_ipvs_drift',
      'check_keepalived_config',
      'check_vip_conflict',
      'check_lvs_realserver',
      'lvs_status',
      'lvs_history',
      'lvs_describe',
      'lvs_boot',
      'lvs_readiness',
    ])
  })

  test.each(lines.map(([, name, path, words]) => ({ name, path, words })))('$name parses', line => {
    const check = checks.find(({ name }) => line.path === `/${name}`)
    expect(check?.name).toBe(line.name?.replace(/^lvs_.*/, 'check_lvs_cluster'))
    const words = line.words?.split(' ').filter(word => word !== '') ?? []
    if (check === undefined) return
    expect(textsOf(check.modes[0].options, words)).toMatchObject({ ok: true })
    expect(wordsOf(readCall(check, words), check)).toEqual(words)
  })
})

describe('the sudoers file', () => {
  const file = renderSudoers(checks)
  const lines = Object.values<FactSource>(factSources).flatMap(({ sudo = [] }) => sudo)

  test('contains every line of the table. Examples with an interface or address are comments', () => {
    const rules = file.split('\n').filter(line => /^#?nagios,nrpe ALL=/.test(line))
    const commands = rules.map(line => line.replace(/^.*NOPASSWD: \S+timeout -k 0.1 \d+ |\\/g, ''))
    expect(commands).toEqual(lines.map(line => line.replace(/^\S+timeout \d+ /, '')))
    for (const rule of rules) expect(rule.startsWith('#')).toBe(/eth0|192\.0\.2/.test(rule))
  })
})
