import { findText } from './read-tables.ts'

/** docs/README.md: the table of pages in the README, for a reader who opens the folder. */
export function renderIndexPage(readme: string): string {
  const table: string = findText(readme, /^\| page \|.*\n(?:\|.*\n)+/m).replaceAll('](docs/', '](')
  return `# The manual\n\n${table}\n[checks/](checks/) has the options of each check, and [adr/](adr/) the reasons for the design.\n`
}
