/** Since 0.10.0, some options imply TLS or the page. Calls for earlier versions may have meant something else. */

import type { HttpGiven } from './http/options.ts'
import { asksForPage, portOf, type TlsChoice, usesTls } from './http/request.ts'
import type { TcpGiven } from './tcp/options.ts'

export function describeImpliedHttp(options: HttpGiven, argv: readonly string[]): string[] {
  const notes: string[] = describeImpliedCheck(options)
  return argv.some(word => /^--ereg(?:=|$)/.test(word))
    ? [...notes, '--ereg abbreviates --eregi here, and ignores case. Use -r for --ereg of check_http']
    : notes
}

function describeImpliedCheck(options: HttpGiven): string[] {
  const option: string | undefined = findImplyingTls(options)
  const way: string = (options.port ?? options.hostname?.port) ? 'remove it' : 'use -p 80'
  if (option !== undefined)
    return [
      `${option} turns on TLS, on port ${portOf(options)}. Use -S to confirm that, or ${way} for plain HTTP`,
    ]
  if (options.certificate === undefined || options['continue-after-certificate']) return []
  if (asksForPage(options))
    return [
      'the check judges the page too. Use --continue-after-certificate to confirm that, or remove the options for the page',
    ]
  return (options.warning ?? options.critical) === undefined
    ? []
    : ['with -C, -w and -c judge the time to connect']
}

export function describeImpliedTcp(options: TcpGiven): string[] {
  const option: string | undefined = findImplyingTls(options)
  return option === undefined
    ? []
    : [`${option} turns on TLS. Use -S to confirm that, or remove it for plain TCP`]
}

function findImplyingTls(options: TlsChoice): string | undefined {
  if (!usesTls(options) || (options.ssl ?? options.certificate) !== undefined || options.hostname?.secure)
    return undefined
  const name = (['sni', 'ca-cert', 'client-cert', 'server-name'] as const).find(
    each => typeof options[each] === 'string',
  )
  return `--${name}`
}
