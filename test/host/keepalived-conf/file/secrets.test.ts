import fc from 'fast-check'
import { expect, test } from 'vitest'
import { maskSecrets } from '../../../../lib/host/keepalived-conf/file/secrets.ts'

/** The secret is in «». */
function expectHidden(mask: (text: string) => string, marked: string): void {
  expect(mask(marked.replace(/[«»]/g, ''))).toBe(marked.replace(/«.*»/, '********'))
}

test.each([
  '    auth_pass «hunter2»',
  'auth_pass «hun#ter2 # x»',
  'auth_pass "«hun ter2»"',
  'authentication { auth_type PASS auth_pass «hunter2» }',
  'auth_type PASS «hunter2»',
  'auth_pas «hunter2»',
  '# old: auth_pass «hunter2»',
  '$X=«hunter2»',
  '$X = «hunter2»',
  'misc_path "/bin/check «-u mon:hunter2 -v»"',
  'script "env «PGPW=hunter2 psql»"',
  'misc_pth /bin/check «-phunter2»',
  'notify_up "/bin/x «hunter2»" nobody nogroup',
  'path «http://monitor:hunter2@192.0.2.11/»',
  'path /health?«k=hunter2»',
  'auth_hmac «sha256 hunter2»',
  ...[
    'auth_type PASS',
    'passive 1',
    'notify "/bin/x" root',
    'url { path /a status_code 200 }',
    'authentication {',
    '',
  ],
])('a line of keepalived.conf: %s', marked => expectHidden(maskSecrets, marked))

test('a password after auth_pass is hidden in any line', () => {
  fc.assert(
    fc.property(fc.string({ maxLength: 40 }), fc.stringMatching(/^[A-Z0-9]{8}$/), (before, secret) => {
      fc.pre(!before.includes(secret))
      expect(maskSecrets(`${before} auth_pass ${secret}`)).not.toContain(secret)
    }),
  )
})
