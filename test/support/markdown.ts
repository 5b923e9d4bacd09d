/** The anchors of a page on GitHub: those of its headings, and those written as `<a id="…">`. */
export function anchorsOf(page: string): string[] {
  const text: string = withoutBlocks(page)
  const times = new Map<string, number>()
  const headings: string[] = [...text.matchAll(/^#+ (.+)$/gm)].map(([, heading = '']) => {
    const slug: string = heading
      .toLowerCase()
      .replace(/[^\p{L}\p{N}_\- ]/gu, '')
      .replaceAll(' ', '-')
    const before: number = times.get(slug) ?? 0
    times.set(slug, before + 1)
    return before === 0 ? slug : `${slug}-${before}`
  })
  return [...headings, ...[...text.matchAll(/<a id="([^"]+)">/g)].map(([, id = '']) => id)]
}

/** The targets of all links and images that stay within the repository. */
export function relativeLinksOf(page: string): string[] {
  const prose: string = withoutBlocks(page).replace(/`[^`\n]*`/g, '')
  const targets: string[] = [...prose.matchAll(/\]\(([^)\s]+)\)/g)].map(([, target = '']) => target)
  return targets.filter(target => !/^[a-z]+:/.test(target))
}

function withoutBlocks(page: string): string {
  return page.replace(/^ *```.*?^ *```$/gms, '')
}
