/** Builds the JSON of dashboard panels. It only uses the panel types that Grafana has without plugins. */

export interface Panel {
  readonly type: 'row' | 'stat' | 'state-timeline' | 'table' | 'timeseries'
  readonly title: string
  /** The size in grid units. The page is 24 wide. */
  readonly size: readonly [width: number, height: number]
  readonly [key: string]: unknown
}

/** What a panel shows. */
interface Subject extends Pick<Panel, 'title' | 'size'> {
  readonly description: string
  /** The text without data. */
  readonly noValue?: string
}

/** The text and the colour that a panel shows in place of each number. */
export type Meanings = Readonly<Record<number, readonly [text: string, colour: string]>>

interface ValueFormat {
  readonly unit?: string
  readonly decimals?: number
  readonly meanings?: Meanings
  /** The colour of the lowest values, then each threshold with the colour from there on. */
  readonly colours?: readonly [string, ...(readonly [from: number, colour: string])[]]
}

/** PromQL expressions by their legends. */
type Queries = Readonly<Record<string, string>>

export const datasource = { type: 'prometheus', uid: '$datasource' } as const

export function row(title: string): Panel {
  return { type: 'row', title, size: [24, 1], collapsed: false, panels: [] }
}

/**
 * Returns a stat panel.
 * @param textMode `name` shows the legend instead of the value
 */
export function tile(
  subject: Subject,
  queries: Queries,
  format: ValueFormat,
  textMode: 'name' | 'value',
): Panel {
  return {
    ...makePanel('stat', subject, writeFormat(format)),
    targets: listTargets(queries, { instant: true, range: false }),
    options: {
      reduceOptions: { calcs: ['lastNotNull'], fields: '', values: false },
      colorMode: textMode === 'name' ? 'background' : 'value',
      graphMode: 'none',
      justifyMode: 'center',
      orientation: 'auto',
      textMode,
    },
  }
}

export function timeline(subject: Subject, queries: Queries, meanings: Meanings): Panel {
  const color = { mode: 'fixed', fixedColor: 'text' }
  const custom = { fillOpacity: 80, lineWidth: 0 }
  return {
    ...makePanel('state-timeline', subject, { ...writeFormat({ meanings }), color, custom }),
    targets: listTargets(queries, { range: true }),
    options: {
      mergeValues: true,
      showValue: 'auto',
      alignValue: 'left',
      rowHeight: 0.8,
      legend: { showLegend: false, displayMode: 'list', placement: 'bottom', calcs: [] },
      tooltip: { mode: 'single', sort: 'none' },
    },
  }
}

/**
 * Returns a time series panel.
 * @param step seconds in which the values change at least once. Shorter steps would give rates of 0
 */
export function chart(subject: Subject, queries: Queries, unit: string, step: number): Panel {
  const custom = { drawStyle: 'line', lineWidth: 2, fillOpacity: 8, showPoints: 'never' }
  return {
    ...makePanel('timeseries', subject, { unit, min: 0, color: { mode: 'palette-classic' }, custom }),
    targets: listTargets(queries, { range: true, interval: `${step}s` }),
    options: {
      legend: { showLegend: true, displayMode: 'list', placement: 'bottom', calcs: [] },
      tooltip: { mode: 'multi', sort: 'desc' },
    },
  }
}

interface Column extends ValueFormat {
  readonly title: string
  readonly expr: string
}

/**
 * Joins the queries of its columns by their labels.
 * Grafana names the value of a single query `Value`, and those of several `Value #A`, `Value #B`. They get the titles instead.
 * @param labels with the titles of their columns
 * @param isDescending how the first value sorts the rows
 */
export function table(
  subject: Subject,
  labels: Readonly<Record<string, string>>,
  columns: readonly Column[],
  isDescending: boolean,
): Panel {
  const nameOf = (at: number): string => (columns.length === 1 ? 'Value' : `Value #${refIdOf(at)}`)
  const titles = { ...labels, ...Object.fromEntries(columns.map(({ title }, at) => [nameOf(at), title])) }
  const overrides = columns.map(({ title, expr: _, ...format }) => {
    const hasColour = format.meanings !== undefined || format.colours !== undefined
    const cell = hasColour ? { 'custom.cellOptions': { type: 'color-text' } } : {}
    return {
      matcher: { id: 'byName', options: title },
      properties: Object.entries({ ...writeFormat(format), ...cell }).map(([id, value]) => ({ id, value })),
    }
  })
  const queries = Object.fromEntries(columns.map(({ title, expr }) => [title, expr]))
  const indexByName = Object.fromEntries(Object.keys(titles).map((name, at) => [name, at]))
  return {
    ...makePanel('table', subject, { custom: { align: 'left', filterable: true } }, overrides),
    targets: listTargets(queries, { instant: true, range: false, format: 'table' }),
    transformations: [
      { id: 'merge', options: {} },
      { id: 'organize', options: { excludeByName: { Time: true }, indexByName, renameByName: titles } },
    ],
    options: { showHeader: true, sortBy: [{ displayName: columns[0]?.title, desc: isDescending }] },
  }
}

/** Places the panels from left to right, and then in the next line. */
export function arrange(panels: readonly Panel[]): object[] {
  let [x, y, bottom] = [0, 0, 0]
  return panels.map(({ size: [w, h], ...panel }, at) => {
    if (x + w > 24) [x, y] = [0, bottom]
    const gridPos = { x, y, w, h }
    x += w
    bottom = Math.max(bottom, y + h)
    return { id: at + 1, ...panel, gridPos }
  })
}

function makePanel(
  type: Panel['type'],
  { noValue, ...subject }: Subject,
  defaults: object,
  overrides: readonly object[] = [],
): Panel {
  return { type, ...subject, datasource, fieldConfig: { defaults: { ...defaults, noValue }, overrides } }
}

function listTargets(queries: Queries, more: object): object[] {
  return Object.entries(queries).map(([legendFormat, expr], at) => ({
    refId: refIdOf(at),
    datasource,
    expr,
    legendFormat,
    ...more,
  }))
}

/** Returns the letter by which Grafana refers to a query: A for the first one. */
function refIdOf(at: number): string {
  return String.fromCharCode(65 + at)
}

/** Converts a format to Grafana's field settings: `colours` to thresholds, and `meanings` to value mappings. */
function writeFormat({ meanings, colours = ['text'], ...numbers }: ValueFormat): object {
  const [lowest, ...limits] = colours
  const steps = [{ color: lowest, value: null }, ...limits.map(([value, color]) => ({ color, value }))]
  const options = Object.entries(meanings ?? {}).map(([value, [text, color]], index) => [
    value,
    { text, color, index },
  ])
  return {
    ...numbers,
    color: { mode: 'thresholds' },
    thresholds: { mode: 'absolute', steps },
    mappings: meanings === undefined ? [] : [{ type: 'value', options: Object.fromEntries(options) }],
  }
}
