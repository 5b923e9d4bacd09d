import { expect, test } from 'vitest'
import { lintSecurity } from '../../../lib/checks/keepalived-config/host/gather/script-security.ts'
import type { FileFacts } from '../../../lib/host/files/file-facts.ts'
import { failure, success } from '../../../lib/host/probes/outcome.ts'
import { goodConfig, modelOf, scriptFacts } from '../../support/keepalived-config.ts'

const changeable = [{ path: '/opt' }]
const staff = 50

/** The files of the host. Only those in /opt can be changed by others; those in /srv by the group staff. */
const files: Readonly<Record<string, Partial<FileFacts>>> = {
  '/usr/bin/killall': {},
  '/usr/bin/pidof': {},
  '/usr/bin/python3': {},
  '/bin/sh': {},
  '/opt/check': { changeable },
  '/opt/check.py': { changeable, mode: 0o644 },
  '/opt/haproxy.pid': { changeable, mode: 0o644 },
  '/srv/check': { changeable: [{ path: '/srv', group: staff }] },
}

/** The programs that another user can change, if keepalived runs this script. */
async function lint(script: string, { isRoot = true, hasMembers = false, security = '' } = {}) {
  const config = goodConfig.replace('    enable_script_security\n', security)
  const model = modelOf(`${config}vrrp_script chk {\n    script "${script}"\n}\n`)
  const look = (path: string) => {
    const found = files[path]
    return Promise.resolve(
      found === undefined ? failure('missing', 'no such file') : success({ ...scriptFacts, ...found }),
    )
  }
  const found = await lintSecurity(model, look, {
    runsAsRoot: () => Promise.resolve(isRoot),
    hasMembers: group => Promise.resolve(group === staff && hasMembers),
  })
  return found.map(({ rule, values }) => `${rule} ${values?.script}`)
}

test.each([
  ['killall -0 haproxy', []],
  ['/usr/bin/pidof haproxy', []],
  ['</dev/tcp/127.0.0.1/80', []],
  ["/bin/sh -c 'kill -0 $(cat /opt/haproxy.pid)'", []],
  ['/nosuch/check', []],
  ['/opt/check web', ['script-security /opt/check']],
  ["/bin/sh -c 'test -e /tmp/x || /opt/check web'", ['script-security /opt/check']],
  ['/usr/bin/python3 /opt/check.py /opt/haproxy.pid', ['script-security /opt/check.py']],
])('%s', async (script, expected) => {
  expect(await lint(script)).toEqual(expected)
})

test('a script that does not run as root gives nobody its power', async () => {
  expect(await lint('/opt/check', { isRoot: false })).toEqual([])
})

test('with enable_script_security keepalived refuses the script itself', async () => {
  expect(await lint('/opt/check', { security: '    enable_script_security\n' })).toEqual([])
})

test('a group without members can change nothing', async () => {
  expect(await lint('/srv/check')).toEqual([])
  expect(await lint('/srv/check', { hasMembers: true })).toEqual(['script-security /srv/check'])
})
