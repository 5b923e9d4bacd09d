import { version } from '@lvs/checks/runtime'

/** Renders the --help of a command: its title, its examples by their command lines, and then more lines. */
export function renderUsage(
  command: string,
  summary: string,
  examples: Readonly<Record<string, string>>,
  more: readonly string[],
): string {
  const usage: string[] = Object.entries(examples).flatMap(([line, about]) => [`  ${line}`, `      ${about}`])
  return `${[`lvs-checks ${command} ${version} - ${summary}`, '', 'Usage', ...usage, ...more].join('\n')}\n`
}
