/**
 * Fills the dictionaries of ICU with zeros in a copy of Node. Only Intl.Segmenter needs them, to find the words in Chinese
 * or Thai, and they would add 2 MB to each package. ICU treats an item without a header as missing.
 */
export function emptyDictionaries(node: Buffer): void {
  // The header of ICU's data begins with its length. Then comes a table with the offsets of each name and its item.
  const header: number = node.indexOf('\xda\x27\x14\0\0\0\0\0\x02\0CmnD', 0, 'latin1') - 2
  if (header < 0) throw new Error('Node does not contain the data of ICU in the known format')
  const table: number = header + node.readUInt16LE(header)
  const locate = (field: number): number => table + node.readUInt32LE(table + 4 + 4 * field)
  let emptied: number = 0
  for (let item = 0; item < node.readUInt32LE(table) - 1; item++) {
    const start: number = locate(2 * item)
    const name: string = node.toString('latin1', start, node.indexOf(0, start))
    if (!/\/brkitr\/\w+\.dict$/.test(name)) continue
    node.fill(0, locate(2 * item + 1), locate(2 * item + 3))
    emptied++
  }
  if (emptied === 0) throw new Error('the data of ICU has no dictionary with a known name')
}
