import { expect, test } from 'vitest'
import { renderKnownFaults } from '../../scripts/generate/figures-page.ts'

const faults = `Made on 2026-01-02, with keepalived 2.2.7, in a user-mode Linux on 2 x CPU, Linux 7.

## Directors

| fault | after | first line | check_ping | check_tcp | check_http |
|---|---|---|---|---|---|
| one | 1.0 s | a \\| b | OK | OK | OK |
| two | 30.0 s | c | OK | CRITICAL: refused | OK |
| three | 4.0 s | d | OK | OK | OK |
`

test('the summary of the lab counts faults, their times, and those that other plugins see', () => {
  expect(renderKnownFaults(faults)).toContain(
    '| Directors | 3 | 4 s | 30 s | 1 |\n| **all** | 3 | 4 s | 30 s | 1 |',
  )
})

test('a summary is refused if the results do not name their method', () => {
  expect(() => renderKnownFaults(faults.replace('2026-01-02', ''))).toThrow('cannot summarize the page')
})
