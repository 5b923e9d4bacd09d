/** Decodes a file that a person has saved, without a byte order mark, and with LF at the end of each line. */
export function decodeSavedText(bytes: Buffer): string {
  return new TextDecoder(findEncoding(bytes)).decode(bytes).replace(/\r\r?\n|\r/g, '\n')
}

/** The character that replaces a byte that is not UTF-8. The file does not show whether it is Latin-1, GBK or something else. */
export const undecodable = '\ufffd'

/** Returns the encoding of a file from its first bytes. Editors on Windows and `>` of PowerShell write UTF-16. */
export function findEncoding(bytes: Buffer): 'utf-8' | 'utf-16le' | 'utf-16be' {
  const start: string = bytes.toString('latin1', 0, 4)
  if (/^(?:\xff\xfe|[\t-~]\0[\t-~]\0)/.test(start)) return 'utf-16le'
  return /^(?:\xfe\xff|\0[\t-~]\0[\t-~])/.test(start) ? 'utf-16be' : 'utf-8'
}
