/** The names of websites and directories that a configuration declares as such. Settings and quoted errors may show them. */
import { isPlainPath } from '@lvs/plugin/text'
import { splitAddress } from '#pools/tree.ts'
import type { ProxyConfig } from './proxy.ts'

/** True for a name such as `shop.example.com`, `*.example.com`, `shop.` or `shop.example.com:8443`. */
export function isDottedName(word: string): boolean {
  return /^[a-z\d.*-]{1,253}(?::\d{1,5})?$/.test(word) && word.includes('.')
}

/**
 * True for a plain path in lower case. The directory behind a secret URL contains that secret.
 * Recorded failovers have checksums of the settings that show such paths, so it must not begin to accept more.
 */
export function isPlainFilePath(word: string): boolean {
  return (
    /^\/./.test(word) && word.split(/[/._-]/).every(part => /^[a-z]*\d{0,2}$/.test(part)) && isPlainPath(word)
  )
}

/** Lists the declared names and paths of a configuration. Directories have no slash at their end. */
export function listDeclared(config: ProxyConfig): Set<string> {
  const { entrances, pools, needs, lists = [], roots = [], resources } = config
  const { temporary = [], logs = [], caches = [] } = resources ?? {}
  const names: string[] = [
    ...entrances.flatMap(({ websites }) => websites.flatMap(website => website.names)),
    ...pools.flatMap(({ servers }) => servers.flatMap(({ address }) => splitAddress(address).host ?? [])),
  ]
  const paths: string[] = [needs, lists, roots, temporary, logs, caches].flat().filter(isPlainFilePath)
  return new Set([...names.filter(isDottedName), ...paths.map(path => path.replace(/\/$/, ''))])
}
