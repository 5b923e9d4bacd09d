import { expect, test } from 'vitest'
import { runCheck } from '../../../lib/cluster/registry.ts'
import { success } from '../../../lib/host/probes/outcome.ts'
import type { Probes } from '../../../lib/host/probes/probes.ts'
import { realProbes } from '../../../lib/host/probes/real-probes.ts'
import { quoteMatch } from '../../security/secrets/plant.ts'
import { goodConfig } from '../../support/keepalived-config.ts'
import { makeDirectory } from '../../support/temporary.ts'

/** Ways to write a secret, most of them wrong. */
const spellings = [
  'auth_pass @',
  'auth_pass "@',
  'auth_pass=@',
  'auth_pass\n@',
  'auth_type @',
  'auth_pass one @',
  'auth_pass @ {',
  'priority 90 auth_pass @',
  'authentication auth_type PASS auth_pass @',
  'authentication {\n@\n}',
  'authentication\npasword @',
  'auth_hmac {\nkey @\nkey 2 @\n}',
  'auth_hmac { key 1 @ }',
  '$A=@\n$B=$A\nauth_pass $B more',
  '$A=auth_pass\n$A @',
  '~LST(A,@) authentication $A',
  '$A=check -p@\nMISC_CHECK {\nmisc_path $A\n}',
  'MISC_CHECK {\nmisc_path /no/check -u mon -p @\n}',
  'MISC_CHECK {\nmisc_path "/no/check -u mon:@"\nmisc_path "/no/check @"\nuser no-such-user\n}',
  'MISC_CHECK {\nmisc_path "/no/check \\\n@"\n}',
  'vrrp_script chk {\nscript "PGPW=@ /no/check"\n}',
  'vrrp_script chk {\nscrpt "/no/check @\n}',
  'notify_master /no/check @',
  'notify_up "/no/check" -p@',
  `notify "/no/check ${'x'.repeat(998)} @"`,
  'HTTP_GET {\nurl {\npath /health?k=@\npath /other?k=@\n}\n}',
]
/** All begin with `zqj` and end with `xvw`. keepalived cuts some of them into pieces. */
const secrets = ['zqjxvw', 'Zqj4#xvw', 'ZQJ$XVW', 'zqj{xvw}', `zqjü${'7'.repeat(90)}'xvw`]

const lines = goodConfig.split('\n')
const blocks = new Map(
  lines.flatMap((line, at) => (line.endsWith('{') ? [[line.trim().split(' ')[0], at]] : [])),
)
/** The top level, and the first line of one block of each kind. */
const places = [0, ...blocks.values().map(at => at + 1)]

/** Otherwise each of the thousands of calls would search the processes of this machine for a keepalived. */
const probes: Probes = {
  ...realProbes,
  listDirectory: async (path, limit) =>
    path === '/proc' ? success([]) : realProbes.listDirectory(path, limit),
}

test.each(spellings)('the secret in %j is in no output, in any block', async spelling => {
  using folder = makeDirectory()
  const leaks = new Set<string>()
  for (const secret of secrets) {
    for (const at of places) {
      const text = lines
        .toSpliced(
          at,
          0,
          spelling.replaceAll('@', () => secret),
        )
        .join('\n')
      const words = ['check_keepalived_config', '--config', folder.write('keepalived.conf', text), '-vvv']
      const { stdout } = await runCheck(words, new AbortController().signal, { probes, colour: false })
      expect(stdout).toContain('facts: ')
      const leak = quoteMatch(stdout.replaceAll(folder.path, ''), /zqj|xvw/i)
      if (leak !== undefined) leaks.add(leak)
    }
  }
  expect([...leaks].slice(0, 3)).toEqual([])
})
