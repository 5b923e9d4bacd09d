import { describe, expect, test } from 'vitest'
import { check } from '../../../lib/checks/keepalived-config/check.ts'
import {
  accountsOf,
  type HasAccount,
  lintAccounts,
} from '../../../lib/checks/keepalived-config/host/gather/accounts.ts'
import { failure, type Outcome, success } from '../../../lib/host/probes/outcome.ts'
import type { Probes } from '../../../lib/host/probes/probes.ts'
import { formatHint } from '../../../lib/plugin/result/action.ts'
import { run } from '../../../lib/plugin/run/run.ts'
import { within } from '../../support/deadline.ts'
import { configFiles, goodConfig, mainPath, modelOf, probesOf } from '../../support/keepalived-config.ts'
import { probesThatAnswer } from '../../support/probes.ts'

const known = ['passwd root', 'passwd nobody', 'group root', 'group nogroup']
const has: HasAccount = (table, name) => Promise.resolve(success(known.includes(`${table} ${name}`)))
const lint = async (text: string, answer = has) =>
  (await lintAccounts(modelOf(text), answer)).map(({ rule, mark }) => `${rule} ${mark?.line}`)

const insecure = goodConfig.replace('    enable_script_security\n', '    # nothing\n')
const withNotify = (words: string, text = goodConfig) =>
  text.replace('    state MASTER', `    notify ${words}\n    state MASTER`)
const withScript = (lines: string, text = goodConfig) =>
  `${text}vrrp_script chk {\nscript "/bin/true 1"\n${lines}\n}\n`
const scriptUser = (words: string, text = goodConfig) =>
  text.replace('router_id lvs1', `router_id lvs1\nscript_user ${words}`)
const end = goodConfig.split('\n').length

// Compared with the messages of keepalived 2.2.7: "Unable to set default user", "Invalid user/group".
describe('the user of scripts', () => {
  test.each<[string, string, string[]]>([
    ['no scripts', goodConfig, []],
    ['without script security, root', withNotify('"/bin/true"', insecure), []],
    [
      'with it, keepalived_script, which no package creates',
      withNotify('"/bin/true"'),
      ['script-user-missing 6'],
    ],
    ['script_user', scriptUser('nobody', withNotify('"/bin/true"')), []],
    [
      'a script_user that does not exist',
      scriptUser('nosuch', withNotify('"/bin/true"')),
      ['script-user-missing 3'],
    ],
    [
      'one that does not exist, without script security',
      scriptUser('nosuch', withNotify('"/bin/true"', insecure)),
      ['script-user-missing 3'],
    ],
    ['one that no script uses', scriptUser('nosuch', withNotify('"/bin/true" nobody')), []],
    [
      'a group that does not exist',
      scriptUser('nobody nosuch', withNotify('"/bin/true"')),
      ['script-user-missing 3'],
    ],
    ['user and group of its own', withNotify('"/bin/true" nobody nogroup'), []],
    ['a user of its own that does not exist', withNotify('"/bin/true" nosuch'), ['script-user-missing 6']],
    [
      'an argument outside of the quotes, which another rule reports',
      scriptUser('nobody', withNotify('/bin/true MASTER')),
      [],
    ],
    ['a vrrp_script', withScript('user nosuch'), [`script-user-missing ${end + 2}`]],
    ['a vrrp_script with an existing user', withScript('user nobody'), []],
    [
      'a MISC_CHECK',
      goodConfig.replace(/TCP_CHECK \{.*?\}/s, 'MISC_CHECK {\nmisc_path "/bin/true"\nuser nosuch\n}'),
      ['script-user-missing 26'],
    ],
    [
      'a quorum script',
      goodConfig.replace('protocol TCP', 'protocol TCP\nquorum_up "/bin/true" nosuch'),
      ['script-user-missing 23'],
    ],
    [
      'a startup_script',
      goodConfig.replace('router_id lvs1', 'router_id lvs1\nstartup_script "/bin/true" nosuch'),
      ['script-user-missing 3'],
    ],
  ])('%s', async (_, text, expected) => {
    expect(await lint(text)).toEqual(expected)
  })

  test('each name is reported once, with all its scripts', async () => {
    const text = withScript('', withNotify('"/bin/true 2"'))
    expect(await lintAccounts(modelOf(text), has)).toMatchObject([
      {
        text: expect.stringMatching(/'keepalived_script'.* 2 scripts .*'\/bin\/true'/),
        related: [{ mark: { line: 6 } }],
      },
    ])
  })

  test('an account that cannot be found out is not reported as missing', async () => {
    const closed: HasAccount = () => Promise.resolve(failure('timeout', 'getent did not end'))
    expect(await lint(withNotify('"/bin/true" nosuch'), closed)).toEqual(['script-user-unseen 6'])
  })

  test('a hint contains only names that are safe in a command', async () => {
    const [found] = await lintAccounts(modelOf(withNotify('"/bin/true" -rf')), has)
    expect(formatHint(found?.hint) ?? '').not.toContain('-rf')
  })
})

describe('users and groups of this host', () => {
  const passwd = 'root:x:0:0:root:/root:/bin/bash\nnobody:x:65534:65534::/:/usr/sbin/nologin\n+ldap::::::\n'
  type Said = Outcome<{ exitCode: number | undefined }>
  async function ask(name: string, getent: Said, file: Outcome<string> = success(passwd)) {
    const asked: string[] = []
    const probes: Probes = {
      ...probesThatAnswer(failure('missing', 'not asked')),
      readFile: () => Promise.resolve(file.ok ? success(Buffer.from(file.value)) : file),
      command: (program, argv) => {
        asked.push([program, ...argv].join(' '))
        const rest = { signal: undefined, stdout: '', stderr: '', cut: false }
        return Promise.resolve(getent.ok ? success({ ...getent.value, ...rest }) : getent)
      },
    }
    const answer = await within(5, deadline => accountsOf(probes, deadline)('passwd', name))
    return { answer: answer.ok ? answer.value : answer.kind, asked }
  }
  const exit = (exitCode: number) => success({ exitCode })

  test('an account in the file exists, and getent is not asked', async () => {
    expect(await ask('nobody', exit(2))).toEqual({ answer: true, asked: [] })
  })
  test('an account of a directory exists', async () => {
    expect(await ask('ldap-user', exit(0))).toEqual({ answer: true, asked: ['getent passwd ldap-user'] })
  })
  test('an account in neither does not exist', async () => {
    expect((await ask('nosuch', exit(2))).answer).toBe(false)
    expect((await ask('nosuch', failure('missing', 'no getent'))).answer).toBe(false)
  })
  test('without an answer of the directory it is unknown', async () => {
    expect((await ask('nosuch', exit(1))).answer).toBe('malformed')
    expect((await ask('nosuch', failure('timeout', 'late'))).answer).toBe('timeout')
  })
  test.each(['65534', '-s', 'a b', ''])('getent is not asked for %j', async name => {
    expect(await ask(name, exit(0))).toEqual({ answer: false, asked: [] })
  })
  test('without the file getent is asked', async () => {
    const closed = failure('denied', 'closed')
    expect(await ask('nobody', exit(0), closed)).toMatchObject({ answer: true })
    expect(await ask('65534', exit(0), closed)).toEqual({ answer: 'denied', asked: [] })
  })
})

test('a script without a path is not checked if its user is unknown', async () => {
  const probes = probesOf({
    configs: { [mainPath]: success(configFiles(withNotify('logger', insecure))) },
    files: { '/usr/bin/logger': { mode: 0o755 } },
    contents: { '/etc/passwd': success('root:x:0:0::/root:/bin/sh\n') },
    commands: { getent: failure('timeout', 'getent did not end') },
  })
  const words = ['--config', mainPath, '--keepalived-version', '2.2.7']
  const { stdout } = await run(check, words, new AbortController().signal, { probes, colour: false })
  expect(stdout).toMatch(/^[^\n]* OK - .*\(not checked: the user of the scripts\)/)
})

test('no command creates the user of a notify script, because nothing reports that it lacks rights', async () => {
  const hintFor = async (text: string) => formatHint((await lintAccounts(modelOf(text), has))[0]?.hint)
  expect(await hintFor(withScript('user nosuch'))).toMatch(
    /^Restore the user.*If they need none, create it: useradd/,
  )
  const ofBoth = await hintFor(withNotify('"/bin/true"', withScript('')))
  expect(ofBoth).toContain('needs root')
  expect(ofBoth).not.toContain('useradd')
})
