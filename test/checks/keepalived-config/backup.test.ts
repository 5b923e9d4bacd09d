import { copyFileSync, linkSync, mkdirSync, symlinkSync } from 'node:fs'
import { expect, test } from 'vitest'
import { backupPathOf, compareBackup, compareWithBackup } from '../../../lib/checks/shared/backup/gather.ts'
import { runCheck } from '../../../lib/cluster/registry.ts'
import { success } from '../../../lib/host/probes/outcome.ts'
import { realProbes } from '../../../lib/host/probes/real-probes.ts'
import { within } from '../../support/deadline.ts'
import { probesThatAnswer } from '../../support/probes.ts'
import { makeDirectory } from '../../support/temporary.ts'

const text = 'global_defs {\n    router_id lvs1\n}\n'

test.each([
  ['the same', text, { verdict: 'equal' }],
  ['CR LF', text.replaceAll('\n', '\r\n'), { verdict: 'line ends' }],
  ['CR', text.replaceAll('\n', '\r'), { verdict: 'line ends' }],
  ['a byte order mark', `\ufeff${text}`, { verdict: 'line ends' }],
  ['both', `\ufeff${text.replaceAll('\n', '\r\n')}`, { verdict: 'line ends' }],
  ['no line end at the end', text.trimEnd(), { verdict: 'line ends' }],
  ['another line', text.replace('lvs1', 'lvs2'), { verdict: 'differs', line: 2 }],
  ['a blank more', text.replace('{', '{ '), { verdict: 'differs', line: 1 }],
  ['a line less', text.replace('}\n', ''), { verdict: 'differs', line: 3 }],
  ['a line more', `${text}# x\n`, { verdict: 'differs', line: 4 }],
  ['nothing', '', { verdict: 'differs', line: 1 }],
])('%s', (_, backup, expected) => {
  expect(compareBackup(Buffer.from(text), Buffer.from(backup))).toEqual(expected)
})

test.each([
  ['/etc/keepalived/keepalived.conf', '/backup/keepalived.conf'],
  ['/etc/keepalived/conf.d/web.conf', '/backup/conf.d/web.conf'],
  ['/srv/shared.conf', '/backup/srv/shared.conf'],
])('in a directory: %s', (file, expected) => {
  expect(backupPathOf(file, '/etc/keepalived', '/backup')).toBe(expected)
})

test.each([
  ['file', '/etc/keepalived/../keepalived/keepalived.conf'],
  ['directory', '/etc/keepalived/'],
])('the checked file is not its own backup: a %s', async (type, backup) => {
  const files = [{ identity: '/etc/keepalived/keepalived.conf', text }]
  const probes = probesThatAnswer(success({ type }) as never)
  expect(await within(5, deadline => compareWithBackup(files, backup, probes, deadline))).toMatchObject({
    ok: false,
    text: expect.stringContaining('itself'),
  })
})

/** Saves the files of a director, except `odd`, which gets another treatment. Returns the output about the backup. */
async function checkBackup(
  odd: string,
  treat: (from: string, to: string) => void,
  backup: string,
): Promise<string> {
  using directory = makeDirectory()
  const { path } = directory
  const files: Record<string, string> = {
    'keepalived.conf': `include web.conf\n`,
    'web.conf': `virtual_server 192.0.2.10 80 {\nreal_server 192.0.2.11 80 {\nMISC_CHECK {\nmisc_path "/bin/sh ${path}/etc/check 80"\n}\n}\n}\n`,
    check: 'exit 0\n',
  }
  for (const name of ['etc', 'backup']) mkdirSync(`${path}/${name}`)
  for (const [name, content] of Object.entries(files)) {
    const used: string = directory.write(`etc/${name}`, content, 0o644)
    if (name === odd) treat(used, `${path}/backup/${name}`)
    else directory.write(`backup/${name}`, content)
  }
  const argv = [
    'check_keepalived_config',
    '-f',
    `${path}/etc/keepalived.conf`,
    '--backup',
    `${path}/${backup}`,
    '-v',
  ]
  const { stdout } = await runCheck(argv, new AbortController().signal, { probes: realProbes, colour: false })
  return stdout.replaceAll(`${path}/`, '')
}

test.each(['backup', 'backup/keepalived.conf'])('--backup %s covers includes and scripts', async backup => {
  expect((await checkBackup('', () => {}, backup)).match(/is identical to/g)).toHaveLength(3)
  for (const name of ['web.conf', 'check'])
    expect(await checkBackup(name, () => {}, backup)).toContain(`backup/${name} does not exist`)
})

test('a script is not its own backup', async () => {
  const copy = (used: string) => copyFileSync(used, `${used}.bak`)
  expect(await checkBackup('keepalived.conf', copy, 'etc/keepalived.conf.bak')).toMatch(
    /etc\/check has no backup: \S+ does not exist/,
  )
})

test.each([
  ['symbolic', symlinkSync],
  ['hard', linkSync],
])('a %s link is no backup', async (_, link) => {
  for (const name of ['keepalived.conf', 'web.conf', 'check'])
    expect(await checkBackup(name, link, 'backup')).toContain(
      `etc/${name} has no backup: backup/${name} leads to`,
    )
})
