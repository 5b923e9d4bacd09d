import { describe, expect, test } from 'vitest'
import { fromFiles, instance, pair, script, virtualServer, whatIf } from './support.ts'

const tracking = (weight: string, lines = '') =>
  pair(priority => script('chk_haproxy', weight) + instance({ priority, tracks: 'chk_haproxy', lines }))
const servers = ['192.0.2.21', '192.0.2.22']
const healthy = pair(
  priority => script('chk', 'weight -60') + instance({ priority, tracks: 'chk' }) + virtualServer(servers),
)
const edited = (from: string, to: string) => ({
  ...healthy,
  'new.conf': healthy['lvs2.conf'].replace(from, to),
})
const group = (lines: string) => `vrrp_sync_group G {\n  group {\n    VI_1\n    VI_2\n  }\n  ${lines}\n}\n`
const grouped = (lines: string) =>
  pair(
    priority =>
      script('chk', 'weight -60') +
      group(lines) +
      instance({ priority, tracks: 'chk' }) +
      instance({ name: 'VI_2', id: 52, priority, vip: '192.0.2.11' }),
  )
const unicast = (own: number, peers: readonly number[]) =>
  instance({
    priority: 200 - 10 * own,
    lines: `unicast_src_ip 192.0.2.${own}\n  unicast_peer {\n${peers.map(each => `192.0.2.${each}\n`).join('')}}`,
  })
const strictOn = (names: readonly string[], more = '', line = 'strict_mode') =>
  pair((priority, name) => instance({ priority, lines: names.includes(name) ? line : '' }) + more)
const failScript = ['--fail', 'lvs1:chk_haproxy']

/** The files, the question and the exit code. */
const cases: Record<string, readonly [Record<string, string>, readonly string[], number]> = {
  'a healthy pair': [healthy, [], 0],
  'a file of HAProxy': [
    { ...healthy, 'new.cfg': 'global\n daemon\nlisten shop\n bind :80\n' },
    ['--reload', 'lvs2=@new.cfg'],
    3,
  ],
  'a file of nginx': [
    { ...healthy, 'new.conf': 'events {}\nhttp {\n}\n' },
    ['--reload', 'lvs2=@new.conf'],
    3,
  ],
  'a file of nginx with includes': [
    { ...healthy, 'new.conf': 'include /nowhere/mime.types;\nserver\n{\n listen 80;\n}\n' },
    ['--reload', 'lvs2=@new.conf'],
    3,
  ],
  'a part of a file of HAProxy': [
    { ...healthy, 'new.cfg': 'frontend shop # public\n bind :80\n' },
    ['--reload', 'lvs2=@new.cfg'],
    3,
  ],
  'the MASTER dies': [healthy, ['--fail', 'lvs1'], 0],
  'its interface goes down': [healthy, ['--fail', 'lvs1:eth0'], 0],
  'a real server dies': [healthy, ['--fail', '192.0.2.21'], 0],
  'the MASTER is stopped': [healthy, ['--stop', 'lvs1'], 0],
  'both directors fail': [healthy, ['--fail', 'lvs1', '--fail', 'lvs2:eth0'], 2],
  'the script fails on both': [healthy, ['--fail', 'lvs1:chk', '--fail', 'lvs2:chk'], 2],
  'a small weight': [tracking('weight -20'), [], 2],
  'a small positive weight': [tracking('weight 20'), failScript, 2],
  'a declared preference': [tracking('weight -20'), [...failScript, '--preference', 'chk_haproxy'], 0],
  'a small weight beside a tracker that works': [
    pair(
      priority =>
        script('chk', '') +
        script('chk_cache', 'weight -5') +
        instance({ priority, tracks: 'chk\nchk_cache' }),
    ),
    ['--fail', 'lvs1:chk_cache'],
    2,
  ],
  'nopreempt with a weight': [tracking('weight -60', 'nopreempt'), failScript, 2],
  'nopreempt without a weight': [tracking('', 'nopreempt'), failScript, 0],
  'a preempt_delay of a minute': [tracking('weight -60', 'preempt_delay 60'), failScript, 1],
  'a preempt_delay of five minutes': [tracking('weight -60', 'preempt_delay 300'), failScript, 2],
  'a slow script': [tracking('interval 20\nfall 3'), failScript, 1],
  'a weight in a sync group': [grouped(''), ['--fail', 'lvs1:chk', '--keepalived-version', '2.2.7'], 2],
  'a member that does not track': [grouped('sync_group_tracking_weight'), ['--fail', 'lvs1:chk'], 2],
  'a split brain from the start': [pair(priority => instance({ priority, id: priority })), [], 2],
  'two standbys that do not hear each other': [
    { 'lvs1.conf': unicast(1, [2, 3]), 'lvs2.conf': unicast(2, [1]), 'lvs3.conf': unicast(3, [1]) },
    ['--fail', 'lvs1'],
    2,
  ],
  'two standbys with the same priority': [
    { ...healthy, 'lvs3.conf': healthy['lvs2.conf'] },
    ['--fail', 'lvs1'],
    0,
  ],
  'one of them lacks the virtual server': [
    { ...healthy, 'lvs3.conf': script('chk', 'weight -60') + instance({ tracks: 'chk' }) },
    ['--fail', 'lvs1'],
    2,
  ],
  'a standby without the instance': [
    { ...healthy, 'lvs2.conf': instance({ id: 9, vip: '192.0.2.9' }) },
    ['--fail', 'lvs1'],
    2,
  ],
  'a standby in strict mode': [strictOn(['lvs2']), ['--fail', 'lvs1'], 2],
  'a standby with no_accept': [strictOn(['lvs2'], '', 'no_accept'), ['--stop', 'lvs1'], 2],
  'a standby in strict mode that accepts packets': [
    pair((priority, name) =>
      instance({ priority, lines: `version 3\naccept\n${name === 'lvs2' ? 'strict_mode' : ''}` }),
    ),
    ['--fail', 'lvs1'],
    0,
  ],
  'strict mode, but no known service': [strictOn(['lvs1', 'lvs2']), ['--fail', 'lvs1'], 3],
  'a virtual server in strict mode': [
    strictOn(['lvs1', 'lvs2'], virtualServer(servers)),
    ['--fail', 'lvs1'],
    2,
  ],
  'a reload that adds strict mode to the MASTER': [
    { ...strictOn([]), 'new.conf': strictOn(['lvs1'])['lvs1.conf'] },
    ['--reload', 'lvs1=@new.conf'],
    2,
  ],
  'a reload that adds it to the standby': [
    { ...strictOn([]), 'new.conf': strictOn(['lvs2'])['lvs2.conf'] },
    ['--reload', 'lvs2=@new.conf'],
    1,
  ],
  'a reload that removes it from the MASTER': [
    {
      ...strictOn(['lvs1'], virtualServer(servers)),
      'new.conf': strictOn([], virtualServer(servers))['lvs1.conf'],
    },
    ['--reload', 'lvs1=@new.conf'],
    3,
  ],
  'a reload that removes it from the standby': [
    { ...strictOn(['lvs2']), 'new.conf': strictOn([])['lvs2.conf'] },
    ['--reload', 'lvs2=@new.conf'],
    0,
  ],
  'a single director': [{ 'lvs1.conf': healthy['lvs1.conf'] }, ['--fail', 'lvs1'], 2],
  'directors without VRRP': [pair(() => virtualServer(servers)), ['--fail', 'lvs1'], 3],
  'a file with a lost brace': [
    { ...healthy, 'lvs2.conf': healthy['lvs2.conf'].replace('}\n', '') },
    ['--fail', 'lvs1'],
    3,
  ],
  'an include whose files were not copied': [
    pair(priority => `${instance({ priority })}include conf.d/*.conf\n`),
    ['--fail', 'lvs1'],
    3,
  ],
  'a reload with a wrong virtual_router_id': [edited('id 51', 'id 52'), ['--reload', 'lvs2=@new.conf'], 2],
}

describe('what-if --files-only', () => {
  test('answers each case, with the exit code of its verdict', async () => {
    const blocks = []
    for (const [name, [files, words, expected]] of Object.entries(cases)) {
      const { exitCode, stdout } = await fromFiles(files, ...words)
      expect.soft(exitCode, `${name}\n${stdout}`).toBe(expected)
      expect.soft(stdout.split(':')[0], name).toBe(['safe', 'degraded', 'not safe', 'cannot tell'][exitCode])
      blocks.push(`=== ${[name, ...words].join(' ')}\n${stdout}`)
    }
    await expect(blocks.join('\n')).toMatchFileSnapshot('files-only.txt')
  })

  test('names the limit of the trackers', async () => {
    const names: string[] = Array.from({ length: 31 }, (_, at) => `chk${at}`)
    const scripts: string = names.map(each => script(each, '')).join('')
    const files = pair(priority => scripts + instance({ priority, tracks: names.join('\n') }))
    expect((await fromFiles(files, '--fail', 'lvs1:chk0')).stdout).toContain('has more than 30 trackers')
  })

  test.for(['weight -20', 'weight 20'])('the weight that it suggests instead of %s works', async weight => {
    const { stdout } = await fromFiles(tracking(weight))
    const [, suggested = '', line] =
      /use (weight -?\d+) for \w+ on all directors \(lvs1.conf:(\d+)\)/.exec(stdout) ?? []
    expect(tracking(weight)['lvs1.conf'].split('\n')[Number(line) - 1]).toContain(weight)
    expect((await fromFiles(tracking(suggested))).exitCode).toBe(0)
  })

  test('takes the only site file of the host, with its preferences', async () => {
    const site = 'directors:\n  - { name: lvs1, config: lvs1.conf }\n  - { name: lvs2, config: lvs2.conf }\n'
    const ask = (more: string) =>
      whatIf({ ...tracking('weight -20'), 'shop.yaml': site + more }, ['--files-only'])
    expect((await ask('')).exitCode).toBe(2)
    expect((await ask('preferences: [chk_haproxy]\n')).exitCode).toBe(0)
    expect((await ask('options: { check_lvs_cluster: { preference: chk_haproxy } }\n')).exitCode).toBe(0)
  })

  test('JSON has the owners, the seconds and the real servers', async () => {
    const { stdout, exitCode } = await fromFiles(healthy, '--fail', 'lvs1', '--output', 'json')
    expect(JSON.parse(stdout)).toMatchObject({
      verdict: 'safe',
      exitCode,
      predictions: [
        {
          question: { kind: 'fail', host: 'lvs1' },
          vips: [
            {
              vips: ['192.0.2.10'],
              before: ['lvs1'],
              after: ['lvs2'],
              secondsWithoutAnswer: { most: expect.closeTo(3.6, 1) },
            },
          ],
          services: [{ key: 'TCP 192.0.2.10:80', after: servers }],
        },
      ],
      unseen: [{ subject: 'the hosts' }, { subject: 'other versions of keepalived' }],
    })
  })

  test('shows neither a password nor a control character', async () => {
    const files = pair((priority, name) =>
      instance({
        name: 'VI\x1b[2J',
        priority,
        lines: `authentication {\nauth_type PASS\nauth_pass s3cr${name}\n}`,
      }),
    )
    for (const output of ['text', 'json']) {
      const { stdout } = await fromFiles(files, '-v', '--output', output)
      expect(stdout).not.toContain('s3cr')
      expect(stdout).not.toContain('\x1b')
    }
  })

  test.for([
    [['--fail', 'lsv1'], "--fail: unknown host 'lsv1', did you mean lvs1?"],
    [['--fail', 'lvs1:check'], "--fail: lvs1 does not track 'check'"],
    [['--fail', '192.0.2.21:chk'], 'is a real server, so it has no trackers'],
    [['--fail', '192.0.2.21', '--fail', 'lvs1'], '--fail takes one real server'],
    [['--fail', 'lvs1', '--stop', 'lvs2'], 'use only one of --fail and --stop'],
    [['--reboot', 'lvs1'], '--reboot must ask the host'],
    [['--reload', 'lvs1'], '--reload needs a file'],
    [['--reload', '192.0.2.21=@lvs1.conf'], 'unknown director'],
    [['--reload', 'lvs1=@lvs1.conf', '--reload', 'lvs1=@lvs2.conf'], 'names a director twice'],
    [['--reload', 'lvs1=@absent.conf'], 'absent.conf'],
    [['--preference', 'check'], "--preference: no director tracks 'check'"],
    [['--ssh'], '--files-only asks no host'],
    [['lvs3'], '--files-only needs a copy of keepalived.conf for lvs3'],
  ] as const)('refuses %j', async ([words, text]) => {
    const { exitCode, stdout } = await fromFiles(healthy, ...words)
    expect({ exitCode, stdout }).toEqual({ exitCode: 3, stdout: expect.stringContaining(text) })
    expect(JSON.parse((await fromFiles(healthy, ...words, '--output', 'json')).stdout)).toMatchObject({
      exitCode: 3,
    })
  })

  test.each(['preference', 'leader-script'])('names the site file that has a wrong %s', async name => {
    const files = { ...healthy, 'shop.yaml': `options: { check_lvs_cluster: { ${name}: check } }` }
    const ask = async (...words: string[]) =>
      (await fromFiles(files, '--site', '@shop.yaml', ...words)).stdout
    expect(await ask()).toContain(`shop.yaml: options: check_lvs_cluster: ${name}: no director tracks`)
    expect(await ask(`--${name}`, 'other')).toContain(`--${name}: no director tracks`)
  })

  test('says how to name a cluster', async () => {
    expect((await whatIf({}, [])).stdout).toMatch(
      /^cannot tell: no cluster is given\nfix it: .*what-if lvs1 lvs2/,
    )
    expect((await whatIf({ 'a.yaml': '', 'b.yaml': '' }, [])).stdout).toContain('several clusters: a and b')
  })
})

test('the first line of several reloads is the verdict of the worst step', async () => {
  const write = (priority: number, ...servers: string[]): string =>
    instance({ priority }) + virtualServer(servers)
  const reload = async (...servers: string[]): Promise<string> => {
    const files = {
      ...pair(priority => write(priority, '192.0.2.21', '192.0.2.22')),
      'new1.conf': write(150, ...servers),
      'new2.conf': write(100, ...servers),
    }
    return (await fromFiles(files, '--reload', 'lvs1=@new1.conf', '--reload', 'lvs2=@new2.conf')).stdout
  }
  expect(await reload('192.0.2.21')).toMatch(
    /^degraded: if you reload lvs2 and lvs1, any open connections to 192.0.2.22 break.*\n\nsafe: if you reload lvs2,/,
  )
  expect(await reload('192.0.2.21', '192.0.2.22', '192.0.2.23')).toMatch(
    /^safe: if you reload lvs2 and lvs1, each step/,
  )
})
