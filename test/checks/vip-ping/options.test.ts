import { describe, expect, test } from 'vitest'
import { check } from '../../../lib/checks/vip-ping/check.ts'
import { gatherPing } from '../../../lib/checks/vip-ping/gather.ts'
import { failure, success } from '../../../lib/host/probes/outcome.ts'
import type { Probes } from '../../../lib/host/probes/probes.ts'
import type { PingRequest } from '../../../lib/host/requests/ping/ping.ts'
import { parseOptions } from '../../../lib/plugin/options/parse.ts'
import { readCall } from '../../../lib/plugin/run/call.ts'
import type { Deadline } from '../../../lib/plugin/run/deadline.ts'
import { run } from '../../../lib/plugin/run/run.ts'
import { parseOutput } from '../../support/output.ts'
import { deafProbes, probesThatAnswer } from '../../support/probes.ts'
import { good, vip } from './replies.ts'

describe('command line', () => {
  /** The complaint about invalid input. */
  async function complaint(...argv: string[]): Promise<string> {
    const result = await run(check, argv, new AbortController().signal, { probes: deafProbes, colour: false })
    expect(result.exitCode).toBe(3)
    const { state, sentence, more } = parseOutput(result.stdout)
    expect({ state, more }).toEqual({ state: 'UNKNOWN', more: [] })
    return sentence
  }

  const table: readonly [string[], RegExp][] = [
    [[], /-H ADDRESS/],
    [['-H', ''], /-H: '' is not a host name/],
    [['-H', '-f'], /-H: '-f' is not a host name/],
    [['-H', '192.0.2.256'], /is not a host name or an address/],
    [['-H', vip, '-w', '0,20%'], /both above 0/],
    [['-H', vip, '-w', '100,0%'], /both above 0/],
    [['-H', vip, '-w', '100,1000%'], /'100,1000%' is not/],
    [['-H', vip, '-w', '600,40%'], /-w.* -c: 600 ms .* 500 ms/],
    [['-H', vip, '-w', '100,90%'], /-w.* -c: 90 % .* 80 %/],
    [['-H', vip, '-p', '0'], /-p: '0' is not a number of packets from 1 to 1000/],
    [['-H', vip, '-p', '99999'], /-p: '99999' is not a number of packets/],
    [['-H', vip, '-p', '3', '-n', '3'], /-p and -n/],
    [['-H', vip, '-i', '0'], /-i: '0' is not a time between two packets/],
    [['-H', vip, '-s', '8'], /from 16 to 65507/],
    [['-H', vip, '--source', '-f'], /--source: '-f' is not an address or an interface/],
    [['-H', vip, '-l', '256'], /-l: '256' is not a number of hops/],
    [['-4', '-6', vip], /-4 and -6/],
    [['-4', '2001:db8::10'], /2001:db8::10 is not an IPv4 address/],
    [['-6', vip], /192\.0\.2\.10 is not an IPv6 address/],
    [['-H', vip, '-t', '2'], /^-t: 2 s .* -t 3 /],
    [['-H', vip, '-p', '300'], /300 packets .*-i 0\.2.* -t 62 /],
    [['-H', vip, '-c', '20s,80%', '-t', '10'], /^-t: 10 s .*20000 ms.* -t 22 /],
    [[vip, '20', '60', '100'], /'20' is not a host name/],
    [['-H', vip, '-m', '2'], /^-m 2 requires at least 2 targets/],
    [['-H', vip, '-s', '99', '-b', '99'], /-s BYTES and -b/],
    [['-H', vip, '-s', 'eth0', '--source', 'eth1'], /-s ADDRESS and --source/],
    [['-H', vip, '--state', 'slwo=ok'], /'slwo'.* slow/],
  ]
  test.each(table)('%j', async (argv, expected) => {
    expect(await complaint(...argv)).toMatch(expected)
  })

  const thresholds = { warning: { rta: 100, loss: 20 }, critical: { rta: 400, loss: 60 } }
  test.each([
    ['20 60 100 400 3', { ...thresholds, hostname: [vip], packets: 3 }],
    ['-w 100:20% -c 400:60%', thresholds],
    ['-w 100 -w 20% -c 60% -c 400', thresholds],
    ['-n -to 5', { nohtml: true, number: undefined, timeout: 5 }],
    ['-n 3', { nohtml: false, number: 3 }],
    ['-p 100', { timeout: 22 }],
  ])('%s, as in check_ping', (words, values) => {
    expect(readCall(check, [vip, ...words.split(' ')])).toMatchObject({ values })
  })

  test('many targets need a longer deadline', async () => {
    const targets = Array.from({ length: 500 }, (_, at) => `vip${at}.example.com`)
    expect(await complaint('-t', '10', ...targets)).toMatch(/500 targets .* -t 21 /)
  })
})

describe('the request to ping', () => {
  const deadline: Deadline = {
    signal: new AbortController().signal,
    seconds: 10,
    elapsed: () => 0,
    today: () => 0,
  }

  async function requestsOf(...argv: string[]): Promise<PingRequest[]> {
    const asked: PingRequest[] = []
    const probes: Probes = {
      ...probesThatAnswer(failure('missing', 'not asked for')),
      ping: request => {
        asked.push(request)
        return Promise.resolve(success(good))
      },
    }
    await run(check, argv, deadline.signal, { probes, colour: false })
    return asked
  }

  test('the defaults', async () => {
    expect(await requestsOf(vip)).toEqual([{ target: vip, packets: 5, interval: 0.2, seconds: 4, size: 56 }])
  })

  test('every option', async () => {
    const words = [
      '-6',
      '-n',
      '3',
      '-i',
      '500ms',
      '-s',
      '1400',
      '-l',
      '3',
      '--source',
      'eth0',
      '2001:db8::10',
    ]
    expect(await requestsOf(...words)).toEqual([
      {
        target: '2001:db8::10',
        family: 6,
        packets: 3,
        interval: 0.5,
        seconds: 4,
        size: 1400,
        source: 'eth0',
        ttl: 3,
      },
    ])
  })

  test('the letters of check_icmp, and a target that is given twice', async () => {
    const words = ['-s', 'eth0', '-b', '100', '-i', '80', '-I', '10ms', 'www.example.com', 'WWW.Example.com.']
    expect(await requestsOf(...words)).toEqual([
      { target: 'www.example.com', packets: 5, interval: 0.08, seconds: 4, size: 100, source: 'eth0' },
    ])
  })

  test.each([
    [['-w', '5%', '-c', '100'], /rta=[\d.]+ms;200;100;.* pl=0%;5;80;/],
    [['-w', '100,20', '-c', '1s,130%'], /rta=[\d.]+ms;100;1000;.* pl=0%;20;130;/],
  ])('thresholds as in check_icmp: %j', async (words, perfdata) => {
    const probes = {
      ...probesThatAnswer(failure('missing', 'not asked for')),
      ping: async () => success(good),
    }
    expect((await run(check, [vip, ...words], deadline.signal, { probes, colour: false })).stdout).toMatch(
      perfdata,
    )
  })

  test.each([
    [['-m', '1'], 0],
    [['-m', '2'], 1],
    [['-m', '2', '--state', 'slow=ok'], 0],
    [['-m', '3'], 2],
  ])('of a good, a slow and a silent target, the best ones decide: %j', async (words, exitCode) => {
    const replies = [good, { ...good, rta: 300 }, { ...good, received: 0, times: [], rta: undefined }]
    const probes: Probes = {
      ...probesThatAnswer(failure('missing', 'not asked for')),
      ping: async ({ target }) => success(replies[Number(target.at(-1)) - 1] ?? good),
    }
    const targets = ['192.0.2.1', '192.0.2.2', '192.0.2.3']
    const result = await run(check, [...targets, ...words], deadline.signal, { probes, colour: false })
    expect(result).toEqual({ exitCode, stdout: expect.stringMatching(/3_pl=100%.*does not answer ping/s) })
  })

  test('ping waits as long as the critical round trip time, and the deadline limits the rest', async () => {
    expect((await requestsOf(vip, '-c', '7s,80%'))[0]?.seconds).toBe(8)
    expect((await requestsOf(vip, '-t', '3'))[0]?.seconds).toBe(2)
    expect((await requestsOf(vip, '-t', '2', '-p', '1'))[0]?.seconds).toBe(1)
  })

  test('targets keep their order, and at most 50 are pinged at a time', async () => {
    const targets = Array.from({ length: 120 }, (_, at) => `vip${at}.example.com`)
    let [now, max] = [0, 0]
    const probes: Probes = {
      ...probesThatAnswer(failure('missing', 'not asked for')),
      ping: async ({ target }) => {
        max = Math.max(max, ++now)
        for (let turn = 0; turn <= target.length % 3; turn++) await new Promise(setImmediate)
        now--
        return success({ ...good, address: target })
      },
    }
    const parsed = parseOptions(check.modes[0].options, targets, 'hostname')
    if (!parsed.ok) throw new Error(parsed.problem)
    const facts = await gatherPing(
      { ...parsed.values, timeout: 60 } as unknown as Parameters<typeof gatherPing>[0],
      probes,
      deadline,
    )
    expect(facts.targets.map(each => each.target)).toEqual(targets)
    expect(max).toBe(50)
    expect(JSON.parse(JSON.stringify(facts))).toEqual(facts)
  })
})
