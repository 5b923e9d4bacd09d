import { execFileSync } from 'node:child_process'
import { readFileSync } from 'node:fs'
import { expect, test } from 'vitest'
import { readNrpeLines, splitNrpeFile } from '../../../../lib/cluster/agent/nrpe-lines.ts'
import { planAllowedHosts } from '../../../../lib/cluster/commands/permissions/allowed-hosts.ts'
import { makeDirectory } from '../../../support/temporary.ts'

const header = '# Made by lvs-checks objects for the cluster lvs (nrpe): you may edit it.\n'
const ours = `${header}allowed_hosts=192.0.2.100,2001:db8::/64\n`
const added = ',192.0.2.100,2001:db8::/64'

test.each([
  ['a plain line', 'allowed_hosts=::1\n', `allowed_hosts=::1${added}\n`],
  ['no line feed', 'allowed_hosts=::1', `allowed_hosts=::1${added}`],
  ['CRLF and blanks', ' allowed_hosts=a, b \r\n', ` allowed_hosts=a, b${added} \r\n`],
  [
    'several lines, and a comment',
    `allowed_hosts=a${added}\nallowed_hosts=b\n#allowed_hosts=c\n`,
    `allowed_hosts=a${added}\nallowed_hosts=b${added}\n#allowed_hosts=c\n`,
  ],
  ['a network', 'allowed_hosts=192.0.2.0/24\n', 'allowed_hosts=192.0.2.0/24,2001:db8::/64\n'],
  ['a similar address', 'allowed_hosts=192.0.2.10\n', `allowed_hosts=192.0.2.10${added}\n`],
])('the commands edit the last line of the site: %s', (_, before, after) => {
  using folder = makeDirectory()
  const paths: string[] = [folder.write("site's.cfg", before), folder.write('ours.cfg', ours)]
  const plan = () => planAllowedHosts(paths.flatMap(path => splitNrpeFile(path, readFileSync(path, 'utf8'))))
  execFileSync('sh', ['-ec', plan().commands.join('\n')])
  expect(paths.map(path => readFileSync(path, 'utf8'))).toEqual([after, ours.replace('allowed', '#allowed')])
  expect(plan()).toEqual({ problems: [], commands: [] })
})

test('our line stays if it is the only one, because NRPE would answer all hosts', () => {
  const lines = [...splitNrpeFile('/a', '#allowed_hosts=a\n'), ...splitNrpeFile('/b', ours)]
  expect(planAllowedHosts(lines)).toEqual({ problems: [], commands: [] })
})

test('a line without room is a problem without a command', () => {
  const site: string = `allowed_hosts=${'192.0.2.1,'.repeat(202)}`
  const { problems, commands } = planAllowedHosts([
    ...splitNrpeFile('/a', site),
    ...splitNrpeFile('/b', ours),
  ])
  expect(problems[0]?.effect).toMatch(/shorten line 1/)
  expect(commands).toEqual([])
})

test('the last line is the one that NRPE reads last', async () => {
  const files: Record<string, string> = {
    '/etc/nagios/nrpe.cfg': 'allowed_hosts=a\ninclude_dir=/d/\r\ninclude=/missing.cfg',
    '/d/site.cfg': 'allowed_hosts=c',
    '/d/site/more.cfg': 'allowed_hosts=b',
    '/d/z.cfg': ours,
  }
  const lines = await readNrpeLines({
    read: async path => files[path],
    list: async () => Object.keys(files).slice(1),
  })
  expect(planAllowedHosts(lines).addition?.path).toBe('/d/site.cfg')
})
