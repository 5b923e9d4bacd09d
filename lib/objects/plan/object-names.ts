/** Turns a text into a name that Nagios and Icinga 2 accept for an object. */

/** The longest name in bytes. Databases of Nagios and Icinga store 255, and Icinga's name of a service is `host!service`. */
export const nameBytes = 120

/**
 * A text as the name of a host, a service or a group that Nagios and Icinga 2 accept everywhere. `192.0.2.10`,
 * `[2001:db8::10]:80` and `TCP 80` do not change. Different texts may get the same name.
 * - Spaces, control characters and invisible characters become one space.
 * - `_` replaces characters that one of them refuses or misunderstands: illegal_object_name_chars of Debian's Nagios,
 *   `;` and `\`, Icinga's `!`, and a leading `+`, which means "add to the inherited value".
 * - A long name is cut. Eight hexadecimal digits of the whole text keep it different from others.
 * @throws RangeError if nothing is left
 */
export function objectName(text: string): string {
  const visible = text.replace(/[\p{C}\p{Z}]+/gu, ' ').trim()
  if (visible === '') throw new RangeError('a name cannot be empty')
  const safe = visible.replace(/[`~!$%^&*|'"<>?,()=;\\]|^\+/g, '_')
  // For Nagios, this word means that there is no value.
  return shorten(safe === 'null' ? 'null_' : safe, text)
}

function shorten(name: string, text: string): string {
  if (Buffer.byteLength(name) <= nameBytes) return name
  const end = `-${digest(text)}`
  // encodeInto() only writes whole characters.
  const { read } = new TextEncoder().encodeInto(name, new Uint8Array(nameBytes - end.length))
  return `${name.slice(0, read).trimEnd()}${end}`
}

/** FNV-1a with 32 bits. */
function digest(text: string): string {
  let hash = 0x811c9dc5
  for (const byte of new TextEncoder().encode(text)) hash = Math.imul(hash ^ byte, 0x01000193)
  return (hash >>> 0).toString(16).padStart(8, '0')
}
