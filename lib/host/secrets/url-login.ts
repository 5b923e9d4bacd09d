/**
 * Matches the login of a URL. People paste passwords with `/` and `@` without escaping them.
 * So if no port follows the first colon, the login reaches to the last `@`.
 * nginx also allows a variable as the port, and `unix:PATH` as the host.
 */
const login: RegExp = /^((?:\w*:)?\/\/|(?!\w*:\/\/))(?:(?!unix:|\[)[^/:]*:(?!(?:\d{1,5}|\$\w+)\/).*|[^/]*)@/s

/** Matches an ambiguous URL: in `app:123/x@shop`, either `app` or `shop` is the host. No user has an address as its name. */
const portOrPassword: RegExp = /^(?:(?:\w*:)?\/\/)?(?!\[|[\d.]+:)[^/:]*:(?:\d{1,5}|\$\w+)(\/.*)/s

/** Matches an `@` that may precede a host. A path such as `/@vite/client` or `/users/@me` has no host after its `@`. */
const beforeHost: RegExp = /[^/]@|@[\w-]*[.:[]/

/** Removes `USER:PASSWORD@` from a URL. The scheme may be missing. Returns undefined if its port may be a part of a password. */
export function removeLogin(url: string): string | undefined {
  const bare: string = url.replace(login, '$1')
  const [, path = ''] = portOrPassword.exec(bare) ?? []
  return beforeHost.test(path) ? undefined : bare
}
