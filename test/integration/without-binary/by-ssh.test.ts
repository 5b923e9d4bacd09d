/** check_ipvs_drift_by_ssh with a stand-in for ssh, which can break a copy. test/docs/ has the real one. */
import { mkdirSync, readdirSync } from 'node:fs'
import { join } from 'node:path'
import { describe, expect, test } from 'vitest'
import { type Run, runBinary, runProgram, usualPath } from '../../support/binary.ts'
import { makeDirector, project, scripts } from './director.ts'

const fixtures: string = join(project, 'test/fixtures/drift')
const healthy: readonly string[] = ['-H', 'lvs1', '--', '--ignore', '10.99.0.100:25']

/** @param ssh the lines of the stand-in, in which `copy` runs the script of the director */
async function check(
  ssh: string,
  argv: readonly string[] = healthy,
  scene: string = 'running',
): Promise<Run> {
  const [config, table] = [join(fixtures, scene, 'keepalived.conf'), join(fixtures, scene, 'proc.txt')]
  using director = makeDirector({}, { config, table })
  director.write('bin/ssh', `#!/bin/sh\ncopy() { sh ${director.script}; }\n${ssh}\n`, 0o755)
  const TMPDIR: string = join(director.path, 'tmp')
  mkdirSync(TMPDIR)
  const env = { PATH: `${director.path}/bin:${project}/dist:${usualPath}`, TMPDIR }
  const run: Run = await runProgram([join(scripts, 'check_ipvs_drift_by_ssh'), ...argv], { env })
  expect({ stderr: run.stderr, left: readdirSync(TMPDIR) }).toEqual({ stderr: '', left: [] })
  return run
}

describe('check_ipvs_drift_by_ssh', () => {
  test.each(['running', 'server-failed', 'kinds-of-trouble'])(
    'prints the same as the check with the original files: %s',
    async scene => {
      const config: string = join(fixtures, scene, 'keepalived.conf')
      const files = [
        '--config',
        config,
        '--table',
        'ip_vs',
        '--config-id',
        'd1',
        '--keepalived-version',
        '2.2.7',
      ]
      const table: string = join(fixtures, scene, 'proc.txt')
      const original: Run = await runBinary('check_ipvs_drift', ['-v', ...files.with(3, table)])
      const copied: Run = await check('copy', ['-H', 'lvs1', '--', '-v'], scene)
      const shorten = ({ stdout }: Run): string =>
        stdout
          .replaceAll(table, 'ip_vs')
          .replaceAll(`${fixtures}/${scene}/keepalived.conf`, 'keepalived.conf')
      expect([copied.exitCode, shorten(copied)]).toEqual([original.exitCode, shorten(original)])
    },
  )

  test('names the line on the director, not that of the copy', async () => {
    const config = '# 1\\n# 2\\nvirtual_server 192.0.2.10 80 {\\n'
    const edit = 'sed "s|^config=.*|config=$TMPDIR/../k.conf|" "$TMPDIR/../lvs-copy"'
    const { stdout } = await check(`printf '${config}' >"$TMPDIR/../k.conf"; ${edit} | sh`, ['-H', 'lvs1'])
    expect(stdout).toMatch(/\/k\.conf:3 has no closing brace/)
    expect(stdout).not.toMatch(/line \d|keepalived\.conf:\d/)
  })

  test('passes on the options, and ignores what a login script prints', async () => {
    const { exitCode, stdout } = await check('echo Welcome; echo Warning >&2; copy')
    expect(exitCode, stdout).toBe(0)
  })

  test.each([
    [
      'a refused key',
      'echo "Permission denied | (publickey)." >&2; exit 255',
      'Permission denied  (publickey)',
    ],
    ['a failure after a whole copy', 'copy; exit 1', 'status 1'],
    ['an empty copy', ':', 'empty'],
    ['a copy without its last line', "copy | sed '$d'", 'incomplete'],
    ['a copy that ends in the configuration', 'copy | sed -n 1,20p', 'incomplete'],
    ['a copy without the table', 'copy | grep -v ^table', 'incomplete'],
    ['an empty file as the table', "copy | sed 's/^table.*/table /'", 'ip_vs'],
    ['an empty configuration', 'copy | grep -v ^config', 'no virtual server'],
    ['an include in the copy', "copy | sed '1a config { include /etc/passwd # a:1'", 'not from lvs-copy'],
    ['endless output', 'yes', 'cannot copy'],
  ])('is UNKNOWN with %s', async (_, ssh, words) => {
    const { exitCode, stdout } = await check(ssh)
    expect(stdout).toMatch(/^IPVS DRIFT UNKNOWN - /)
    expect(stdout).toContain(words)
    expect(exitCode).toBe(3)
  })

  test.each([
    [['-H', 'lvs1', '-t', '1'], 'within 1 s'],
    [['-H', 'lvs1', '-t', '0'], '-t needs'],
    [['--help'], 'Usage'],
    [[], '-H is missing'],
  ])('is UNKNOWN with %j and a director that hangs', async (argv, words) => {
    const { exitCode, stdout } = await check('exec sleep 60', argv)
    expect([exitCode, stdout]).toEqual([3, expect.stringContaining(words)])
  })
})
