/**
 * Draws the diagram of `lvs-checks status` with box characters: a tree from the clients through VIPs and directors to services.
 */

import { findMax, orderBy } from '@lvs/host/data'
import { paint } from '@lvs/plugin/runner'
import { clean, count, shorten } from '@lvs/plugin/text'
import type { Rates } from '#report/rates.ts'
import { abbreviateRates } from '#report/sentences/rates.ts'
import { measureNames } from '../measure-names.ts'
import { describeMark, describeRoute, type FoldedService, type FoldedWebsite, foldPicture } from './fold.ts'
import type { FaultMark } from './marks.ts'
import type { DirectorBox, Picture, VipGroup } from './picture.ts'
import { describeServer, type ServerRow } from './services.ts'

const width = 80
/**
 * The size limits of the diagram.
 * With the sentence above it, it fits a terminal of 24 lines in most cases, and one of 40 lines always.
 */
const terminalFoldLimits = { vips: 3, servers: 4, websites: 4, besideProblem: 0, lines: 10 }
const wideBox = { columns: 30, gap: '  ' }
/** Three narrow boxes fit into a line. */
const narrowBox = { columns: 22, gap: ' ' }
const maxDirectors = 4

interface Style {
  readonly colour: boolean
  /** The number of faults. With several, each mark names the number of its fault. */
  readonly faults: number
}

/** Draws a cluster for a terminal. Marks are words, so colour is not needed. */
export function renderTerminal(picture: Picture, style: Style): string[] {
  const { vips, moreVips, directors, services, moreServices } = foldPicture(picture, terminalFoldLimits)
  const branches = [
    ...services.map(service => drawService(service, style)),
    ...moreServices.map(service => [service]),
  ]
  // Attaches the lines of one branch to the trunk of the tree.
  const hang = (lines: readonly string[], isLast = false) =>
    lines.map((line, at) => (at === 0 ? `  ${isLast ? '└' : '├'}─ ` : isLast ? '     ' : '  │  ') + line)
  const above = [...vips.map(vip => drawVips(vip, style)), moreVips ?? []].flat()
  const hasBelow = directors.length + branches.length > 0
  return [
    'clients',
    ...above.flatMap((line, at) => hang([line], !hasBelow && at === above.length - 1)),
    ...drawDirectors(directors, branches.length > 0, style),
    ...branches.flatMap((lines, at) => hang(lines, at === branches.length - 1)),
  ].map(line => line.trimEnd())
}

/**
 * Renders a line with its fault mark, within the width of the terminal. The tree takes five columns.
 * `text` gets the number of columns that the mark leaves.
 */
function withMark(text: (columns: number) => string, mark: FaultMark | undefined, style: Style): string {
  const label = mark === undefined ? '' : `${mark.isCause ? '<==' : '<-'} ${describeMark(mark, style.faults)}`
  const columns = width - 5 - (label === '' ? 0 : label.length + 2)
  const line = cut(text(columns), columns)
  return mark === undefined ? line : `${line}  ${paint(mark.state, style, label)}`
}

/** Shortens a text to a number of columns. It replaces characters that may take two columns; host names and addresses have none. */
function cut(text: string, columns: number): string {
  // clean() has replaced the first character of `<1 % failed`.
  const narrow = (character: string): string => (character === '‹' ? '<' : '?')
  return shorten(clean(text).replace(/[^ -~\u2588\u2591\u2026]/gu, narrow), columns)
}

/** Appends the rates to a line only if they fit, so that they never cut the rest of it. */
function addRates(line: string, rates: Rates | undefined, columns: number): string {
  const longer: string[] = abbreviateRates(rates).map(each => `${line}  ${each}`)
  return longer.find(({ length }) => length <= columns) ?? line
}

/** Draws a group of VIPs with as many addresses as fit, at most four. `holder` says where they are, such as `on lvs1`. */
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

/**
 * Draws the directors: up to three boxes in one row, or four in two rows. Of more, it keeps first the marked ones, and then
 * those with a VIP (`isActive`).
 */
function drawDirectors(directors: readonly DirectorBox[], hasBelow: boolean, style: Style): string[] {
  const urgencyOf = ({ mark, isActive }: DirectorBox) => 2 * Number(mark !== undefined) + Number(isActive)
  const kept = directors.toSorted(orderBy(each => -urgencyOf(each))).slice(0, maxDirectors)
  const shown = directors.filter(director => kept.includes(director))
  const rows =
    shown.length === 4 ? [shown.slice(0, 2), shown.slice(2)] : [shown].filter(({ length }) => length)
  const lines = rows.flatMap((row, at) => drawRow(row, hasBelow || at < rows.length - 1, style))
  return shown.length === directors.length
    ? lines
    : [...lines, `  │  ${count(directors.length - shown.length, 'more director')}`]
}

/**
 * Draws boxes side by side. The line from the clients leads through the first director with a VIP, or else through the first box.
 * The cause of a fault has a double frame.
 */
function drawRow(row: readonly DirectorBox[], continuesBelow: boolean, style: Style): string[] {
  const { columns, gap } = row.length > 2 ? narrowBox : wideBox
  const lineIndex = Math.max(
    0,
    row.findIndex(({ isActive }) => isActive),
  )
  const contents = row.map(box => fillBox(box, columns, style))
  const height = Math.max(...contents.map(({ length }) => length))
  const boxes = row.map(({ mark }, at) => {
    // An edge has four characters: the left corner, the line, the joint and the right corner.
    const [top = '', bottom = '', side = ''] = mark?.isCause ? ['╔═╧╗', '╚═╤╝', '║'] : ['┌─┴┐', '└─┬┘', '│']
    const edge = ([left, line = '', joint, right]: string, isJoined: boolean) =>
      `${left}${line}${isJoined ? joint : line}${line.repeat(columns)}${right}`
    const inside = Array.from({ length: height }, (_, line) => contents[at]?.[line] ?? ' '.repeat(columns))
    return [
      edge(top, at === lineIndex),
      ...inside.map(text => `${side} ${text} ${side}`),
      edge(bottom, at === lineIndex && continuesBelow),
    ]
  })
  const lines = (boxes[0] ?? []).map((_, line) => boxes.map(box => box[line]).join(gap))
  if (lineIndex === 0) return lines
  // The line makes a detour to a later box, and back. The frame and its padding add 4 columns to a box.
  const path = '─'.repeat(lineIndex * (columns + 4 + gap.length) - 1)
  return [`  └${path}┐`, ...lines, ...(continuesBelow ? [`  ┌${path}┘`] : [])]
}

/** Returns the lines inside the box of a director. After a long name, the role gets its own line. */
function fillBox({ name, role, mark }: DirectorBox, columns: number, style: Style): string[] {
  const fit = (text: string) => cut(text, columns).padEnd(columns)
  const title = `${name}  ${role}`
  const label = mark === undefined ? '' : describeMark(mark, style.faults)
  return [
    ...(title.length <= columns ? [title] : [name, role]).map(fit),
    ...(mark === undefined ? [] : [paint(mark.state, style, fit(label))]),
  ]
}

function drawService(
  { name, settings, mark, servers, moreServers, websites, moreWebsites, moreAlike, traffic }: FoldedService,
  style: Style,
): string[] {
  const titleWidth = Math.min(
    30,
    findMax(websites, ({ title }) => title.length),
  )
  const heading = (columns: number): string =>
    addRates(`${cut(name, columns - settings.length - 2)}  ${settings}`.trimEnd(), traffic, columns)
  return [
    withMark(heading, mark, style),
    ...drawServers(servers, moreServers, '  ', style),
    ...websites.flatMap(website => drawWebsite(website, titleWidth, style)),
    ...[...moreWebsites, moreAlike].flatMap(each => (each === undefined ? [] : `  ${each}`)),
  ]
}

/** Draws a website. Only a pool with a problem has `servers`. If there is one, the healthy pools are omitted. */
function drawWebsite(
  { title, pools, mark, traffic }: FoldedWebsite,
  titleWidth: number,
  style: Style,
): string[] {
  const broken = pools.filter(({ servers }) => servers.length > 0).slice(0, terminalFoldLimits.websites)
  const routes: string =
    (broken.length > 0 ? broken : pools).map(describeRoute).join(', ') || 'the proxy answers itself'
  const heading = (columns: number): string => {
    const whole: string = `  ${broken.length > 0 ? title : title.padEnd(titleWidth)}  ${routes}`
    // Beside a mark, pools that do not fit are omitted instead of cut.
    return addRates(whole.length > columns && mark !== undefined ? `  ${title}` : whole, traffic, columns)
  }
  return [
    withMark(heading, mark, style),
    ...broken.flatMap(({ servers, moreServers }) => drawServers(servers, moreServers, '    ', style)),
  ]
}

function drawServers(
  servers: readonly ServerRow[],
  more: string | undefined,
  indent: string,
  style: Style,
): string[] {
  const nameWidth = Math.min(22, measureNames(servers))
  const draw = (server: ServerRow) => (columns: number) =>
    indent + drawServer(server, nameWidth, columns - indent.length)
  return [
    ...servers.map(server => withMark(draw(server), server.mark, style)),
    ...(more === undefined ? [] : [indent + more]),
  ]
}

/** Draws the name, weight, state and share of a server. If the line is too long, the bar is omitted. */
function drawServer(server: ServerRow, nameWidth: number, columns: number): string {
  const { name, weight, share, traffic } = server
  const state = describeServer(server)
  // The bar has 8 cells of 12.5 % each.
  const filled = Math.round((share ?? 0) / 12.5)
  // An empty `bar` leaves only the percentage, and undefined omits that too.
  const line = (bar: string | undefined) =>
    [
      cut(name, nameWidth).padEnd(nameWidth),
      weight === undefined ? [] : `weight ${weight}`.padEnd(9),
      state === 'unknown' ? [] : state.padEnd(7),
      share === undefined || bar === undefined ? [] : `${bar}${`${share} %`.padStart(5)}`,
    ]
      .flat()
      .join('  ')
  // For an outlier, its failures and its time matter more than its share.
  if (server.outlier !== undefined) return addRates(line(undefined), traffic, columns).trimEnd()
  const whole = line(`${'█'.repeat(filled)}${'░'.repeat(8 - filled)} `)
  return addRates(whole.trimEnd().length <= columns ? whole : line(''), traffic, columns).trimEnd()
}
