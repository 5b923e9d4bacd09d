/** The deliberate differences from curl. docs/reference/peers.md lists their reasons. */
import { type Difference, hasLeftService } from './compare.ts'
import type { Case } from './generate.ts'
import { asksHttp2 } from './options.ts'
import type { Arrival } from './raw-server.ts'

/** A case, with the requests of curl. */
export interface Scene extends Case {
  readonly arrivals: readonly Arrival[]
}

export interface DeliberateDifference {
  readonly subject: string
  readonly curl: string
  /** What our check does, and why that is better. */
  readonly ours: string
  covers(difference: Difference, scene: Scene): boolean
}

function hasTrait({ responses }: Scene, ...traits: string[]): boolean {
  return responses.some(response => response.traits.some(trait => traits.includes(trait)))
}

function onlyOursFails({ field, curl, ours }: Difference, reason: RegExp): boolean {
  return field === 'success' && curl === 'OK' && reason.test(ours)
}

/** True for a header that an option of the call has set. */
function isOwnHeader({ field }: Difference, { options }: Scene): boolean {
  return field.endsWith('authorization') || `header ${options.header}`.toLowerCase().startsWith(`${field}:`)
}

export const deliberateDifferences: readonly DeliberateDifference[] = [
  {
    subject: 'a redirect to another host or port, or from TLS to plain HTTP',
    curl: 'keeps most headers of the call, and all after a redirect back',
    ours: 'sends no credentials and no header of `-k` from then on. Any header may be a secret.',
    covers: (difference, scene) =>
      isOwnHeader(difference, scene) && hasLeftService(scene, scene.arrivals, difference.hop),
  },
  {
    subject: 'a 307 or 308 to another host or port, after a POST with a password',
    curl: 'repeats the POST there',
    ours: 'stops, and is CRITICAL. A redirect cannot collect a secret.',
    covers: (difference, scene) =>
      `${scene.options.post}`.includes('password') &&
      (difference.field === 'requests'
        ? difference.ours === '0' && hasLeftService(scene, scene.arrivals, difference.hop)
        : onlyOursFails(difference, /must not get the secret/)),
  },
  {
    subject: 'a redirect to another spelling of the name, or from port 80 to HTTPS on port 443',
    curl: 'drops the credentials',
    ours: 'keeps them and the headers of `-k`. They go to the same address, and the page needs them.',
    covers: (difference, scene) =>
      isOwnHeader(difference, scene) &&
      Number(difference.hop) > 0 &&
      !hasLeftService(scene, scene.arrivals, difference.hop) &&
      difference.ours === scene.arrivals[0]?.fields[difference.field],
  },
  {
    subject: 'a 301, 302 or 303',
    curl: 'repeats the method of `-X`, and a given Content-Type without its body',
    ours: 'sends a plain GET or HEAD. A check must not repeat a PUT or DELETE at a URL that nobody has chosen.',
    covers: ({ field, hop, ours }, { responses }) =>
      responses.slice(0, hop ?? 0).some(({ head }) => /^\S+ 30[123]/.test(head)) &&
      ['method GET', 'header content-type '].includes(`${field} ${ours}`),
  },
  {
    subject: 'an apostrophe in the query of a redirect',
    curl: 'sends it as it is',
    ours: 'sends `%27`, as browsers do.',
    covers: ({ field, hop, curl, ours }) =>
      field === 'target' && hop !== 0 && curl.replaceAll("'", '%27') === ours,
  },
  {
    subject: 'a redirect in a circle',
    curl: 'repeats it up to its limit',
    ours: 'stops after one round, and names the circle.',
    covers: ({ field, curl, ours }, scene) =>
      field === 'requests' && hasTrait(scene, 'circle') && Number(ours) > 0 && Number(ours) < Number(curl),
  },
  {
    subject: 'a redirect without a Location, with `-f follow`',
    curl: 'succeeds',
    ours: 'is CRITICAL. Users get no page.',
    covers: difference => onlyOursFails(difference, /without a Location/),
  },
  {
    subject: '304 Not Modified, with `-f critical` or another state',
    curl: 'has no option for it, and check_curl reports that state',
    ours: 'is OK. A 304 is no redirect.',
    covers: ({ field, curl, ours }, { options }) =>
      field === 'success' &&
      ours === 'OK' &&
      'onredirect' in options &&
      /^check_curl: \D+1\.1 304 Reason - \d+ bytes/.test(curl),
  },
  {
    subject: '`-f stickyport`',
    curl: 'with `--connect-to`, names the port of the redirect in the Host header',
    ours: 'names the port of the connection, as check_http does. A server finds its virtual host by that port.',
    covers: ({ field, hop, curl, ours }, { options, listener }) =>
      options.onredirect === 'stickyport' &&
      field === 'header host' &&
      hop !== 0 &&
      [curl.replace(/:\d+$/, ''), curl.replace(/(?::\d+)?$/, `:${listener.port}`)].includes(ours),
  },
  {
    subject: 'HTTP/2 without TLS, if the server lacks it',
    curl: 'fails',
    ours: 'asks again with HTTP/1.1. That tells a missing feature (WARNING) from an outage.',
    covers: ({ field, curl, ours }, { options, listener }) =>
      field === 'requests' &&
      asksHttp2(options) &&
      !listener.chain &&
      listener.demands !== 'h2c' &&
      Number(ours) > Number(curl),
  },
  {
    subject: 'a response that ends within its headers, or within its compressed data',
    curl: 'succeeds',
    ours: 'is CRITICAL, because the response is incomplete. Only a search of the page reads compressed data.',
    covers: (difference, scene) =>
      hasTrait(scene, 'cut headers', 'cut gzip') &&
      onlyOursFails(difference, /before the end of the headers|unexpected end/),
  },
  {
    subject:
      'an empty line before the status line, a header without a colon, or a Content-Encoding such as `none`',
    curl: 'fails',
    ours: 'gives the advice `sloppy-http`. Browsers show the page.',
    covers: ({ field, curl, ours }, scene) =>
      field === 'success' &&
      ours === 'OK' &&
      hasTrait(scene, 'empty first line', 'header without colon', 'no such compression') &&
      /HTTP\/0\.9|without colon|Unrecognized content encoding/.test(curl),
  },
  {
    subject: 'a status line in lower case, such as `http/1.1 503`',
    curl: 'takes it for 200',
    ours: 'reads its status, so that the error is not hidden.',
    covers: ({ field }, scene) =>
      field === 'success' && scene.responses.some(({ head }) => /^http\/1.1 (?!200)/.test(head)),
  },
  {
    subject: 'a sloppy response, with `--strict`',
    curl: 'succeeds',
    ours: 'is a WARNING, as the option demands.',
    covers: (difference, { options }) =>
      'strict' in options && onlyOursFails(difference, /strict clients|sloppy-http/),
  },
  {
    subject: 'an issuer that expires before the certificate',
    curl: 'has no option for it, and check_tcp only reads the first certificate',
    ours: 'applies `-C` and `-D` to the whole chain. Clients fail when any part of it expires.',
    covers: (difference, { listener }) =>
      /^expir(?:ing|ed)-issuer$/.test(`${listener.chain}`) && onlyOursFails(difference, /Expir(?:ing|ed) CA/),
  },
  {
    subject: 'typographic punctuation in `-k` or `-u`',
    curl: 'sends it',
    ours: 'refuses the call, because such characters usually come from pasting. Letters of all scripts are accepted.',
    covers: ({ field, ours }, { options }) =>
      `${options.header}`.includes('“') &&
      (field === 'requests' ? ours === '0' : ours.includes('UNKNOWN - --header')),
  },
]
