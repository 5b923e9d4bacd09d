import { existsSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { inflateSync } from 'node:zlib'
import { describe, expect, test } from 'vitest'
import { listCalls } from '../../lib/cluster/agent/nrpe-calls.ts'
import { parseNrpeConfig } from '../../lib/cluster/agent/nrpe-config.ts'
import { makeStatus } from '../../lib/cluster/commands/status/output/status.ts'
import { readDescription } from '../../lib/cluster/wire/description/read.ts'
import { writeDescription } from '../../lib/cluster/wire/description/write.ts'
import { readAnswer } from '../../lib/cluster/wire/read-answer.ts'
import type { Report } from '../../lib/cluster/wire/report.ts'
import type { Snapshot } from '../../lib/cluster/wire/snapshot.ts'
import { writeAnswer } from '../../lib/cluster/wire/write-answer.ts'
import * as runtime from '../../lib/plugin/run/call.ts'
import { splitWords } from '../../lib/plugin/text/shell-word.ts'
import { unpack as unpackModel } from '../cluster/description/support.ts'
import { healthy } from '../cluster/support.ts'
import { recorded } from '../lab/runner/recorded.ts'
import { checks } from '../support/plan.ts'
import { factsOfHost } from './answers.ts'
import { fixtures, promisedReleases, readFiles, releases } from './fixtures.ts'

function unpack(text: string) {
  const sent = JSON.parse(text)
  return sent.packed === undefined
    ? sent
    : JSON.parse(inflateSync(Buffer.from(sent.packed, 'base64')).toString())
}

/** The command lines in files of NRPE, with those behind --call. */
function listCommandLines(files: readonly { text: string }[]): string[][] {
  return files.flatMap(({ text }) => {
    const { commands } = parseNrpeConfig(text)
    const agents = Object.values(commands)
      .map(splitWords)
      .filter(words => words.includes('--agent'))
      .map(words => words.slice(words.indexOf('--agent')))
    return [
      ...listCalls(commands, [...checks.keys()]),
      ...agents.map(words => ['check_lvs_cluster', ...words]),
      ...agents.flatMap(words => words.filter((_, at) => words[at - 1] === '--call').map(splitWords)),
    ]
  })
}

function checkNamed(name = '') {
  return checks.get(name) ?? expect.fail(`unknown check ${name}`)
}

/** The facts of a scene, with what these agents have answered. */
function withAnswers(facts: Snapshot, answers: Record<string, string>): Snapshot {
  const heard = Object.entries(answers).map(([host, text]) => ({
    host,
    ...(readAnswer(text) ?? expect.fail(text)),
  }))
  const isOther = ({ host }: { host: string }) => !Object.hasOwn(answers, host)
  return {
    ...facts,
    reports: [
      ...facts.reports.filter(isOther),
      ...heard.flatMap(({ host, reports }) => reports.map(each => ({ ...each, host }))),
    ],
    views: [...facts.views.filter(isOther), ...heard.map(({ host, view }) => ({ ...view, host }))],
  }
}

test.each(promisedReleases)('this version runs each command in the files of NRPE of %s', release => {
  // The upgrade page has a step for this id.
  const files = readFiles(join(fixtures, release, 'nrpe')).map(({ text }) => ({
    text: text.replaceAll('--state interface-down=', '--state no-link-to-vip='),
  }))
  const lines = listCommandLines(files)
  expect(lines.length).toBeGreaterThan(20)
  for (const [name, ...words] of lines)
    expect(runtime.readCall(checkNamed(name), words)).not.toHaveProperty('stdout')
})

describe.each(promisedReleases)('%s', release => {
  const answers = Object.fromEntries(
    readFiles(join(fixtures, release, 'answers')).map(({ path, text }) => [path, text]),
  )

  test.each(Object.entries(answers))('this monitoring host loses nothing of its %s', (_, text) => {
    // These keys repeat `actions` and `phrase` for still older monitoring hosts.
    const { problem, began, ended, reports, view } = JSON.parse(JSON.stringify(unpack(text)), (key, value) =>
      key === 'hint' || key === 'mentions' ? undefined : value,
    )
    // The monitoring host adds these keys itself.
    const { host: _host, clock: _clock, time: _time, ...ownView } = view ?? {}
    expect(readAnswer(text)).toMatchObject({
      began,
      ended,
      reports: reports.map(
        ({ host: _host, peer: _peer, port: _port, time: _time, ...report }: Report) => report,
      ),
      ...(problem && { problem }),
      ...(view && { view: ownView }),
    })
  })

  test('this monitoring host finds the cause in the answers of its agents', () => {
    const killed = { d1: answers['killed-d1.json'] ?? '', d2: answers['killed-d2.json'] ?? '' }
    const { state, causes } = makeStatus(withAnswers(recorded('keepalived-killed'), killed))
    expect([state, causes.map(({ cause }) => `${cause.host} ${cause.rule}`)]).toEqual([
      'CRITICAL',
      ['d1 vip-bound-without-keepalived'],
    ])
    const quiet = {
      d1: answers['healthy-director.json'] ?? '',
      r1: answers['healthy-real-server.json'] ?? '',
    }
    expect(makeStatus(withAnswers(healthy, quiet)).state).toBe('OK')
  })
})

test.each(releases.filter(release => existsSync(join(fixtures, release, 'description.json'))))(
  'this monitoring host loses nothing of a description of %s',
  release => {
    const text = readFileSync(join(fixtures, release, 'description.json'), 'utf8')
    const read = readDescription(text) ?? expect.fail(text)
    const again = writeDescription(read)
    expect(JSON.parse(unpackModel(again).split('\n')[1] ?? '')).toMatchObject(
      JSON.parse(unpackModel(text).split('\n')[1] ?? '', (key, value) =>
        key === 'mark' || key === 'nopreempt' ? expect.any(Array) : value,
      ),
    )
  },
)

test('a later agent may send more keys, checks and rules: its problem is shown', () => {
  const answer = JSON.parse(writeAnswer(factsOfHost(healthy, 'd1')))
  const problem = {
    rule: 'later-rule',
    state: 'CRITICAL',
    text: 'something new is wrong',
    later: 1,
  }
  answer.results.push({
    check: 'check_later',
    target: '',
    state: 'CRITICAL',
    problems: [problem],
    metrics: [],
    later: 1,
  })
  const { state, sentence } = makeStatus(
    withAnswers(healthy, { d1: JSON.stringify({ ...answer, later: 1 }) }),
  )
  expect(state).toBe('CRITICAL')
  expect(sentence).toContain('something new is wrong')
})
