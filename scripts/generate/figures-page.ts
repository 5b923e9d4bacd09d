/** docs/reference/figures.md is its own source. This returns it without the comment in its first line. */
export function renderFiguresPage(read: (path: string) => string): string {
  return read('docs/reference/figures.md').replace(/^<!--.*-->\n\n/, '')
}
