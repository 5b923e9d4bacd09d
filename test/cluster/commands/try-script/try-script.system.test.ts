import { existsSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { afterAll, beforeAll, expect, test } from 'vitest'
import { type Run, type RunOptions, runBinary } from '../../../support/binary.ts'
import type { Host } from '../../../support/hosts/host.ts'
import { makeHost } from '../../../support/hosts/namespaces.ts'
import { need } from '../../../support/need.ts'
import { until } from '../../../support/until.ts'
import { logOf } from '../../../support/vrrp.ts'

const folder = '/etc/keepalived'
const files: Readonly<Record<string, string>> = {
  record: `#!/bin/sh
{ id -u; id -G; umask; pwd -P; readlink /proc/$$/fd/0; cat /proc/$$/cmdline; sort -z /proc/$$/environ; } >/run/out/new
mv /run/out/new /run/out/record
`,
  own: '#!/bin/sh\nprintf "a\\033b\\n" >/dev/fd/2\nseq 5000\necho $TOKEN\nprobe\n',
  slow: '#!/bin/sh\nsleep 60\n',
  stops: '#!/bin/sh\ntouch /run/out/stops\n[ -e /run/broken ] && killall keepalived\nexit 0\n',
  check_absent: '#!/bin/sh\npgrep absent\n',
  bare: 'exit 1\n',
}

/** The line of each script, and whether keepalived counts a success. */
const scripts: Readonly<Record<string, readonly [line: string, succeeds: boolean]>> = {
  record: [`${folder}/record 'two words' $HOME *"\nuser nobody daemon`, true],
  own: [`${folder}/own"`, false],
  slow: [`${folder}/slow"\ntimeout 1`, false],
  stops: [`${folder}/stops"`, true],
  itself: [`${folder}/check_absent"`, true],
  bare: [`${folder}/bare"`, true],
  pidof: ['/usr/bin/pidof keepalived"', false],
  env: ['/usr/bin/env /usr/bin/pidof keepalived"', true],
  redirected: ['/usr/bin/pgrep keepalived >/dev/null"', false],
}

const config = `global_defs {
script_user root
enable_script_security
}
${Object.entries(scripts)
  .map(([name, [line]]) => `vrrp_script ${name} {\ninterval 600\nscript "${line}\n}`)
  .join('\n')}
vrrp_script closed {
script "${folder}/closed"
user nobody
}
vrrp_instance WEB {
interface eth0
virtual_router_id 51
virtual_ipaddress {
192.0.2.10
}
track_script {
${Object.keys(scripts).join('\n')}
closed
}
}
`

need(
  'netns',
  'keepalived',
  'busybox',
  'setpriv',
  'binaries',
)('try-script and the real keepalived', () => {
  let host: Host
  const tryScript = (words: readonly string[], options: RunOptions = {}): Promise<Run> =>
    runBinary('lvs-checks', ['try-script', ...words], { inside: host.enter, ...options })
  const findVerdict = (name: string): string | undefined =>
    new RegExp(`VRRP_Script\\(${name}\\) (\\w+)`).exec(logOf(host))?.[1]

  beforeAll(async () => {
    host = await makeHost('d1')
    for (const [name, text] of Object.entries(files))
      writeFileSync(host.path(`${folder}/${name}`), text, { mode: 0o755 })
    writeFileSync(host.path(`${folder}/closed`), '#!/bin/sh\n', { mode: 0o700 })
    writeFileSync(host.path(`${folder}/keepalived.conf`), config)
    await host.shell(`mkdir -m 777 /run/out /run/own; cp /usr/bin/true /run/own/probe
      ip link add eth0 type veth peer name eth1; ip link set eth0 up; ip link set eth1 up
      ip address add 192.0.2.1/24 dev eth0
      env -i PATH=/usr/sbin:/usr/bin 'ONLY=for keepalived' keepalived --vrrp --log-detail`)
    await until('a result of each script', () => Object.keys(scripts).every(findVerdict) || undefined, 60)
  }, 90_000)
  afterAll(() => host[Symbol.asyncDispose]())

  test('a script sees the same user, groups, umask, directory, input, words and environment', async () => {
    const path: string = host.path('/run/out/record')
    const underKeepalived: string = readFileSync(path, 'utf8')
    expect(underKeepalived).toMatch(/^65534\n1\n0177\n\/\n\/dev\/null\n.*two words.*ONLY=for keepalived/s)
    rmSync(path)
    expect(await tryScript(['record'], { env: { MINE: '1' }, cwd: '/usr' })).toMatchObject({ exitCode: 0 })
    expect(readFileSync(path, 'utf8')).toBe(underKeepalived)
  })

  test.each([
    ['slow', 'reached its time limit of 1 s, and was ended by SIGTERM'],
    ['itself', 'finds itself'],
    ['pidof', 'runs killall5 instead of pidof'],
    ['env', 'exited with 0'],
    ['redirected', 'gets the redirection as an argument'],
  ])('%s has the result that keepalived logs', async (name, words) => {
    const succeeds: boolean = findVerdict(name) === 'succeeded'
    expect(succeeds).toBe(scripts[name]?.[1])
    expect(await tryScript([name])).toMatchObject({
      exitCode: succeeds ? 0 : 2,
      stdout: expect.stringContaining(words),
    })
  })

  test('it shows the output within limits, and what only the shell has', async () => {
    const { stdout } = await tryScript(['own'], {
      env: { PATH: '/run/own:/usr/sbin:/usr/bin', TOKEN: 'hunter2' },
    })
    for (const words of [
      'exited with 127',
      'WEB into the FAULT state',
      'a\\x1bb',
      'bytes in all',
      'PATH lacks probe',
      'TOKEN is not set',
    ])
      expect(stdout).toContain(words)
    expect(stdout).not.toMatch(/hunter2|4999/)
  })

  test('it does not run what keepalived does not run', async () => {
    expect(logOf(host)).toMatch(/closed' is not executable for uid:gid/)
    expect(await tryScript(['closed'])).toMatchObject({
      exitCode: 3,
      stdout: expect.stringContaining('nobody may not run'),
    })
    expect(findVerdict('bare')).toBe('succeeded')
    expect(await tryScript(['bare'])).toMatchObject({
      exitCode: 3,
      stdout: expect.stringContaining('counts this as a success'),
    })
  })

  test('a script that stops keepalived needs root and an option', async () => {
    const trace: string = host.path('/run/out/stops')
    rmSync(trace)
    expect((await tryScript([])).stdout).toMatch(/^stops +\/etc\/keepalived\/stops \(tracked by WEB\)$/m)
    expect((await tryScript(['stops'])).stdout).toContain('use --may-stop-keepalived')
    expect((await tryScript(['stops', '--may-stop-keepalived'], { user: 'nobody' })).stdout).toContain(
      'only root',
    )
    expect(existsSync(trace)).toBe(false)
    expect(await tryScript(['stops', '--may-stop-keepalived'])).toMatchObject({ exitCode: 0 })
    expect(existsSync(trace)).toBe(true)
  })
})
