import { expect, test } from 'vitest'
import { findAskedRole } from '../../../lib/checks/parsers/role.ts'

test.each(['/primary', '/replica?lag=1MB', '/v1/is_master', '/leader-check', 'expect string role:master'])(
  '%s names a role',
  text => expect(findAskedRole(text) !== undefined).toBe(true),
)

test.each(['/health', '/masterdata', '/master-data/health', '/leaderboard', '/roles'])(
  '%s names no role',
  text => expect(findAskedRole(text) !== undefined).toBe(false),
)
