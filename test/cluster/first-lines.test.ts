import { expect, test } from 'vitest'
import { labRecordings, pairRecordings } from '../lab/runner/recorded.ts'
import { isHardToRead } from '../support/lines.ts'
import { diagnose } from './diagnose.ts'
import { ask } from './pager/support.ts'
import { show } from './support.ts'

const looks = [labRecordings, pairRecordings].flatMap(all =>
  all.list().map(name => ({ name, look: all.open(name) })),
)
const scenes = looks.map(({ name, look }) => {
  const mails = ['clients', 'redundancy'].flatMap(about => {
    const { state, line, rest } = ask(look, '--about', about)
    return state === 'OK' ? [] : [[`LVS CLUSTER ${state} - ${line}`, ...rest]]
  })
  const whole = ask(look)
  return {
    name,
    look,
    status: show(look).split('\n'),
    mails,
    whole: `LVS CLUSTER ${whole.state} - ${whole.line}`,
  }
})
const alarms = scenes.filter(({ look }) => diagnose(look).state !== 'OK')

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
  for (const { name, look, status, mails } of alarms) {
    const { causes, cluster } = diagnose(look)
    const { host, peer, place } = causes[0]?.cause ?? {}
    const isUnfelt = causes[0]?.state === 'CRITICAL' && causes[0].harms.length === 0
    if (isUnfelt) expect(status[0], name).not.toMatch(/CRITICAL: (our own|clients are|\w+ still)/)
    else
      expect(status[0], name).toMatch(
        /^shop is [A-Z]+: (?:(?:some )?clients |our own requests |.* accepts? connections\. )/,
      )
    if (place !== 'director' && place !== 'real server') continue
    const hosts = [host, peer, 'both directors', ...(cluster.isOneHost ? [''] : [])].filter(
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
