import { spawnSync } from 'node:child_process'
import { fileURLToPath } from 'node:url'
import { expect } from 'vitest'

const script: string = fileURLToPath(new URL('../../scripts/demo.ts', import.meta.url))

/** Runs the demo of `npm start`, and expects a sentence and a picture for the healthy and for the broken cluster, and a prediction. */
export function expectDemo(wrapper: readonly string[] = []): void {
  const [program = '', ...argv] = [...wrapper, process.execPath, script]
  const { status, stdout, stderr } = spawnSync(program, argv, { encoding: 'utf8', timeout: 90_000 })
  expect({ status, stderr }).toEqual({ status: 0, stderr: '' })
  const [, healthy, broken] = stdout.split('$ lvs-checks status --site shop.yaml\n')
  expect(healthy).toMatch(/^shop is OK: .*\n\nclients\n/)
  expect(broken).toMatch(/^shop is CRITICAL: .*\. 127\.0\.0\.12 fails a direct request too: 503 /)
  expect(broken).toMatch(/└─ 127\.0\.0\.10:\d+ {2}rr DR {2}<== CRITICAL, look here\n/)
  expect(stdout).toContain('\nnot safe: if chk_haproxy fails on lvs1, 192.0.2.10 stays there')
  expect(stdout).not.toContain('UNKNOWN')
}
