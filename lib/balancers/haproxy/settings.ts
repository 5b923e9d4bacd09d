/**
 * Converts haproxy.cfg and its maps to settings: named values that leave the host, to be compared between hosts and runs.
 * Any word may be a secret, so a setting only shows the words that are known to be harmless, and a checksum for the rest.
 */
import { basename } from 'node:path'
import { omission, type Setting, withChecksum } from '@lvs/host/data'
import { isDottedName, isPlainFilePath } from '#proxy/declared.ts'
import { describeLine, describeUnknown, listWords, type Vocabulary } from '#proxy/settings.ts'
import { fetchesName } from './conditions.ts'
import { type HaproxyLine, sectionKinds, splitLine } from './sections.ts'

/** The keywords that may show names, numbers, or only `fixedWords`. `plainPlace` matches a line up to a harmless word. */
const vocabulary: Vocabulary = {
  withNames:
    /^(?:server(?:-template)?|bind|default_backend|use_backend|use-server|source|log|chroot|errorfile|nameserver|peer|c(?:a|rt)-base|monitor-uri|option httpchk|acl \S+ (?:req\.)?(?:hdr\w*\(host\)|ssl\w*_sni)\S*)$/,
  withNumbers:
    /^(?:(?:timeout|(?:no )?option) [a-z\d-]{2,30}|max[a-z-]{3,20}|tune\.[a-z\d.-]{3,40}|mode|balance|hash-type|retries|retry-on|default-server|fullconn|backlog|nbthread|ulimit-n|rate-limit|http-reuse|stick-table|hold|daemon|disabled|enabled|hard-stop-after|compression)$/,
  withSecrets:
    /^(?:(?:http|tcp)-(?:request|response|after-response|check)|acl \S+|redirect|stats|cookie|stick|user|group|capture|log-format|(?:pre)?setenv|ssl-default-[a-z-]{3,30}|monitor|lua-load)$/,
  fixedWords:
    listWords(`if unless or ! { } -i -m -f http tcp global check inter fastinter downinter rise fall weight backup
    disabled maxconn maxqueue port addr ssl verify none required crt alpn h2 http/1.1 h2,http/1.1 proto send-proxy send-proxy-v2
    accept-proxy check-ssl resolvers init-addr slowstart roundrobin leastconn source uri first random static-rr consistent
    deny deny_status reject accept allow tarpit return status redirect scheme https location prefix code auth set-header add-header
    del-header set-path replace-path set-var connection content session inspect-delay expect send connect meth hdr string rstatus
    GET HEAD POST OPTIONS path path_beg path_end path_reg src ssl_fc safe never always aggressive socket enable timeout
    sessions size expire Host X-Forwarded-For X-Forwarded-Proto`),
  plainPlace:
    /^(?:(?:bind|server) .* (?:alpn|verify)|stats timeout|http-\w+ (?:set|add|del)-header|mode|balance) [\w./,-]{1,40}$/,
}

/** The keywords whose order matters. */
const ordered: RegExp = /^(?:use_backend|redirect|(?:http|tcp)-(?:request|response|check))$/

/**
 * Lists the settings of the configuration files and of the maps and lists. Both arguments have the texts by their paths.
 * A section may continue in the next file.
 */
export function listHaproxySettings(
  files: ReadonlyMap<string, string>,
  lists: ReadonlyMap<string, string>,
): Setting[] {
  const sections: Setting[] = []
  const acls = new Set<string>()
  const routeWords: string[] = []
  let block: Setting[] = sections
  for (const [file, text] of files)
    for (const [at, row] of text.split('\n').entries()) {
      const words: HaproxyLine = splitLine(row)
      const [keyword, name = ''] = words
      if (keyword === undefined) continue
      if (keyword === 'acl') acls.add(name)
      if (keyword === 'use_backend') routeWords.push(...name.split(/[(,)]/))
      const place = { file, line: at + 1 }
      if (sectionKinds.test(keyword)) {
        block = words.length > 2 ? [{ ...describeUnknown(words.slice(2)), ...place }] : []
        sections.push({ name: keyword, value: name, block, ...place })
      } else block.push({ ...describeSetting(words, acls), ...place })
    }
  return [
    ...sections,
    ...[...lists].map(([file, text]) => describeList(file, text, routeWords.includes(file))),
  ]
}

function describeSetting(words: HaproxyLine, acls: ReadonlySet<string>): Setting {
  const [keyword = '', name] = words
  const length: number = countNaming(words)
  const declared: boolean[] = markDeclared(words, acls).slice(length)
  return {
    ...describeLine([words.slice(0, length).join(' '), ...words.slice(length)], vocabulary, declared),
    label: keyword === 'server' ? name : undefined,
    isOrdered: ordered.test(keyword),
    // Each host has its own value for these keywords, so a difference between hosts is normal.
    isOwn: ['node', 'localpeer', 'description'].includes(keyword),
  }
}

const beforePath: RegExp = /^(?:-f|crt|crt-list|ca-file|c(?:a|rt)-base|chroot)$/
const beforeName: RegExp = /^(?:host|check-sni|verifyhost)$/i
const namedOptions: RegExp = /^(?:crt-list|ca-file|check-sni|verifyhost)$/
const matchMethod: RegExp = /^(?:str|beg|end|dom|sub)$/
const plainConverter: RegExp = /^(?:lower|host_only|(?:field|word)\(1,:\))$/

/** Returns for each word whether it names a website, a directory or an ACL, or introduces such a name. */
function markDeclared(words: HaproxyLine, acls: ReadonlySet<string>): boolean[] {
  let isInCondition: boolean = false
  let isInBraces: boolean = false
  let testsName: boolean = false
  return words.map((word, at) => {
    const before: string = words[at - 1] ?? ''
    if (before === 'if' || before === 'unless') isInCondition = true
    if (before === '{' || before === '}') isInBraces = before === '{'
    if (before === '{' || word === '}' || (words[0] === 'acl' && at === 2)) {
      testsName = isSampleOfName(word)
      return testsName
    }
    if (beforePath.test(before) && isPlainFilePath(word)) return true
    if (testsName) return isDottedName(word) || matchMethod.test(word)
    if (isInCondition) return !isInBraces && acls.has(word.replace(/^!/, ''))
    if (before === 'use_backend') return isSampleOfName(word.replace(/^%\[(.*)\]$/, '$1'))
    return namedOptions.test(word) || (beforeName.test(before) && isDottedName(word))
  })
}

/**
 * True for a sample fetch of the host name with harmless converters: `req.hdr(host),lower,map(/etc/haproxy/hosts.map)`.
 * Other converters may take a key.
 */
function isSampleOfName(word: string): boolean {
  if (word.length > 300 || !fetchesName(word)) return false
  const [, ...converters] = word.split(/,(?![^(]*\))/)
  return converters.every(converter => {
    const [, map] = /^map(?:_[a-z]{3})?\(([^,]+)(?:,[a-z_-]{1,20})?\)$/.exec(converter) ?? []
    return map === undefined ? plainConverter.test(converter) : isPlainFilePath(map)
  })
}

/** Returns how many words name the setting: two for `timeout server`. */
function countNaming(words: HaproxyLine): number {
  if (words[0] === 'no' || (words.length > 2 && vocabulary.withNames.test(words.slice(0, 3).join(' '))))
    return 3
  return ['timeout', 'option', 'acl'].includes(words[0] ?? '') ? 2 : 1
}

/** Converts a map or a list to a setting. It shows only the names of websites, and their backends. */
function describeList(file: string, text: string, hasBackends: boolean): Setting {
  const block = text.split('\n').flatMap((row, at): Setting | [] => {
    const words: HaproxyLine = splitLine(row)
    const [key, ...rest] = words
    if (key === undefined) return []
    const value: string = rest.length === 0 ? '' : withChecksum(omission, rest.join(' '))
    const isName: boolean = /^[a-z\d*.-]{1,100}\.[a-z]{2,20}$/.test(key)
    return {
      ...(isName ? { name: key, value, shown: hasBackends ? rest[0] : undefined } : describeUnknown(words)),
      file,
      line: at + 1,
    }
  })
  return { name: 'list', value: file, label: basename(file), block }
}
