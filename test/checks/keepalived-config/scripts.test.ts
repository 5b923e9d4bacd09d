import { expect, test } from 'vitest'
import { lintScripts } from '../../../lib/checks/keepalived-config/host/gather/scripts.ts'
import type { FileFacts } from '../../../lib/host/files/file-facts.ts'
import { failure, type Outcome, success } from '../../../lib/host/probes/outcome.ts'
import { goodConfig, modelOf, scriptFacts } from '../../support/keepalived-config.ts'

const config = `${goodConfig}vrrp_script chk {
    script "/etc/keepalived/check web"
}
`
const present = (more: Partial<FileFacts> = {}) => success({ ...scriptFacts, ...more })
const absent = failure('missing', 'no such file')

/** `rule line` of each problem, if the script and its interpreter are like this. */
async function lint(script: Outcome<FileFacts>, interpreter: Outcome<FileFacts> = present(), text = config) {
  const look = (path: string) => Promise.resolve(path === '/etc/keepalived/check' ? script : interpreter)
  return (await lintScripts(modelOf(text), look, async () => true)).map(
    ({ rule, mark }) => `${rule} ${mark?.line}`,
  )
}

test.each([
  ['a program without #!', { firstLine: '\x7fELF' }, []],
  ['a script that cannot be read', { firstLine: undefined }, []],
  ['CR LF behind a parameter', { firstLine: '#!/bin/sh -e\r\n' }, ['script-interpreter 35']],
  ['a missing interpreter', { firstLine: '#!/usr/bin/python2\n' }, ['script-interpreter 35']],
])('%s', async (_, attributes, expected) => {
  expect(await lint(present(attributes), absent)).toEqual(expected)
})

test('each program is reported once, at its first place', async () => {
  const text = `${config}vrrp_script chk2 {\n    script "/etc/keepalived/check mail"\n}\n`
  expect(await lint(absent, present(), text)).toEqual(['script-missing 35'])
})

test('a program without a path is looked for in the directories of keepalived', async () => {
  const text = config.replace('/etc/keepalived/check web', 'check-web')
  expect(await lint(absent, absent, text)).toEqual(['script-missing 35'])
  expect(await lint(absent, present(), text)).toEqual([])
})
