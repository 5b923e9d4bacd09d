import type { Probes } from '@lvs/host/probes'
import { parseTypedHost } from '@lvs/objects/site'
import type { NamingOptions } from './directors-options.ts'

/** The file name extension by which an argument without an option is recognized as a site file. */
export const siteEnding: RegExp = /\.ya?ml$/
/** How many bytes of a file are read to recognize its kind. */
const sampleSize: number = 65_536

/**
 * Expands the arguments without an option, which are in `config`: splits `lvs1,lvs2`, turns `shop.yaml` into --site, and lets
 * `ssh://lvs1` imply --ssh. The name of an existing file is never split.
 */
export async function expandWords<Given extends NamingOptions>(given: Given, probes: Probes): Promise<Given> {
  const config: string[] = []
  let { site, ssh } = given
  for (const typed of given.config) {
    const isPlain: boolean = !/,|^ssh:\/\//.test(typed) || (await isFile(locateCopy(typed).config, probes))
    for (const word of isPlain ? [typed] : typed.split(/, */).filter(Boolean)) {
      ssh ||= !isPlain && parseTypedHost(word)?.isSsh === true
      if (site === undefined && (await isSiteFile(word, probes))) site = word
      else config.push(word)
    }
  }
  // A single comma must not turn into a call without directors.
  return config.length === 0 && site === given.site ? given : { ...given, config, site, ssh }
}

/** Parses `FILE` or `NAME=FILE`. */
export function locateCopy(word: string): { readonly name: string | undefined; readonly config: string } {
  const [, name, config = word] = /^([A-Za-z0-9][\w.:-]{0,63})=(.+)$/.exec(word) ?? []
  return { name, config }
}

export async function isFile(path: string, probes: Probes): Promise<boolean> {
  const about = await probes.describeFile(path)
  return about.ok && about.value.type !== 'directory'
}

/** True if the word names a site file. The content counts too, because a copy of keepalived.conf may have any name. */
export async function isSiteFile(word: string, probes: Probes): Promise<boolean> {
  if (!siteEnding.test(word) || locateCopy(word).name !== undefined) return false
  const start = await probes.readFileStart(word, sampleSize)
  return !start.ok || !isKeepalivedConfig(`${start.value}`)
}

export function isKeepalivedConfig(text: string): boolean {
  return hasKeepalivedBlock(text) || /^[ \t]*(?:@\S+[ \t]+)?(?:include[a-z]?[\s{]|\$\w+=)/m.test(text)
}

export function hasKeepalivedBlock(text: string): boolean {
  return /^[ \t]*(?:@\S+[ \t]+)?(?:global_defs|vrrp_[a-z_]+|virtual_server)[\s{]/m.test(text)
}
