// An alarm fits on a phone. These tests count the lines as they are printed.

import { beforeAll, describe, expect, test } from 'vitest'
import { makeStatus } from '../../lib/cluster/commands/status/output/status.ts'
import { renderStatus } from '../../lib/cluster/commands/status/output/text.ts'
import type { Snapshot } from '../../lib/cluster/wire/snapshot.ts'
import { readSnapshot } from '../lab/runner/recorded.ts'
import { openSnapshot } from '../lab/runner/snapshot-files.ts'
import { withModel } from './diagnose.ts'
import { loadRecordings, type Recording } from './laws/support/recordings.ts'
import { ask } from './pager/support.ts'
import { healthy, recorded, show } from './support.ts'

const recordings: Recording[] = loadRecordings()

interface Scene {
  readonly name: string
  readonly faults: number
  /** The lines of `status` above its picture, with the empty ones. */
  readonly top: readonly string[]
  /** The first step of the first fault. */
  readonly step: string | undefined
  readonly mails: readonly (readonly string[])[]
}

function print(name: string, snapshot: Snapshot): Scene {
  const status = makeStatus(snapshot)
  const lines: string[] = renderStatus(status, { colour: false, isVerbose: false }).split('\n')
  // The memory takes the line of "checked at". A shared look adds a note.
  const shared: Snapshot = withModel({ ...snapshot, age: 20 })
  const mails: string[][] = ['clients', 'redundancy'].map(about => {
    const { state, line, rest } = ask(shared, '--about', about, '--previous', 'HARD,0,OK,OK,OK,')
    return [`${state} - ${line}`, ...rest]
  })
  const [first] = status.causes
  const step: string | undefined = first && status.explain(first).steps[0]?.label
  return { name, faults: status.causes.length, top: lines.slice(0, lines.indexOf('clients')), step, mails }
}

describe('each recording', () => {
  let scenes: Scene[] = []
  beforeAll(() => {
    scenes = recordings.map(({ name, text }) => print(name, openSnapshot(text)))
  }, 1_200_000)

  const isOk = ([first = '']: readonly string[]): boolean => /^(?:\S+ is )?OK\b/.test(first)

  test('the mail about one fault has six lines, its step in the first three, and its memory', () => {
    const mails = scenes
      .flatMap(({ faults, mails }) => (faults <= 1 ? mails : []))
      // A weakness of the next failover is a second fault.
      .filter(mail => !isOk(mail) && !/and \d+ more fault/.test(mail[0] ?? ''))
    const hasStep = (mail: readonly string[]): boolean =>
      /(?:^|\. )(?:fix it|next step|first step|workaround)\b.*: /im.test(mail.slice(0, 3).join('\n'))

    expect(mails.length).toBeGreaterThan(450)
    expect(mails.filter(({ length }) => length > 6)).toEqual([])
    expect(mails.filter(mail => !hasStep(mail))).toEqual([])
    expect(mails.filter(mail => !mail.at(-1)?.startsWith('for the next check: '))).toEqual([])
    expect(mails.flatMap(mail => mail.slice(0, -1)).filter(({ length }) => length > 260)).toEqual([])
  })

  test('status has eight lines above its picture, and the step is one of them', () => {
    expect(scenes.filter(({ top }) => top.length > 8)).toEqual([])
    const stepless = scenes.filter(({ top, step }) => step && !top.some(each => each.startsWith(step)))
    // The fix of a minor fault waits while requests fail.
    const postponed = /, \d+ failed.*\nfix this when no client fails/s
    expect(stepless.filter(({ top }) => !postponed.test(top.join('\n')))).toEqual([])
  })

  test('no step undoes a change that no rule blames, and no fault lists more than two', () => {
    const answers = scenes.flatMap(({ top, mails }) => [top, ...mails])
    const counts: number[] = answers.map(
      lines => lines.filter(line => /^ *changed (?:at|between)/.test(line)).length,
    )
    expect(Math.max(...counts)).toBe(2)
    expect(answers.flat().filter(line => /Undo this change|probably its cause/.test(line))).toEqual([])
  })

  test('no line repeats a sentence, and a cut one is continued', () => {
    const isFlawed = (lines: readonly string[]): boolean => {
      const sentences: string[] = lines
        .flatMap(line => line.replace(/^(?:\w+ - |\S+ is \w+: | *(?:\.{3} )?)/, '').split('. '))
        .filter(({ length }) => length > 25)
        .map(each => each.toLowerCase())
      return (
        new Set(sentences).size < sentences.length ||
        /test requests (?:still )?work.*\n *Only test requests? \w+ seen$/ims.test(lines.join('\n')) ||
        (/\.{3}$/.test(lines[0] ?? '') && !/^ *\.{3} /.test(lines[1] ?? ''))
      )
    }
    const answers = scenes.flatMap(({ faults, top, mails }) => (faults <= 1 ? [top, ...mails] : []))
    expect(answers.filter(isFlawed)).toEqual([])
  })

  test('an OK begins with no failure, and has neither changes nor old incidents', () => {
    const answers = scenes.flatMap(({ top, mails }) => [top, ...mails]).filter(isOk)
    const starts: string[] = answers.map(([first = '']) => first.split(/\. | \(/)[0] ?? '')

    expect(answers.length).toBeGreaterThan(100)
    expect(starts.filter(each => /%|\b(?:fail(?:s|ed)?|errors|wait|slow|loss)\b/.test(each))).toEqual([])
    expect(answers.flat().filter(each => /^ *changed\b|earlier incident/.test(each))).toEqual([])
  })
})

test('the step for a lost firewall mark fits into a line, although it has a choice of VIPs', () => {
  const lines: string[] = print('', recorded('mark-rule-flushed')).mails.flatMap(mail => mail.slice(0, -1))
  expect(lines.filter(({ length }) => length > 260)).toEqual([])
})

test('-v and JSON keep what a mail and status omit', () => {
  const snapshot: Snapshot = recorded('no-master')
  const askClients = (...words: string[]): string => ask(snapshot, '--about', 'clients', ...words).mail

  expect(askClients()).not.toContain('Find out why it ended')
  expect(askClients('-v')).toContain('Find out why it ended')
  expect(askClients('--output', 'json')).toContain('Find out why it ended')
  expect(show(snapshot)).toMatch(/^more: use -v/m)
  expect(show(snapshot)).not.toContain('not checked: the next failover')
  expect(renderStatus(makeStatus(snapshot), { colour: false, isVerbose: true })).toContain(
    'not checked: the next failover',
  )
})

test.each([
  [
    'lvs/configuration/brace-lost-in-virtual-server',
    'redundancy',
    /line 83\. Then: Load .*: systemctl reload keepalived/,
  ],
  ['pairs/notify-did-not-start-proxy', 'clients', /cannot load certificate/],
  ['pairs/default-zone-blocks-adverts', 'clients', /^d1 and d2 both answer/m],
  ['random-changes/haproxy/arp-4', 'clients', /ARP of eth0 from on to off/],
  ['random-changes/nat/application', 'clients', /so clients get 502/],
])('the mail keeps what the repair needs: %s', (scene, about, expected) => {
  expect(ask(openSnapshot(readSnapshot(scene)), '--about', about).mail).toMatch(expected)
})

test('a healthy status counts the gaps that it has no room for', () => {
  const notes = Array.from({ length: 9 }, (_, at) => ({ kind: 'gap', text: `not checked: ${at}` }) as const)
  expect(renderStatus({ ...makeStatus(healthy), notes }, { colour: false, isVerbose: false })).toContain(
    'not checked: 3\nnot checked: 5 more things: use -v\n\nclients\n',
  )
})

test('status omits a failover risk of UDP if a missing protocol has caused it', () => {
  const text: string = readSnapshot('random-changes/nat/protocol')
  const listRemarks = (saved: string): string => makeStatus(openSnapshot(saved)).remarks.join()

  expect(listRemarks(text)).not.toContain('UDP clients')
  expect(listRemarks(text.replaceAll('"no-protocol"', '"unknown-keyword"'))).toContain('UDP clients')
})
