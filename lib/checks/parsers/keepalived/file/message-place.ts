/** 2.0 writes only a colon after the file. The name of an instance or a real server in brackets may contain one too. */
const file = String.raw`.{1,4096}?(?=: Line )|(?:/[^()\s]{1,4096}|[^()\s]{1,4096}\.conf)(?=:\d)`

/**
 * The beginning of a message about a line: `(Line 3) `, `(keepalived.conf: Line 3) ` or `(keepalived.conf:3) `. The groups are the
 * file and the line.
 */
export const messagePlace = String.raw`\((?:(${file})(?:: Line |:)|Line )(\d{1,9})\) `
