/**
 * People paste passwords with `/` and `@` without escaping them. So if no port follows the first colon, the login reaches to the
 * last `@`. nginx also allows a variable as the port, and `unix:PATH` as the host.
 */
const login: RegExp = /^((?:\w*:)?\/\/|(?!\w*:\/\/))(?:(?!unix:|\[)[^/:]*:(?!(?:\d{1,5}|\$\w+)\/).*|[^/]*)@/s

/** Replaces `USER:PASSWORD@` in a URL. The scheme may be missing. */
export function replaceLogin(url: string, replacement: string = ''): string {
  return url.replace(login, (_, scheme: string) => scheme + replacement)
}
