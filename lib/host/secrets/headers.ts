const harmless: RegExp =
  /^(?:host|accept.*|content-.*|user-agent|connection|cache-control|pragma|origin|range|x-forwarded-(?:for|host|port|proto))$/i

/** True for the name of an HTTP header that contains no secret. Any other header may contain a credential. */
export function isHarmlessHeader(name: string): boolean {
  return harmless.test(name)
}
