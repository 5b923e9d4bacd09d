import { paint } from '../../../core/render.ts'
import { clean, shorten } from '../../../core/text.ts'
import { describeMark, type FoldedService, fold } from './fold.ts'
import type { DirectorBox, Mark, Picture, ServerRow, VipGroup } from './picture.ts'

const width = 80
/** With the sentence above it, the picture fits a terminal of 24 lines in most cases, and one of 40 lines always. */
const room = { vips: 3, servers: 4, lines: 10 }
const boxWidth = 30

interface Style {
  readonly colour: boolean
  /** The number of faults: with several, each mark has that of its own. */
  readonly faults: number
}

/** Draws a cluster for a terminal. Marks are words, so colour is not needed. */
export function renderTerminal(picture: Picture, style: Style): string[] {
  const { vips, moreVips, directors, services, moreServices } = fold(picture, room)
  const branches = [...services.map(each => drawService(each, style)), ...moreServices.map(each => [each])]
  const hang = (lines: readonly string[], isLast = false) =>
    lines.map((line, at) => (at === 0 ? `  ${isLast ? '└' : '├'}─ ` : isLast ? '     ' : '  │  ') + line)
  const above = [...vips.map(each => drawVips(each, style)), moreVips ?? []].flat()
  const hasBelow = directors.length + branches.length > 0
  return [
    'clients',
    ...above.flatMap((line, at) => hang([line], !hasBelow && at === above.length - 1)),
    ...drawDirectors(directors, branches.length > 0, style),
    ...branches.flatMap((lines, at) => hang(lines, at === branches.length - 1)),
  ].map(line => line.trimEnd())
}

/** Five columns are those of the tree. */
function withMark(text: (columns: number) => string, mark: Mark | undefined, style: Style): string {
  const label = mark === undefined ? '' : `${mark.isCause ? '<==' : '<-'} ${describeMark(mark, style.faults)}`
  const columns = width - 5 - (label === '' ? 0 : label.length + 2)
  const line = cut(text(columns), columns)
  return mark === undefined ? line : `${line}  ${paint(mark.state, style, label)}`
}

/** Other characters may take two columns. Names of hosts and addresses do not have them. */
function cut(text: string, columns: number): string {
  return shorten(clean(text).replace(/[^ -~\u2588\u2591\u2026]/gu, '?'), columns)
}

function drawVips({ addresses, holder, mark }: VipGroup, style: Style): string {
  const list = (shown: number) => {
    const rest = addresses.length - shown
    const names = addresses.slice(0, shown).join(', ') + (rest === 0 ? '' : ` and ${rest} more`)
    return `VIP ${names}  ${holder}`.trimEnd()
  }
  const choices = [4, 3, 2, 1].filter(shown => shown <= addresses.length).map(list)
  const bare = `${addresses.length === 1 ? 'VIP' : `${addresses.length} VIPs`}  ${holder}`
  return withMark(columns => choices.find(({ length }) => length <= columns) ?? bare, mark, style)
}

/** Two boxes in a row. The line from the clients leads through the first one. */
function drawDirectors(directors: readonly DirectorBox[], hasBelow: boolean, style: Style): string[] {
  const shown =
    directors.length <= 4
      ? directors
      : directors.toSorted((one, other) => Number(!one.mark) - Number(!other.mark)).slice(0, 4)
  const rows = [shown.slice(0, 2), shown.slice(2)].filter(({ length }) => length > 0)
  const lines = rows.flatMap((row, at) => {
    const isMarked = row.some(({ mark }) => mark !== undefined)
    const goesOn = hasBelow || at < rows.length - 1
    const boxes = row.map((each, column) =>
      drawBox(each, isMarked, [column === 0, column === 0 && goesOn], style),
    )
    return (boxes[0] ?? []).map((_, line) => boxes.map(box => box[line]).join('  '))
  })
  return shown.length === directors.length
    ? lines
    : [...lines, `  │  ${directors.length - shown.length} more directors`]
}

function drawBox(
  { name, role, mark }: DirectorBox,
  isTall: boolean,
  [above, below]: readonly boolean[],
  style: Style,
): string[] {
  const isCause = mark?.isCause === true
  const [top = '', bottom = '', side = ''] = isCause ? ['╔═╧╗', '╚═╤╝', '║'] : ['┌─┴┐', '└─┬┘', '│']
  const edge = ([left, line = '', joint, right]: string, isJoined: boolean | undefined) =>
    `${left}${line}${isJoined ? joint : line}${line.repeat(boxWidth)}${right}`
  const inside = (text: string) => `${side} ${text} ${side}`
  const title = cut(`${cut(name, Math.max(8, boxWidth - role.length - 2))}  ${role}`, boxWidth).padEnd(
    boxWidth,
  )
  const label = cut(mark === undefined ? '' : describeMark(mark, style.faults), boxWidth).padEnd(boxWidth)
  const marked = isTall ? [inside(mark === undefined ? label : paint(mark.state, style, label))] : []
  return [edge(top, above), inside(title), ...marked, edge(bottom, below)]
}

function drawService(
  { name, settings, mark, servers, moreServers, moreAlike }: FoldedService,
  style: Style,
): string[] {
  const longest = Math.min(22, Math.max(0, ...servers.map(each => each.name.length)))
  return [
    withMark(columns => `${cut(name, columns - settings.length - 2)}  ${settings}`.trimEnd(), mark, style),
    ...servers.map(each => withMark(columns => drawServer(each, longest, columns), each.mark, style)),
    ...[moreServers, moreAlike].flatMap(each => (each === undefined ? [] : `  ${each}`)),
  ]
}

function drawServer({ name, weight, state, share }: ServerRow, longest: number, columns: number): string {
  const filled = Math.round((share ?? 0) / 12.5)
  const line = (bar: string) =>
    [
      `  ${cut(name, longest).padEnd(longest)}`,
      weight === undefined ? [] : `weight ${weight}`.padEnd(9),
      state === 'unknown' ? [] : state.padEnd(7),
      share === undefined ? [] : `${bar}${`${share} %`.padStart(5)}`,
    ]
      .flat()
      .join('  ')
      .trimEnd()
  const whole = line(`${'█'.repeat(filled)}${'░'.repeat(8 - filled)} `)
  return whole.length <= columns ? whole : line('')
}
