import { expect, test } from 'vitest'
import { compileFormat } from '../../../lib/balancers/nginx/logs/compile.ts'
import { readLines } from '../../../lib/balancers/nginx/logs/format.ts'
import { need } from '../../support/need.ts'
import { compare } from './compare.ts'
import { layouts } from './layouts.ts'
import { type Recorded, record } from './record.ts'

need('nginx')('the real nginx', () => {
  test('writes public formats that the check reads whole, and in which no client forges a value', async () => {
    const requests: Recorded[] = await record(layouts)
    const exceptions: string[] = layouts.flatMap((layout, at) => {
      const format = compileFormat(layout)
      if ('cause' in format) return `${layout.name}: ${format.cause} ${format.variable}`
      const { lost, forged } = compare(layout.text, requests, ({ entries }) => [
        ...readLines(entries[at] ?? '', format),
      ])
      expect(forged, layout.name).toEqual([])
      return lost.length > 0 ? `${layout.name}: loses ${lost}` : []
    })
    expect(exceptions).toMatchInlineSnapshot(`
      [
        "trimstray/nginx-admins-handbook, trace: missing msec",
        "elisescu/tty-proxy: missing status",
        ""custom", without escaping: unescaped remote_user",
      ]
    `)
  })
})
