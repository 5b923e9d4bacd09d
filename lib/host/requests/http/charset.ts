import { attempt } from '#probes/attempt.ts'

interface Page {
  readonly headers: readonly (readonly [name: string, value: string])[]
  readonly body: Buffer
}

const declaration = /(?:^|<meta|<\?xml)[^<>]{0,200}?(?:charset|encoding) ?= ?["']?([\w-]+)/i

/** Returns a decoder if a page declares another charset than UTF-8, such as GBK: in Content-Type, or else at its beginning. */
export function findCharset({ headers, body }: Page): InstanceType<typeof TextDecoder> | undefined {
  const type = headers.find(([name]) => name === 'content-type')?.[1] ?? ''
  const label = (declaration.exec(type) ?? declaration.exec(body.toString('latin1', 0, 4_096)))?.[1]
  const decoder = label === undefined ? undefined : attempt(() => new TextDecoder(label))
  return decoder?.encoding === 'utf-8' ? undefined : decoder
}

/** True if the bytes of a text are the same in UTF-8, GBK, Big5 and Latin-1. */
export function isAscii(text: string): boolean {
  return !/\P{ASCII}/u.test(text)
}
