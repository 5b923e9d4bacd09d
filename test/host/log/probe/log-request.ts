import type { LogRequest } from '../../../../lib/host/log/probe/log-request.ts'

export const now = Date.parse('2026-11-25T10:00:00Z')
export const minute = 60_000
export const request: LogRequest = { since: now - 15 * minute, kernel: true }
