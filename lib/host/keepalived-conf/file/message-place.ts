/**
 * Matches the file name in a message of keepalived. Version 2.0 writes only a colon after it, and the name of an instance or
 * a real server in brackets may contain a colon too.
 */
const file = String.raw`.{1,4096}?(?=: Line )|(?:/[^()\s]{1,4096}|[^()\s]{1,4096}\.conf)(?=:\d)`

/**
 * Matches the location at the start of a keepalived message: `(Line 3) `, `(keepalived.conf:
 * Line 3) ` or `(keepalived.conf:3) `. The groups are the file and the line.
 */
export const messagePlace = String.raw`\((?:(${file})(?:: Line |:)|Line )(\d{1,9})\) `
