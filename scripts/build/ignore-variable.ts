/**
 * Makes a copy of Node ignore an environment variable, by emptying its name among the strings of the program. With
 * NODE_COMPILE_CACHE, Node would run code from that folder before our first line. No option switches that off.
 */
export function ignoreVariable(node: Buffer, name: string): void {
  const text = `\0${name}\0`
  const places: number[] = []
  for (let at = node.indexOf(text); at >= 0; at = node.indexOf(text, at + 1)) {
    // Strings of JavaScript have their length before them.
    if (node.readUInt32LE(at - 3) !== name.length) places.push(at + 1)
  }
  const [place] = places
  if (place === undefined || places.length > 1)
    throw new Error(`Node contains the name ${name} ${places.length} times, expected once`)
  node[place] = 0
}
