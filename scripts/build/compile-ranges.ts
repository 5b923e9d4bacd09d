import { Session } from 'node:inspector/promises'

/** The offsets at which some code begins and ends in a script. */
export type SourceRange = readonly [from: number, to: number]

/**
 * Lets V8 compile all functions in these parts of a script, without running them. It does that when a debugger asks for breakpoints.
 * @param text that of a script which has already run in this process
 */
export async function compileRanges(text: string, ranges: readonly SourceRange[]): Promise<void> {
  const session = new Session()
  session.connect()
  let scriptId: string = ''
  session.on('Debugger.scriptParsed', ({ params }) => {
    if (params.length === text.length) scriptId = params.scriptId
  })
  await session.post('Debugger.enable')
  const locate = (offset: number) => {
    const lines: string[] = text.slice(0, offset).split('\n')
    return { scriptId, lineNumber: lines.length - 1, columnNumber: lines.at(-1)?.length }
  }
  for (const [from, to] of ranges)
    await session.post('Debugger.getPossibleBreakpoints', { start: locate(from), end: locate(to) })
  session.disconnect()
}
