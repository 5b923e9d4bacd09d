/**
 * Converts the directives of nginx to settings: named values that leave the host, to be compared between hosts and runs.
 * Any word may be a secret, so a setting only shows the words that are known to be harmless, and a checksum for the rest.
 */
import type { Setting } from '@lvs/host/data'
import { isDottedName, isPlainFilePath } from '#proxy/declared.ts'
import { describeLine, describeUnknown, listWords, type Vocabulary } from '#proxy/settings.ts'
import { type Directive, select } from './directives.ts'

/** The keywords that may show names, numbers, or only `fixedWords`. `plainPlace` matches a line up to a harmless word. */
const vocabulary: Vocabulary = {
  withNames:
    /^(?:server|server_name|upstream|location|listen|(?:proxy|fastcgi|uwsgi|grpc)_pass|proxy_bind|root|alias|index|user|resolver|(?:access|error)_log|ssl_(?:trusted_|client_)?certificate(?:_key)?|[a-z_]{3,20}_temp_path)$/,
  withNumbers:
    /^(?:(?:proxy|fastcgi|uwsgi|grpc|client|ssl|gzip|keepalive|worker|limit|send|tcp|http2|open_file|large_client|real_ip|set_real_ip|types_hash|server_names|resolver|lingering)(?:_[a-z]{2,15}){0,4}|events|http|stream|allow|least_conn|ip_hash|random|zone|sendfile|server_tokens|multi_accept|expires|error_page|internal|dav_methods)$/,
  withSecrets:
    /^(?:[a-z]{3,10}_(?:set_header|set_body|param|cache_key|cache_bypass|no_cache)|add_header|auth_basic(?:_user_file)?|auth_request|deny|return|rewrite|set|if|map|geo|hash|try_files|log_format|default_type|load_module|env|pid)$/,
  fixedWords:
    listWords(`on off auto all any = ~ ~* ^~ ssl http2 quic udp default_server proxy_protocol reuseport backup down
    resolve error timeout invalid_header non_idempotent http_500 http_502 http_503 http_504 http_404 1.0 1.1 TLSv1 TLSv1.1 TLSv1.2
    TLSv1.3 nodelay optional permanent redirect break last always consistent =404 GET POST PUT Host Connection Upgrade X-Real-IP
    X-Forwarded-For X-Forwarded-Proto $host $http_host $proxy_host $remote_addr $scheme $uri $uri/ $proxy_add_x_forwarded_for`),
  plainPlace:
    /^(?:(?:\w+_set|add)_header [\w-]+|default_type \S+|return \d+|\w+_pass \w+:\/\/[\w.:-]+|\w+_cache_path .+)$/,
}

/** The blocks that contain directives. Any other block contains data or code. */
const withDirectives: RegExp = /^(?:events|http|stream|server|upstream|location|if|limit_except)$/

/** A block with more `deny` lines than this is a list of bans. */
const fewDenials: number = 5

/** `isKnown` is false inside a block of data or code, such as `map`. Its lines then only show a checksum. */
export function listNginxSettings(directives: readonly Directive[], isKnown: boolean = true): Setting[] {
  const hasBans: boolean = select(directives, 'deny').length > fewDenials
  return directives.flatMap(({ words, block, file, line }): Setting[] => {
    const [keyword = ''] = words
    // A geo block and a list of bans contain the addresses of clients, so they are omitted.
    if (keyword === 'geo' || (hasBans && keyword === 'deny' && words[1] !== 'all')) return []
    // Nearly everything is in this block, so its name would tell nothing.
    if (keyword === 'http' && block !== undefined) return listNginxSettings(block, isKnown)
    const { name, value, shown }: Setting = isKnown
      ? describeLine(words, vocabulary, markDeclared(words))
      : describeUnknown(words)
    return [
      {
        name,
        value,
        shown,
        label: name !== 'server' ? undefined : block ? nameServerBlock(block) : value.split(' ', 1)[0],
        block: block && listNginxSettings(block, isKnown && withDirectives.test(keyword)),
        file,
        line,
        isOrdered: ['allow', 'rewrite'].includes(name) || (name === 'location' && value.startsWith('~')),
      },
    ]
  })
}

const beforePath: RegExp =
  /^(?:root|alias|(?:access|error)_log|[a-z_]{3,30}_(?:(?:temp|cache)_path|certificate(?:_key)?))$/
const beforeName: RegExp = /^(?:proxy_ssl_name|proxy_set_header Host|if \( ?\$(?:http_)?host !?=)$/

/** Returns for each word after the keyword whether it names a website or a directory. */
function markDeclared([keyword = '', ...words]: readonly string[]): boolean[] {
  if (keyword === 'server_name') return words.map(isDottedName)
  if (beforePath.test(keyword)) return words.slice(0, 1).map(isPlainFilePath)
  const [, start = '', name = ''] = /^(.{1,30}) ([^ )]+)(?: ?\))?$/.exec([keyword, ...words].join(' ')) ?? []
  return beforeName.test(start) && isDottedName(name) ? words.map(() => true) : []
}

function nameServerBlock(block: readonly Directive[]): string {
  const [first] = [...select(block, 'server_name'), ...select(block, 'listen')].filter(
    ({ words }) => words[1] !== '_',
  )
  return first === undefined ? 'server' : `server ${describeLine(first.words.slice(0, 2), vocabulary).value}`
}
