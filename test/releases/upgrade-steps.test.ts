import { expect, test } from 'vitest'
import { listWithoutStep, readSteps } from './upgrade-steps.ts'

test('only the sections after a release are its steps', () => {
  const changelog = '# Changelog\n## 0.10.0 (unreleased)\nnew\n## 0.9.0 (2026-01-01)\ninstalled\n'
  const page = '# Upgrade\n## The steps\nalways\n## From 0.9.0\ndue\n## From 0.8.0\ndone\n'
  expect(readSteps('0.9.0', changelog, page).match(/^[a-z]+$/gm)).toEqual(['new', 'due'])
})

test.each([
  ['option check_vip_ping: --link is -L', 'Remove `--link`.', 'Remove `--link-all` from `check_vip_ping`.'],
  ['rule check_ipvs_drift config-error', 'Use `--state config-error=ok`.', 'See config-error.'],
  ['json status: causes[].stay.vip', '`causes[].stay` is gone.', 'Run `status`.'],
  ['site check.interval', 'Rename `interval`.', 'Edit the `site` file.'],
  ['metric status: lvs_pool_servers has the label host', 'See `lvs_pool_servers`.', 'See `host`.'],
  ['perfdata check_keepalived_config backup_age=s', '`backup_age` is gone.', 'Write `s`.'],
  ['service lvs-directors!Director', '`Director` is gone.', 'Keep `lvs-directors`.'],
])('%s may go with its step', (line, step, otherStep) => {
  expect(listWithoutStep([line], step)).toEqual([])
  expect(listWithoutStep([line], otherStep)).toEqual([line])
})

test('the protocol and the raw snapshot change without a step', () => {
  const lines: string[] = ['answer began', 'json status: facts.past.hosts', 'json status: facts']
  expect(listWithoutStep(lines, '')).toEqual(['json status: facts'])
})
