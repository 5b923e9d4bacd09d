import { toAscii } from './lookalike.ts'

/** Masks the password and the query of a URL or a login, also if lookalikes stand for its punctuation. */
export function hidePassword(text: string): string {
  const plain: string = toAscii(text)
  const masked: string = plain
    .replace(/^([^/]*)\/\/.*@|\/\/[^/]*@/s, '$1//***@')
    .replace(/^([^/:]*:)(?!\/\/).*@/s, '$1***@')
    .replace(/^([^?/]*\/[^?]*\?|[^?;]*[?;](?=.*=)).+/s, '$1***')
  return masked === plain ? text : masked
}
