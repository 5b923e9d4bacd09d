import assert from 'node:assert'
import { compileFormat } from '../../../lib/balancers/nginx/logs/compile.ts'
import { readLines } from '../../../lib/balancers/nginx/logs/format.ts'
import { variableName } from '../../../lib/balancers/nginx/logs/layout.ts'
import { findVariable } from '../../../lib/balancers/nginx/logs/variables.ts'
import { layouts } from '../../balancers/log-formats/layouts.ts'
import type { Target } from './target.ts'

const border: string = '\n---\n'

function fill(format: string, ofClient: (at: number) => string): string {
  let at: number = 0
  return format.replace(variableName, (_, name: string) => {
    const { shape, example } = findVariable(name.replace(/[{}]/g, '').toLowerCase())
    return shape ? example : ofClient(at++)
  })
}

/** A line of this format with other numbers. */
function imitate(format: string): string {
  return fill(format, () => 'a')
    .replace(/[12](?!\d)/g, '3')
    .replaceAll('2026', '2025')
}

/** A format, and then the texts of a client. These must not change a value of nginx. */
export const logFormat: Target = {
  name: 'a log_format of nginx, with the texts of a client',
  group: 'proxy',
  seeds: layouts
    .flatMap(({ text }) => [text, text.replaceAll('"', ''), text.replace(/["\t]/g, '\n')])
    .map(format => format + border + imitate(format)),
  run(input) {
    const [text = '', rest = ''] = input.split(border)
    const format = compileFormat({ name: 'main', text, escaping: 'json' })
    if ('cause' in format) return format
    const texts: string[] = rest.slice(0, 40_000).split('\n')
    const line: string = fill(Buffer.from(text).toString('latin1'), at =>
      JSON.stringify(texts[at % texts.length]).slice(1, -1),
    )
    for (const { status, time, upstream, ms } of readLines(`${line}\n${line}\n`, format)) {
      assert.equal(status, 502)
      assert([1_798_744_808_000, 1_798_744_808_123].includes(time), 'a forged time')
      assert([undefined, '192.0.2.21:80'].includes(upstream), 'a forged server')
      assert([undefined, 11, 12].includes(ms), 'a forged duration')
    }
    return [...readLines(rest, format)]
  },
}
