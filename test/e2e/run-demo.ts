import { spawnSync } from 'node:child_process'
import { fileURLToPath } from 'node:url'
import { expect } from 'vitest'
import { makeFolder } from '../support/temporary.ts'

const script: string = fileURLToPath(new URL('../../scripts/demo.ts', import.meta.url))

/** Runs the demo of `npm start`, and the commands that it suggests for its own files. */
export function expectDemo(wrapper: readonly string[] = []): void {
  using folder = makeFolder()
  const run = (...words: readonly string[]) => {
    const [program = '', ...argv] = [...wrapper, ...words]
    return spawnSync(program, argv, { encoding: 'utf8', timeout: 90_000 })
  }
  const { status, stdout, stderr } = run(process.execPath, script, folder.path)
  expect({ status, stderr }).toEqual({ status: 0, stderr: '' })
  const [, healthy, broken] = stdout.split(/^\$ .*\n/m)
  expect(healthy).toMatch(/^shop is OK: .*\n\nclients\n/)
  expect(broken).toMatch(/^shop is CRITICAL: .*\nfix it on lvs1: systemctl start keepalived\n.*look here/s)
  const suggested: string[] = stdout.match(/^ {2}\S.* --f(?:rom|iles-only) .*/gm) ?? []
  const verdicts = suggested.map(line => run('/bin/sh', '-c', line).stdout.split(':', 1)[0])
  expect(verdicts).toEqual(['shop is CRITICAL', 'safe', 'not safe'])
}
