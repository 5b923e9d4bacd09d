/** Decides which paths are plain enough to show. People put tokens into the path of a URL, and into its query. */

/** Begins the part of a URL that is never shown. People also append headers, and paste a full-width question mark. */
const query: RegExp = /(?:[?#;&\s\\\uff1f]|%EF%BC%9F).*/s

/** A word as people write it in a path: `health`, `HealthCheck`, `LBStatus`, `isUp`, `web1`, `200` or `k8s`. */
const plainWord: RegExp =
  /^(?:(?:[a-z]{1,15}|[A-Z]{1,8})?(?:[A-Z][a-z]{2,14}|Up|O[Kk])*\d{0,3}|[a-z]\d\d?[a-z])$/

/** Matches random characters that may look like words: a long text, three numbers, or seven consonants in a row. */
const random: RegExp = /.{41}|\d\D+\d+\D+\d|[b-df-hj-np-tv-xz]{7}/i

/** Matches a path that announces a secret, such as `/token/abc`. */
const announced: RegExp = /(?:token|secret|passw(?:or)?d|(?:\b|api)key)[/_.-]./i

const maxLength: number = 200
const omission: string = '…'

/**
 * Returns the beginning of a path that consists of plain words, without the query. `…` stands for the other segments:
 * `/health/9f8e7d6c?full=1` becomes `/health/…`.
 */
export function hidePath(path: string): string {
  const shown: string[] = []
  for (const segment of path.replace(query, '').split('/')) {
    const soFar: string = [...shown, segment].join('/')
    if (soFar.length > maxLength || announced.test(soFar) || !isPlainSegment(segment))
      return [...shown, omission].join('/')
    shown.push(segment)
  }
  return shown.join('/')
}

/** True if the whole path may be shown, stored and passed on: it has no query, and only plain words. */
export function isPlainPath(path: string): boolean {
  return hidePath(path) === path && !path.endsWith(omission)
}

/** Like `hidePath`, for a path, a host or a whole URL. It also removes the login. */
export function hideUrl(url: string): string {
  const [, origin = '', path = ''] =
    /^((?:\w+:\/\/)?[^/?#;]*)(.*)/s.exec(url.replace(/:\/\/.*@/s, '://')) ?? []
  return origin + hidePath(path)
}

function isPlainSegment(segment: string): boolean {
  return !random.test(segment) && segment.split(/[._~-]/).every(word => plainWord.test(word))
}
