/** Makes the picture of the README from a recorded scene. With --record, the lab plays the scene again first. */
import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { renderRuns, setClock, startBrowser } from '../test/cluster/commands/status/pages.ts'
import { readWallScene, writeWallScene } from '../test/lab/wall/wall.ts'
import { readOptions } from './options.ts'
import { encodePalettePng } from './palette-png.ts'

const [width, height] = [1440, 810]
const path = join(import.meta.dirname, '../docs/status.png')

const { values } = readOptions('npm run record -- screenshot [--record]', { record: 'flag' })
process.env.TZ = 'UTC'
if (values.record) {
  const { playWallScene } = await import('../test/lab/wall/play.ts')
  writeWallScene(await playWallScene())
}
const { healthy, serverDown } = readWallScene()
await using browser = await startBrowser()
const page = await browser.newPage()
await page.setViewport({ width, height })
await page.emulateMediaFeatures([{ name: 'prefers-color-scheme', value: 'dark' }])
await page.evaluate(setClock(serverDown.ended + 3_000))
await page.setContent(renderRuns([healthy], serverDown))
const pixels = await page.evaluate(`(async () => {
  const image = Object.assign(new Image(), { src: 'data:image/png;base64,${await page.screenshot({ encoding: 'base64' })}' })
  await image.decode()
  const canvas = new OffscreenCanvas(${width}, ${height}).getContext('2d')
  canvas.drawImage(image, 0, 0)
  return new Uint8Array(canvas.getImageData(0, 0, ${width}, ${height}).data.buffer).toBase64()
})()`)
writeFileSync(path, encodePalettePng(Buffer.from(String(pixels), 'base64'), width, height))
process.stdout.write('wrote docs/status.png\n')
