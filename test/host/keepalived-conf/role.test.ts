import { expect, test } from 'vitest'
import { findAskedRole, reportsOtherRole } from '../../../lib/host/keepalived-conf/role.ts'

test.each(['/primary', '/replica?lag=1MB', '/v1/is_master', '/leader-check', 'expect string role:master'])(
  '%s names a role',
  text => expect(findAskedRole(text) !== undefined).toBe(true),
)

test.each(['/health', '/masterdata', '/master-data/health', '/leaderboard', '/roles'])(
  '%s names no role',
  text => expect(findAskedRole(text) !== undefined).toBe(false),
)

test.each([
  ['/primary', '{"state": "running", "role": "replica"}', true],
  ['/', '{"state": "running", "role": "replica"}', true],
  ['/replica?lag=1MB', '{"role":"master"}', true],
  ['/replica', '{"role": "replica", "tags": {"noloadbalance": true}}', true],
  ['/sync', '{"role": "replica"}', true],
  ['/master', 'Standby\n', true],
  ['/replica?lag=1MB', '{"state": "running", "role": "replica"}', false],
  ['/primary', '{"state": "stopped", "role": "replica"}', false],
  ['/primary', '{"role": "primary"}', false],
  ['/primary', 'cannot connect to the replica', false],
  ['/primary', '/replica', false],
  ['/primary', '', false],
])('a failed %s with the body %j shows another role: %s', (path, body, expected) =>
  expect(reportsOtherRole(body, path)).toBe(expected),
)
