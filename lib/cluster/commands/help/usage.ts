import { version } from '@lvs/checks/runtime'
import { flag } from '@lvs/plugin'

export const helpFlag = flag({ short: 'h', help: 'Print this help.' })

/**
 * Renders the --help of a command: its title, its examples, and then more lines.
 * @param examples by their command lines. A text may have several lines.
 */
export function renderUsage(
  command: string,
  summary: string,
  examples: Readonly<Record<string, string>>,
  more: readonly string[],
): string {
  const usage: string[] = Object.entries(examples).flatMap(([line, about]) => [
    `  ${line}`,
    about.replace(/^/gm, '      '),
  ])
  return `${[`lvs-checks ${command} ${version} - ${summary}`, '', 'Usage', ...usage, ...more].join('\n')}\n`
}
