import { crc32, deflateSync } from 'node:zlib'

const signature = Buffer.from('89504e470d0a1a0a', 'hex')
const shifts = [24, 16, 8]

/** Encodes RGBA pixels with their 256 most frequent colours. A browser writes all colours, which takes three times the bytes. */
export function encodePalettePng(rgba: Buffer, width: number, height: number): Buffer {
  const pixels = Array.from({ length: width * height }, (_, at) => rgba.readUInt32BE(4 * at))
  const counts = new Map<number, number>()
  for (const pixel of pixels) counts.set(pixel, (counts.get(pixel) ?? 0) + 1)
  const palette: number[][] = []
  for (const [colour] of [...counts].toSorted((one, other) => other[1] - one[1])) {
    // Nearly equal shades of a frequent text would leave no room for a rare one.
    const isNew = palette.length < 256 && measureDistances(colour, palette).every(each => each > 5)
    if (isNew) palette.push(splitColour(colour))
  }
  const indexes = new Map(
    counts.keys().map(colour => {
      const distances = measureDistances(colour, palette)
      return [colour, distances.indexOf(Math.min(...distances))]
    }),
  )
  // Each row begins with its filter: none.
  const rows = Array.from({ length: height }, (_, y) =>
    Buffer.from([0, ...pixels.slice(y * width, (y + 1) * width).map(pixel => indexes.get(pixel) ?? 0)]),
  )
  return Buffer.concat([
    signature,
    makeChunk(
      'IHDR',
      Buffer.concat([encodeNumber(width), encodeNumber(height), Buffer.from([8, 3, 0, 0, 0])]),
    ),
    makeChunk('PLTE', Buffer.from(palette.flat())),
    makeChunk('IDAT', deflateSync(Buffer.concat(rows), { level: 9 })),
    makeChunk('IEND', Buffer.alloc(0)),
  ])
}

function splitColour(colour: number): number[] {
  return shifts.map(shift => (colour >>> shift) & 255)
}

function measureDistances(colour: number, palette: readonly (readonly number[])[]): number[] {
  const parts = splitColour(colour)
  return palette.map(each => Math.hypot(...each.map((part, at) => part - (parts[at] ?? 0))))
}

function makeChunk(type: string, data: Buffer): Buffer {
  const body = Buffer.concat([Buffer.from(type), data])
  return Buffer.concat([encodeNumber(data.length), body, encodeNumber(crc32(body))])
}

function encodeNumber(value: number): Buffer {
  const bytes = Buffer.alloc(4)
  bytes.writeUInt32BE(value)
  return bytes
}
