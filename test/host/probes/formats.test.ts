import { describe, expect, it } from 'vitest'
import { findMismatch, formats } from '../../../lib/host/probes/formats.ts'

describe('/proc/net/fib_triestat', () => {
  const table = [
    'Basic info: size of leaf: 48 bytes, size of tnode: 40 bytes.',
    'Main:',
    '\tAver depth:     3.00',
    '\tInternal nodes: 6',
    '\t  1: 2  2: 4',
    'Null ptrs: 7',
    'Total size: 2  kB',
    '',
  ].join('\n')
  const counters = '\nCounters:\n---------\ngets = 197\nnull node hit= 18\nskipped node resize = 0\n\n'

  it("is understood with and without the counters of Debian's kernel", () => {
    expect(findMismatch(table, formats.routingTables)).toBeUndefined()
    expect(findMismatch(table + counters, formats.routingTables)).toBeUndefined()
  })

  it('is not understood with other lines', () => {
    expect(findMismatch(`${table}Id 100\n`, formats.routingTables)).toBe('has an unknown format')
  })
})
