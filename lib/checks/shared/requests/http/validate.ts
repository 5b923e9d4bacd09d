/** Refuses the HTTP calls that are incomplete, contradict themselves, or would send a secret in clear by mistake. */

import { joinWords } from '@lvs/plugin/text'
import { checkThresholds } from '../options.ts'
import type { HttpGiven } from './options.ts'
import { checkPlainCredentials, findCredential, findRedirectState, loginOptions, usesTls } from './request.ts'

export function validateHttp(options: HttpGiven): string | undefined {
  if (options.hostname === undefined && options['IP-address'] === undefined) {
    return 'the host is missing: use -H NAME, -I VIP, or both'
  }
  if (options['http-version'] === '2' && options.url?.startsWith('/') === false)
    return 'HTTP/2 does not allow a whole URL in -u: use a path, and -H for the name'
  const given = loginOptions.filter(name => options[name] !== undefined)
  if (given.length > 1) return `use only one of ${joinWords(given.map(name => `--${name}`))}`
  const isSearched =
    [...options.string, ...options['not-string']].length > 0 || (options.regex ?? options.eregi) !== undefined
  if (options['no-body'] && (isSearched || options.pagesize !== undefined))
    return '-N does not read the page: remove -s, -r, -R, --not-string and -m, or remove -N'
  if (options.method === 'HEAD' && isSearched)
    return 'the answer to HEAD contains no page: remove -s, -r, -R and --not-string, or use GET'
  return checkExpectations(options) ?? checkThresholds(options) ?? checkCredentials(options)
}

/** Refuses the options that contradict -s or -e. */
function checkExpectations(options: HttpGiven): string | undefined {
  const hasText: boolean = options.string.length + options['header-string'].length > 0
  if (options['invert-regex'] && hasText && (options.regex ?? options.eregi) === undefined)
    return '--invert-regex only inverts -r and -R: use --not-string TEXT, or remove --invert-regex'
  if (findRedirectState(options) && options.expect?.some(text => /\b30[0-35-8]\b/.test(text)))
    return `-e expects a redirect, but -f ${options.onredirect} reports it: remove it from -e, or use -f ok`
  return undefined
}

function checkCredentials(options: HttpGiven): string | undefined {
  const credential: string | undefined = findCredential(options)
  if (credential !== undefined && /^https:/i.test(options.url ?? '') && !usesTls(options))
    return `https:// in -u does not turn on TLS, so --${credential} could send a secret in clear: use -S, or give the URL to -H`
  return checkPlainCredentials(options, credential)
}
