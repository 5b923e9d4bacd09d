import { describe, expect, test } from 'vitest'
import { makeStatus } from '../../lib/cluster/commands/status/output/status.ts'
import { renderStatus } from '../../lib/cluster/commands/status/output/text.ts'
import type { Snapshot } from '../../lib/cluster/wire/snapshot.ts'
import { labRecordings, pairRecordings } from '../lab/runner/recorded.ts'
import { isHardToRead } from '../support/lines.ts'
import { withModel } from './diagnose.ts'
import { ask } from './pager/support.ts'
import { healthy, recorded } from './support.ts'

/** Computes the answers for a scene once, for all tests of this file. */
function judgeScene(name: string, recording: Snapshot) {
  const snapshot: Snapshot = withModel(recording)
  const summary = makeStatus(snapshot)
  const answers = ['clients', 'redundancy'].map(about => ask(snapshot, '--about', about))
  const whole = ask(snapshot)
  return {
    name,
    state: summary.state,
    causes: summary.causes,
    isOneHost: summary.cluster.isOneHost,
    status: renderStatus(summary, { colour: false, isVerbose: false }).split('\n'),
    answers,
    mails: answers.flatMap(({ state, line, rest }) =>
      state === 'OK' ? [] : [[`LVS CLUSTER ${state} - ${line}`, ...rest]],
    ),
    whole: `LVS CLUSTER ${whole.state} - ${whole.line}`,
  }
}

const ofLab = labRecordings.list().map(name => judgeScene(name, labRecordings.open(name)))
const scenes = [...ofLab, ...pairRecordings.list().map(name => judgeScene(name, pairRecordings.open(name)))]
const alarms = scenes.filter(({ state }) => state !== 'OK')

test('first-lines.txt has the beginning of status and the mails of each scene: read a change aloud', async () => {
  const texts = alarms
    .filter(({ name }) => !name.includes('+'))
    .map(({ name, status, mails }) => {
      const head = status.slice(
        0,
        status.findIndex((each, at) => at > 0 && !each.startsWith('  ')),
      )
      const mailed = mails.flat().filter(each => !/^ *more: /.test(each))
      return [`# ${name}`, ...head, '', ...mailed, '', ''].join('\n')
    })
  await expect(texts.join('')).toMatchFileSnapshot('first-lines.txt')
})

test('each first line has at most 160 characters', () => {
  const lines = alarms.flatMap(({ status, mails, whole }) => [
    status[0],
    whole,
    ...mails.map(([first]) => first),
  ])
  expect(lines.length).toBeGreaterThan(400)
  expect(lines.filter((each = '') => each.length > 160)).toEqual([])
})

test('each first line begins with the clients or with what is CRITICAL, and names the host of the cause', () => {
  for (const { name, causes, isOneHost, status, mails } of alarms) {
    const { host, peer, place } = causes[0]?.cause ?? {}
    const isUnfelt = causes[0]?.state === 'CRITICAL' && causes[0].impacts.length === 0
    if (isUnfelt) expect(status[0], name).not.toMatch(/CRITICAL: (our own|clients are|\w+ still)/)
    else
      expect(status[0], name).toMatch(
        /^shop is [A-Z]+: (?:(?:some )?clients |test requests |.* accepts? connections\. )/,
      )
    if (place !== 'director' && place !== 'real server') continue
    const hosts = [host, peer, 'both directors', ...(isOneHost ? [''] : [])].filter(
      each => each !== undefined,
    )
    for (const line of [status[0] ?? '', mails[0]?.[0] ?? '']) {
      const cause =
        isUnfelt && line === status[0]
          ? line.replace(/Clients are still.*/, '')
          : line.slice(line.indexOf('. '))
      expect(
        hosts.some(each => cause.includes(each)),
        `${name}: ${line}`,
      ).toBe(true)
    }
  }
})

test('no line begins with a path, and none has brackets in a row', () => {
  expect(
    isHardToRead('shop is WARNING: on d1, /etc/keepalived/keepalived.conf:2:1: a brace is missing'),
  ).toBe(true)
  expect(scenes.flatMap(({ status, mails }) => [...status, ...mails.flat()]).filter(isHardToRead)).toEqual([])
})

describe('each scene of the lab', () => {
  test('has one alarm for one incident, and none without', () => {
    for (const { name, causes, answers } of ofLab) {
      // These scenes also remove the sync group, so the gateway would part from the VIP.
      const isWeak: boolean = /(advert-interval|auth-\w+|vrrp-version)-differs/.test(name)
      const expected = [causes.some(each => each.hurtsUsers), isWeak || causes.some(each => !each.hurtsUsers)]
      expect(
        answers.map(({ state }) => state !== 'OK'),
        name,
      ).toEqual(expected)
      expect(answers[1]?.state, name).not.toBe('CRITICAL')
    }
  })

  test('has a first line that Nagios does not change or cut, and that no later line repeats', () => {
    for (const { name, answers } of ofLab)
      for (const { state, line, rest } of answers) {
        expect(line, name).not.toMatch(/[`~$&|'"<>;\\]/)
        expect(rest.join().replaceAll('\\_', ''), name).not.toMatch(/[`~$&|'"<>;\\]/)
        expect(`LVS CLUSTER ${state} - ${line}`.slice(0, 160), name).toMatch(
          state === 'OK'
            ? / - (?:Test requests succeed|Nothing is broken beyond)/
            : / - (?:Some clients|Clients|Test requests) .*?\. \S+/,
        )
        for (const other of rest)
          expect(line, name).not.toContain(other.replace(/^ *(?:hint: |\\_ \[\w+\] )/, ''))
      }
  })

  test('whatever is planned, clients that are hurt alarm in the same way', () => {
    const everybody = [...healthy.layout.directors, ...healthy.layout.realServers].flatMap(({ name }) => [
      '--planned',
      name,
    ])
    for (const { name, answers } of ofLab) {
      const planned = ask(recorded(name), '--about', 'clients', ...everybody)
      const [usual] = answers
      expect([planned.state, planned.line], name).toEqual([usual?.state, usual?.line])
    }
  })
})
