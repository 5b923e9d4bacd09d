import { readFileSync } from 'node:fs'

const blocks: RegExpExecArray[] = [
  ...readFileSync(new URL('../../README.md', import.meta.url), 'utf8').matchAll(
    /^```(.*)\n([\s\S]*?)^```$/gm,
  ),
]

/** The commands that need only a checkout, without their comments. */
export const localCommands: string[] = blocks
  .filter(([, language]) => language === 'sh')
  .flatMap(([, , block = '']) =>
    block
      .replace(/ +#.*/g, '')
      .trim()
      .split(/\n| && /),
  )

/** The commands that need a cluster, each with the first line of its output. */
export const clusterExamples: { command: string; firstLine: string }[] = blocks
  .flatMap(([, , block = '']) => [...block.matchAll(/^\$ (.+)\n(.*)/gm)])
  .map(([, command = '', firstLine = '']) => ({ command, firstLine }))
