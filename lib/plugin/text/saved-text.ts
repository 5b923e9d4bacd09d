/**
 * Decodes a file that a person has saved, without a byte order mark, and with LF at the end of each line.
 * Editors on Windows and `>` of PowerShell write UTF-16. Other bytes that are not UTF-8 become `undecodable`.
 */
export function decodeSavedText(bytes: Buffer): string {
  return decode(bytes)
    .replace(/^\ufeff/, '')
    .replace(/\r\r?\n|\r/g, '\n')
}

/** The character that replaces a byte that is not UTF-8. The file does not show whether it is Latin-1, GBK or something else. */
export const undecodable = '\ufffd'

function decode(bytes: Buffer): string {
  const start: string = bytes.toString('latin1', 0, 4)
  if (bytes.length % 2 === 1) return bytes.toString()
  if (/^(?:\xff\xfe(?!\0\0)|[\t-~]\0[\t-~]\0)/.test(start)) return bytes.toString('utf16le')
  if (/^(?:\xfe\xff|\0[\t-~]\0[\t-~])/.test(start)) return Buffer.from(bytes).swap16().toString('utf16le')
  return bytes.toString()
}
