import { chmodSync, globSync, readFileSync, symlinkSync } from 'node:fs'
import { join } from 'node:path'
import { describe, expect, test } from 'vitest'
import { concealChecks, readExpected } from '../../../lib/checks/ipvs-drift/inputs/gather/config.ts'
import { readConfigFiles } from '../../../lib/host/keepalived-conf/probe/config-files.ts'
import { readFiles } from '../../../lib/host/keepalived-conf/read-config.ts'
import { startDeadline } from '../../../lib/plugin/run/clock.ts'
import { applyHabit, harmless, mistakes } from '../../checks/habits/habits.ts'
import { real, virtual, web } from '../../checks/ipvs-drift/situations.ts'
import { type Run, runProgram } from '../../support/binary.ts'
import { awks, type Director, extractConfig, makeDirector, project, savedTable } from './director.ts'

/** Keys with places in the file, or with details of health checks that check_ipvs_drift does not compare. */
const ignored = /^(?:\w*[mM]arks?|virtualHost|interface)$/

/** What check_ipvs_drift compares with the table. `error` if it cannot rely on the file. */
function readCompared(path: string, version: string): unknown {
  const deadline = startDeadline(60, new AbortController().signal)
  const files = readConfigFiles(path, 'd1', deadline, version)
  deadline.stop()
  if (!files.ok) return 'error'
  const { errors, virtualServers, global } = readExpected(files.value, readFiles(files.value))
  if (errors.length > 0) return 'error'
  const omit = (key: string, value: unknown): unknown =>
    key !== 'fwmark' && ignored.test(key) ? undefined : value
  return JSON.parse(JSON.stringify([virtualServers.map(concealChecks), global.nftablesIpvsStart], omit))
}

/** Runs the script, and expects that the check reads the same from its copy as from the original. */
async function expectSame(director: Director, config?: string, version: string = '2.2.7'): Promise<Run> {
  const run: Run = await director.run()
  const original: unknown = readCompared(config ?? join(director.path, 'keepalived.conf'), version)
  const copy: string = director.write('copy', extractConfig(run))
  expect(run.exitCode === 0 ? readCompared(copy, version) : 'error', run.stderr + run.stdout).toEqual(
    original,
  )
  return run
}

function expectFailure({ exitCode, stdout, stderr }: Run, words: string): void {
  expect({ isFailed: exitCode !== 0, stdout }).toEqual({ isFailed: true, stdout: '' })
  expect(stderr).toContain(words)
}

const onPort = (port: number | string): string => virtual(`192.0.2.10 ${port}`, real('192.0.2.11 80'))
const listPorts = (run: Run): string[] => extractConfig(run).match(/(?<=^virtual_server \S+ )\d+/gm) ?? []

/** Each secret contains `SECRET` or `4711`. */
const withSecrets: string = String.raw`# The password is SECRET
$PASSWORD=SECRET
$PIN=4711
$PORT=80
$CHECK= \
  MISC_CHECK { \
    misc_path "/bin/check -p SECRET" \
  }
global_defs {
  notification_email { SECRET@example.org }
  router_id SECRET
  lvs_sync_daemon eth0 VI_1 SECRET
  startup_script "/bin/start SECRET"
}
SSL { password 4711 }
vrrp_script check { script "/usr/bin/mysql -pSECRET { weight 4711 }" }
vrrp_instance VI_1 {
  authentication { auth_type PASS auth_pass 4711 }
  authentication {
    auth_pass $PIN
    auth_pass
    4711
  }
  notify "/bin/notify $PASSWORD"
}
auth_pass 4711
@d2 auth_pass SECRET
track_file SECRET {
  file /run/SECRET
}
virtual_server 192.0.2.10 $PORT { ! SECRET
  lb_kind DR#SECRET
  protocol TCP
  virtualhost SECRET.example.org
  quorum_up "/bin/up 4711"
  SECRET 4711
  4711
  real_server 192.0.2.11 80 { weight 2 notify_up "/bin/up 4711" }
  real_server 192.0.2.12 80 {
    notify_down /bin/down 4711 SECRET
    HTTP_GET { url { path /health?token=SECRET status_code 200 } }
    SSL_GET {
      url {
        path /SECRET/${'$'}{PIN}
        regex SECRET
        digest 47114711471147114711471147114711
      }
    }
  }
  real_server 192.0.2.13 80 {
    MISC_CHECK { misc_timeout 5 misc_path "/bin/check 4711" }
    MISC_CHECK {
      misc_path "/bin/check # 4711"
      user SECRET
      misc_dynamic
    }
    UDP_CHECK {
      payload 4711
      require_reply 4711
    }
    DNS_CHECK { name SECRET.example.org }
    SMTP_CHECK { helo_name SECRET }
    FILE_CHECK { track_file SECRET }
    $CHECK
  }
}
`

describe.each(awks)('lvs-copy with %s', awk => {
  test.each([
    ['LF', withSecrets],
    ['CRLF', withSecrets.replaceAll('\n', '\r\n')],
  ])('prints no secret of a file with %s', async (_, text) => {
    using director = makeDirector({ 'keepalived.conf': text }, { awk })
    const run: Run = await expectSame(director)
    expect(listPorts(run)).toEqual(['80'])
    expect(readCompared(join(director.path, 'copy'), '2.2.7')).not.toBe('error')
    expect(run.stdout.replaceAll(director.path, '') + run.stderr).not.toMatch(/SECRET|4711/)
  })

  test.each([
    ['a lost brace', withSecrets.replace('}\nauth_pass', 'auth_pass')],
    ['lost opening braces', withSecrets.replace(/^(\w.*) \{/gm, '$1')],
    ['lost quotes', withSecrets.replace(/"$/gm, '')],
    ['CR alone', withSecrets.replace(/^[#$].*\n/gm, '').replaceAll('\n', '\r')],
    ['a password after an include', 'include other.conf auth_pass SECRET\n'],
  ])('prints no secret despite %s', async (_, text) => {
    using director = makeDirector({ 'keepalived.conf': text }, { awk })
    const { stdout, stderr } = await director.run()
    expect((stdout + stderr).replaceAll(director.path, '')).not.toMatch(/SECRET|4711/)
  })

  test('follows includes', async () => {
    const files = {
      'keepalived.conf': `include conf.d/*.conf\ninclude none/*.conf\ninclude DIRECTORY/{b,a}.inc\n$NAME=it's $(id) \`id\`\ninclude $NAME\n@d2 include missing\n`,
      'conf.d/2.conf': onPort(3),
      'conf.d/1.conf': `${onPort(1)}include deep/n?sted # relative to this file\n`,
      'conf.d/.hidden.conf': onPort(99),
      'conf.d/deep/nested': 'virtual_server 192.0.2.10 2 { include ${_PWD}/../../pool\n}',
      pool: `lb_kind DR\nprotocol TCP\n${real('192.0.2.11 80')}`,
      'a.inc': 'virtual_server 192.0.2.10 5 {\ninclude pool\n}\n',
      'b.inc': onPort(4),
      "it's $(id) `id`": onPort(6),
    }
    using director = makeDirector(files, { awk })
    symlinkSync('/dev/null', join(director.path, 'conf.d/masked.conf'))
    expect(listPorts(await expectSame(director))).toEqual(['1', '2', '3', '4', '5', '6'])
  })

  test('applies conditions, definitions and sequences', async () => {
    const text: string = [
      `$SERVER= \\\n${onPort('${N}').trim().replaceAll('\n', ' \\\n')}`,
      '$LAST=3',
      '~SEQ(N,$LAST) $SERVER',
      '~SEQ(N, 0x10, -010, 8) $SERVER',
      '~LST(N, 21, 22) $SERVER',
      '~LST({A,B},{3,1},{4,2}) ~LST(N,${A}${B}) $SERVER',
      '@d1 $N=50\n@^d1 $N=51\n@d2 $N=52\n$SERVER',
      '@^d2 $N=60\n$SERVER\n',
    ].join('\n')
    using director = makeDirector({ 'keepalived.conf': text }, { awk })
    expect(listPorts(await expectSame(director)).join(' ')).toBe('1 2 3 16 8 21 22 31 42 50 60')
  })

  test.each<[string, Record<string, string>, string]>([
    ['no keepalived.conf', {}, 'keepalived.conf does not exist'],
    ['a missing include', { 'keepalived.conf': `include a\n${web}` }, 'keepalived.conf:1: the included file'],
    ['an included directory', { 'keepalived.conf': 'include a', 'a/b': web }, 'not a regular file'],
    ['a loop', { 'keepalived.conf': 'include d/a', 'd/a': 'include ../*.conf' }, 'includes itself'],
    ['a definition that uses itself', { 'keepalived.conf': '$A=$A $A\n$A' }, 'uses itself'],
    ['a wrong sequence', { 'keepalived.conf': '~SEQ(a,1,0,3) weight 1' }, 'sequence'],
    ['another network namespace', { 'keepalived.conf': `net_namespace lvs\n${web}` }, 'namespace'],
  ])('fails with %s', async (_, files, words) => {
    using director = makeDirector(files, { awk })
    expectFailure(await director.run(), words)
  })
})

describe('lvs-copy', () => {
  test('prints the table as it is, and ignores its arguments', async () => {
    using director = makeDirector({ 'keepalived.conf': web })
    const { stdout } = await director.run()
    expect(stdout.match(/(?<=^table ).*\n/gm)?.join('')).toBe(readFileSync(savedTable, 'utf8'))
    const env = { SSH_ORIGINAL_COMMAND: 'lvs-copy /etc/passwd', config: '/etc/passwd' }
    expect((await runProgram(['sh', director.script, '/etc/passwd'], { env })).stdout).toBe(stdout)
  })

  test('fails without the table', async () => {
    using director = makeDirector({ 'keepalived.conf': web }, { table: '/proc/net/no_ip_vs' })
    expectFailure(await director.run(), 'ip_vs is not loaded')
  })

  test.each([
    ['conf.d/web.conf', 0o000, 'cannot read'],
    ['conf.d', 0o000, 'cannot read'],
    ['conf.d', 0o111, 'cannot read'],
    ['conf.d/web.conf', 0o755, 'it is executable'],
  ])('fails if %s has the mode %o', async (name, mode, words) => {
    using director = makeDirector({ 'keepalived.conf': `${web}include conf.d/*`, 'conf.d/web.conf': web })
    chmodSync(director.path, 0o755)
    chmodSync(join(director.path, name), mode)
    // Root reads each file, unless it has no capabilities. Then it cannot change its user either.
    const hasCapabilities: boolean = !/^CapEff:\s*0+$/m.test(readFileSync('/proc/self/status', 'latin1'))
    const run: Run = await runProgram(['sh', director.script], hasCapabilities ? { user: 'nobody' } : {})
    chmodSync(join(director.path, name), 0o755)
    expectFailure(run, words)
  })

  test('reads a file as keepalived 1.3.5 does: no @ID without -i, and braces in a password', async () => {
    const text = `vrrp_instance a {\nauthentication {\nauth_pass a{b\n}\n}\n@^d2 include missing\ninclude "web"\n`
    using director = makeDirector({ 'keepalived.conf': text, web }, { version: '1.3.5', id: '' })
    expect(listPorts(await director.run())).toEqual(['80'])
  })
})

describe.each(awks)('the copy of %s', awk => {
  const configs: string[] = globSync(
    ['test/fixtures/{keepalived/{valid,probes},drift/*}/*.conf', 'test/scenarios/shapes/*/lvs1.conf'],
    { cwd: project },
  ).sort()
  test.each(configs)('keeps all that the check compares of %s', async name => {
    const config: string = join(project, name)
    using director = makeDirector({}, { config, awk })
    await expectSame(director, config)
  })

  test.each(Object.entries({ ...harmless, ...mistakes }))('keeps it with %s', async (_, habit) => {
    using director = makeDirector({ 'keepalived.conf': applyHabit(habit) }, { awk })
    await expectSame(director)
  })
})
