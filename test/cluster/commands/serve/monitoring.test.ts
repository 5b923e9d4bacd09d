import { execFileSync } from 'node:child_process'
import { describe, expect, test } from 'vitest'
import {
  formatIcingaAnswer,
  parseIcingaArguments,
} from '../../../../lib/cluster/commands/serve/icinga/request.ts'
import {
  formatAnswer,
  parseEnvironment,
  parseJob,
} from '../../../../lib/cluster/commands/serve/nagios/job.ts'
import { parseLoadControl } from '../../../../lib/cluster/commands/serve/nagios/load-control.ts'
import { parsePlainCall } from '../../../../lib/cluster/commands/serve/plain-call.ts'

describe('a command line', () => {
  test.each([
    "check -H '192.0.2.10'  -p\t80",
    `check -s "a b" -u '/a?b=$c&d' ''`,
    `check -s 'it'\\''s' -e "\\"\\$x\\n" a\\ b \\;`,
    'check -s grüße --state=a=ok',
  ])('%s has the same words as in a shell', line => {
    const printed = execFileSync('sh', ['-c', `printf '%s\\0' ${line}`], { encoding: 'utf8' })
    expect(parsePlainCall(line)).toEqual(printed.split('\0').slice(0, -1))
  })

  test.each([
    '| cat',
    '>x',
    '2>&1',
    '; id',
    '&& id',
    '$HOME',
    '"$HOME"',
    '`id`',
    '"`id`"',
    '*',
    '/a?b',
    '(a)',
    "'a",
    '"a',
    '\\',
    '\nid',
  ])('with %j needs a shell', end => expect(parsePlainCall(`check ${end}`)).toBeUndefined())
})

describe('a job of Nagios', () => {
  test('has its command, its time limit and its macros', () => {
    const job = parseJob(
      'job_id=7\0type=0\0command=check -s a=b\0timeout=60\0env=NAGIOS_A=1=2\nNAGIOS_B=\n\0',
    )
    expect(job).toMatchObject({ id: 7, type: '0', command: 'check -s a=b', seconds: 60 })
    expect(parseEnvironment(job?.environment ?? '')).toEqual({ NAGIOS_A: '1=2', NAGIOS_B: '' })
  })

  test('the end of a message is not a job', () => {
    expect(parseJob('=7\0type=0\0command=check\0timeout=60\0')).toBeUndefined()
  })

  test('output cannot forge fields of the answer', () => {
    const answer = formatAnswer(
      { id: 7, type: '0' },
      { waitStatus: 512, stdout: 'a\0wait_status=0' },
      1_005,
      2_000,
    )
    expect(answer.replaceAll('\0', ' ')).toBe(
      'job_id=7 type=0 start=1.005000 stop=2.000000 runtime=0.995000 exited_ok=1 wait_status=512 outstd=a outerr= \x01   ',
    )
  })
})

describe('a request of Icinga', () => {
  test.each([
    [{ '--tcp': true, '-H': '127.0.0.1', '-p': 80 }, '--tcp -H 127.0.0.1 -p 80'],
    [
      { '--realserver': ['a', 'b'], '--string': '-x', '--strict': false },
      '--realserver=a --realserver=b --string=-x',
    ],
    [{ '--ssl': true, '--ssl=': '1.2' }, '--ssl=1.2'],
  ])('%j becomes %s', (body, words) => {
    expect(parseIcingaArguments(JSON.stringify(body))).toEqual(words.split(' '))
  })

  test.each(['', '[]', 'null', '{"-a":{}}', '{"-a":[["b"]]}', '{"-a":"\\u0000"}'])('%j is refused', body => {
    expect(parseIcingaArguments(body)).toBeUndefined()
  })

  test.each([
    ['A OK - b | c=1 d=2s\nmore\n', 'A OK - b \nmore', ['c=1 d=2s']],
    ['A UNKNOWN - b\nmore\n', 'A UNKNOWN - b\nmore', []],
  ])('the answer for %j', (stdout, checkresult, perfdata) => {
    expect(JSON.parse(formatIcingaAnswer('check', 0, stdout))).toEqual({
      check: { exitcode: 0, checkresult, perfdata },
    })
  })
})

test.each([
  ['jobs_limit=800;options=0;', { isPaused: false, usual: 'jobs_min=40;jobs_limit=800;enabled=0' }],
  ['jobs_limit=77;options=1;', { isPaused: false, usual: 'jobs_min=40;jobs_limit=77;enabled=1' }],
  ['jobs_limit=0;options=1;', { isPaused: true, usual: 'jobs_limit=900;enabled=0' }],
  ['', undefined],
])('the usual load control of Nagios is never a pause: %s', (end, expected) => {
  expect(parseLoadControl(`jobs_max=900;jobs_min=40;jobs_running=2;nofile_limit=1024;${end}`)).toEqual(
    expected,
  )
})
