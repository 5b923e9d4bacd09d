import { type ErrorCode, Lexer, LineCounter, Parser, parseDocument } from 'yaml'
import { z } from 'zod'
import { Refusal } from '../refusal.ts'
import { type Site, siteSchema } from './site.ts'
import { adapt, explainUnknown, explainValue, type Shape } from './site-shape.ts'

/**
 * Reads a site file.
 * @throws Refusal that begins with the place, `site.yaml:3:5: `
 */
export function readSite(yaml: string, file: string): Site {
  refuseDepth(yaml, file)
  const lines = new LineCounter()
  const document = parseDocument(yaml, {
    lineCounter: lines,
    uniqueKeys: true,
    strict: true,
    logLevel: 'error',
    prettyErrors: false,
  })
  const refuse = (at: number, problem: string, hint?: string) => {
    const { line, col } = lines.linePos(at)
    return new Refusal(`${file}:${line}:${col}: ${problem}`, hint)
  }
  const [error] = document.errors
  if (error !== undefined) {
    const { line } = lines.linePos(error.pos[0])
    const hint = adviseSyntax(error.code, yaml.split('\n')[line - 1] ?? '')
    throw refuse(error.pos[0], `invalid YAML: ${error.message}`, hint)
  }
  let value: unknown
  try {
    // With aliases of aliases, a few kilobytes can stand for gigabytes.
    value = document.toJS({ maxAliasCount: 100 }) ?? {}
  } catch (mistake) {
    throw refuse(0, `invalid YAML: ${mistake instanceof Error ? mistake.message : mistake}`)
  }
  const shape: Shape = JSON.parse(JSON.stringify(z.toJSONSchema(siteSchema, { io: 'input' })))
  value = adapt(value, shape)
  const read = siteSchema.safeParse(value)
  if (read.success) return read.data
  // A misspelt setting may be the reason why another one is missing.
  const { issues } = read.error
  const issue = issues.find(({ code }) => code === 'unrecognized_keys') ?? issues[0]
  const path = issue?.path ?? []
  if (issue?.code === 'unrecognized_keys') {
    const [key = ''] = issue.keys
    const whole = [...path, key]
    const { problem, hint } = explainUnknown(key, path, shape)
    throw refuse(placeOf(document, whole), `unknown setting ${nameOf(whole)}, ${problem}`, hint)
  }
  const found: unknown = path.length === 0 ? value : document.getIn(path)
  const problem = issue === undefined ? 'invalid' : explainValue(issue, found, shape)
  throw refuse(placeOf(document, path), `${path.length === 0 ? '' : `${nameOf(path)}: `}${problem}`)
}

/** A correct file has six levels. */
const depthLimit = 32

/** The later steps of the library call themselves for each level. */
function refuseDepth(yaml: string, file: string): void {
  const parser = new Parser()
  for (const token of new Lexer().lex(yaml)) {
    Array.from(parser.next(token))
    if (parser.stack.length <= depthLimit) continue
    const before = yaml.slice(0, parser.offset).split('\n')
    const place = `${file}:${before.length}:${before.at(-1)?.length}`
    throw new Refusal(
      `${place}: the settings are nested too deeply`,
      'Check the brackets and the indentation',
    )
  }
}

function adviseSyntax(code: ErrorCode, line: string): string | undefined {
  if (code === 'TAB_AS_INDENT') return 'Use spaces'
  if (code === 'DUPLICATE_KEY') return 'Write this name once, with the lines of both below it'
  return /(?<!["'])\[[\da-f:]+\]:/i.test(line)
    ? 'Write IPv6 addresses in quotes, such as "[2001:db8::10]:80"'
    : undefined
}

/** `directors[0].config` */
function nameOf(path: readonly PropertyKey[]): string {
  return path
    .map(key => (typeof key === 'number' ? `[${key}]` : `.${String(key)}`))
    .join('')
    .replace(/^\./, '')
}

/** Where a value begins in the file, or the nearest value around it that the file has. */
function placeOf(document: ReturnType<typeof parseDocument>, path: readonly PropertyKey[]): number {
  for (let length = path.length; length > 0; length--) {
    const node: unknown = document.getIn(path.slice(0, length), true)
    if (typeof node === 'object' && node !== null && 'range' in node && Array.isArray(node.range))
      return node.range[0]
  }
  return 0
}
