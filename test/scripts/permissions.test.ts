import { readFileSync } from 'node:fs'
import { describe, expect, test } from 'vitest'
import { type FactSource, factSources } from '../../lib/checks/runtime/permissions.ts'
import { readRecordings } from '../checks/readers/recording.ts'
import { checks } from '../support/contract.ts'

test('the checks name exactly the sources that have commands for sudo', () => {
  const withSudo = Object.entries<FactSource>(factSources).flatMap(([id, { sudo }]) => (sudo ? id : []))
  expect(new Set(checks.flatMap(({ sudo = [] }) => sudo))).toEqual(new Set(withSudo))
})

describe('the calls that the checks have made on real hosts', () => {
  const read = (path: string) => readFileSync(new URL(`../../${path}`, import.meta.url), 'utf8')
  const questions = new Set([...readRecordings().values()].flatMap(recording => Object.keys(recording)))
  const calls = [...questions].flatMap(question => /^command (.*)/.exec(question)?.[1] ?? [])

  test('the page names each program', () => {
    const words = new Set(read('docs/reference/permissions.md').split(/[^\w-]+/))
    const programs = calls.map(call => call.replace(/ .*/, '').replace(/-(?:legacy|nft)-/, '-'))
    expect(programs).toEqual(expect.arrayContaining(['ping', 'ip', 'ss', 'nft']))
    expect(programs.filter(program => !words.has(program))).toEqual([])
  })

  test('the sudoers file allows each call that needs root', () => {
    const rules = read('nagios-cfg/sudoers.d/nagios-plugins-lvs').matchAll(/^nagios.* \/usr\/sbin\/(.*)$/gm)
    const allowed = [...rules].map(([, call]) => call)
    const privileged = calls.filter(call => /^(?:ipvsadm|nft|ip6?tables|ip xfrm)\b/.test(call))
    expect(privileged).toEqual(expect.arrayContaining(['ipvsadm -Sn', 'nft -j list ruleset']))
    expect(privileged.filter(call => !allowed.includes(call))).toEqual([])
  })
})
