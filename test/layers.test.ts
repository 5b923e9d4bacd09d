import { readdirSync, readFileSync } from 'node:fs'
import { dirname, join, relative } from 'node:path'
import { fileURLToPath } from 'node:url'
import { describe, expect, test } from 'vitest'

const root = fileURLToPath(new URL('..', import.meta.url))

/** Folders and files that tools make. Git cannot list the others, because a source archive has no .git. */
const ignored =
  /(?:^|\/)(?:node_modules$|\.(?!ci$|npmrc$|gitignore$)[^/]*$)|^(?:dist|coverage)$|^(?!test\/fixtures\/).*\.(?:log|tgz)$/

function listFiles(folder: string): string[] {
  return readdirSync(join(root, folder), { withFileTypes: true }).flatMap(entry => {
    const path = join(folder, entry.name)
    if (ignored.test(path) || entry.isSymbolicLink()) return []
    return entry.isDirectory() ? listFiles(path) : [path]
  })
}

const files = listFiles('')

interface Import {
  readonly from: string
  /** A path in this repository, or the name of a package or of a Node.js module. */
  readonly to: string
  /** An `import type`, which does not exist at run time. */
  readonly typeOnly: boolean
}

const statement =
  /^\s*(?:import|export)\s+(type\s+)?(?:[\w*{][^'"]*?\bfrom\s*)?['"]([^'"]+)['"]|\bimport\(\s*['"]([^'"]+)['"]\s*\)/gm

function importsOf(file: string): Import[] {
  // The language of Icinga has `import "template"` too. Our own imports have single quotes.
  const found = readFileSync(join(root, file), 'utf8')
    .replace(/^ +import ".*"$/gm, '')
    .matchAll(statement)
  return [...found].map(([, type, named = '', dynamic]) => {
    const written = dynamic ?? named
    const to = written.startsWith('.') ? relative(root, join(root, dirname(file), written)) : written
    return { from: file, to, typeOnly: type !== undefined }
  })
}

const sources = files.filter(
  file => /^(lib|plugins|scripts|test)\/.*\.ts$/.test(file) && !file.endsWith('.d.ts'),
)
const imports = sources.flatMap(importsOf)
const show = ({ from, to }: Import) => `${from} imports ${to}`

/** The rooms (folders) of lib/, lowest first. A room must not import from a higher one, not even types. */
const rooms = [
  'core',
  'parsers',
  'simulation',
  'probe',
  'runtime',
  'balancers',
  'checks',
  'cluster',
  'commands',
]
/** The level of a file. plugins/ is above lib/, and scripts/ and test/ are above plugins/. */
function levelOf(file: string): number {
  const [top, room = ''] = file.split('/')
  return top === 'lib' ? rooms.indexOf(room) : rooms.length + (top === 'plugins' ? 0 : 1)
}
/** The folders of lib/cluster/, lowest first. The files at its top run them in order. */
const steps = ['rules', 'wire', 'site', 'agent', 'look', 'model', 'predict', 'diagnose', 'tell', 'relay']

function stepOf(file: string): number {
  const [, folder] = /^lib\/cluster\/([^/]+)\//.exec(file) ?? []
  return folder === undefined ? steps.length : steps.indexOf(folder)
}

/** The phase of a check that a file belongs to, by its name or its folder. Undefined for files that all phases share. */
const phaseOf = (file: string) => /^lib\/checks\/.*?\b(gather|judge)\b/.exec(file)?.[1]
/** Node.js modules without I/O, and packages that only parse or validate their arguments. */
const pure = [
  'node:util',
  'node:path',
  'node:querystring',
  'node:url',
  'node:zlib',
  'yaml',
  'zod',
  'node-netstat',
  'dns-packet',
]

/** These files may do I/O. probe/host may not: it uses the probes, as the checks do. */
const touchesWorld =
  /^lib\/(?:probe\/(?!host\/)|runtime\/|commands\/(?!objects\/write\/|status\/(?:output|picture)\/))/

describe('dependencies point one way', () => {
  test('finds the imports of this file', () => {
    expect(importsOf('test/layers.test.ts').map(({ to }) => to)).toEqual([
      'node:fs',
      'node:path',
      'node:url',
      'vitest',
    ])
    expect(imports.length).toBeGreaterThan(100)
  })

  test('lib/ contains the nine rooms and nothing else', () => {
    const found = new Set(sources.filter(file => file.startsWith('lib/')).map(file => file.split('/')[1]))
    expect([...found].toSorted()).toEqual(rooms.toSorted())
  })

  test('no room imports from a higher one', () => {
    const upwards = imports.filter(({ from, to }) => isOurs(to) && levelOf(to) > levelOf(from))
    expect(upwards.map(show)).toEqual([])
  })

  test('no folder of lib/cluster imports from a higher one', () => {
    const own = imports.filter(({ from, to }) => [from, to].every(each => each.startsWith('lib/cluster/')))
    expect(own.filter(({ from }) => stepOf(from) < 0).map(show)).toEqual([])
    expect(own.filter(({ from, to }) => stepOf(to) > stepOf(from)).map(show)).toEqual([])
  })

  test('only the model reads a look', () => {
    const readers = sources.filter(file =>
      /^lib\/(?:cluster\/(?:predict|diagnose|tell)|commands\/(?:what-if\/output|status\/(?:page|picture)))\//.test(
        file,
      ),
    )
    expect(readers.length).toBeGreaterThan(50)
    expect(
      readers.filter(file =>
        /\b(?:views|reports)\b[.,?]|\w\.(?:views|reports|look)\b|: (?:readonly )?(?:Snapshot|View|Report)\b/.test(
          code(file),
        ),
      ),
    ).toEqual([])
  })

  test('the stages of the model only use earlier ones, and weighing knows no rule by its id', () => {
    const stages = ['normalize', 'evaluate', 'weigh', 'group']
    const stageOf = (file: string) => stages.findIndex(each => file.startsWith(`lib/cluster/model/${each}/`))
    expect(
      imports.filter(({ from, to }) => stageOf(from) >= 0 && stageOf(to) > stageOf(from)).map(show),
    ).toEqual([])
    const weighing = sources.filter(file => stages[stageOf(file)] === 'weigh')
    expect(weighing.length).toBeGreaterThan(2)
    expect(weighing.filter(file => /\brule [!=]== '|'[a-z]+(?:-[a-z]+)+'/.test(code(file)))).toEqual([])
  })

  test('look/ reports no problem, and nothing above it asks a host', () => {
    const judging = imports.filter(
      ({ from, to }) => /^lib\/cluster\/look\//.test(from) && /rules\/cluster/.test(to),
    )
    const asking = imports.filter(
      ({ from, to }) =>
        /^lib\/cluster\/(?:model|predict|diagnose|tell)\//.test(from) &&
        /^lib\/(?:cluster\/look\/|probe\/(?:probes|deadline))/.test(to),
    )
    expect([...judging, ...asking].map(show)).toEqual([])
  })

  test('there are no circular imports', () => {
    expect(findCircles(imports.filter(({ from }) => /^(?:lib|plugins)\//.test(from)))).toEqual([])
  })

  test('a check gathers without judging and judges without gathering', () => {
    const across = imports.filter(({ from, to }) => {
      // All phases need the options, rules and facts, so these belong to none.
      return phaseOf(to) !== undefined && phaseOf(from) !== phaseOf(to)
    })
    expect(across.filter(({ from }) => from.startsWith('lib/checks/')).map(show)).toEqual([])
  })

  test('only probe, runtime and the commands do I/O', () => {
    const others = imports.filter(({ from }) => /^(lib|plugins)\//.test(from) && !touchesWorld.test(from))
    const doing = others.filter(
      ({ to, typeOnly }) => !typeOnly && !isOurs(to) && !pure.includes(to) && to !== 'minimist',
    )
    expect(doing.map(show)).toEqual([])
  })

  test('only they use the process, its clock and its timers', () => {
    const processAccess =
      /\bprocess\.(?:argv|cwd|env|exit|exitCode|hrtime|kill|nextTick|on|stderr|stdin)\b|\bDate\.now\b|\bnew Date\(\)|\bset(?:Timeout|Interval|Immediate)\(|\bconsole\.|\bfetch\(/
    // plugins/lvs-checks.ts reads the name that it was called by.
    const candidates = sources.filter(
      file => /^(lib|plugins)\//.test(file) && !touchesWorld.test(file) && file !== 'plugins/lvs-checks.ts',
    )
    expect(candidates.filter(file => processAccess.test(code(file)))).toEqual([])
  })

  test('only the command line uses minimist', () => {
    const users = imports.filter(({ to }) => to === 'minimist').map(({ from }) => from)
    expect(users).toEqual(['lib/runtime/cli/parse.ts'])
  })

  test('only the index of plugins, scripts and tests import plugins', () => {
    const users = imports.filter(
      ({ from, to }) => to.startsWith('plugins/') && !/^(plugins|scripts|test)\//.test(from),
    )
    expect(users.map(show)).toEqual([])
    const siblings = imports.filter(
      ({ from, to }) =>
        /^plugins\/check_/.test(to) &&
        from.startsWith('plugins/') &&
        !['plugins/index.ts', 'plugins/parts.ts'].includes(from),
    )
    expect(siblings.map(show)).toEqual([])
  })

  test('no file re-exports another file', () => {
    const barrels = sources.filter(file => /^export\s+(\*|\{[^}]*\}\s*from)/m.test(code(file)))
    expect(barrels).toEqual([])
  })
})

describe('committed files', () => {
  const texts = files.filter(file => !/\.(png|gz)$/.test(file))

  test('do not name a machine: no home or working folder, no registry, no local address', () => {
    const trace =
      /(?<!\/proc\/[^/\s]+)\/(?:home(?!\/lvs-checks\/)|work|root|Users)\/[\w.-]+\/|"resolved": "\w+:|registry\s*=\s*["']?http|localhost:\d{2,5}\/(?:npm|repository)/
    const naming = texts.filter(file => file !== 'test/layers.test.ts')
    const found = naming.flatMap(file => {
      const line = readFileSync(join(root, file), 'utf8')
        .split('\n')
        .find(each => trace.test(each))
      return line === undefined ? [] : [`${file}: ${line.trim().slice(0, 100)}`]
    })
    expect(found).toEqual([])
  })

  test('sources have names in kebab-case, except for check_NAME.ts', () => {
    const odd = sources.filter(
      file =>
        !/^(?:[a-z0-9-]+\/)*(?:check_[a-z_]+|[a-z0-9-]+)(?:(?:\.system|\.lab|\.slow)?\.test)?\.ts$/.test(
          file,
        ),
    )
    expect(odd).toEqual([])
  })

  test('addresses in sources are reserved for examples, or have a special meaning', () => {
    const foreign = sources
      .filter(file => /^(lib|plugins)\//.test(file))
      .flatMap(file =>
        addressesIn(code(file))
          .filter(address => !isExample(address))
          .map(each => `${file}: ${each}`),
      )
    expect(foreign).toEqual([])
  })
})

/** Each circular import once, as a list of its files. */
function findCircles(all: readonly Import[]): string[][] {
  const targets = Map.groupBy(
    all.filter(({ to }) => isOurs(to)),
    ({ from }) => from,
  )
  const done = new Set<string>()
  const circles: string[][] = []
  const visit = (file: string, path: readonly string[]) => {
    const at = path.indexOf(file)
    if (at >= 0) circles.push(path.slice(at))
    if (at >= 0 || done.has(file)) return
    for (const { to } of targets.get(file) ?? []) visit(to, [...path, file])
    done.add(file)
  }
  for (const file of targets.keys()) visit(file, [])
  return circles
}

function isOurs(target: string): boolean {
  return /^(?:lib|plugins|scripts|test)\//.test(target)
}

/** A source without its comments. */
function code(file: string): string {
  return readFileSync(join(root, file), 'utf8').replace(/\/\*[\s\S]*?\*\/|^\s*\/\/.*$/gm, '')
}

function addressesIn(text: string): string[] {
  return text.match(/\b(?:\d{1,3}\.){3}\d{1,3}\b/g) ?? []
}

/** RFC 5737, the loopback, the wildcard and netmasks, and the multicast groups that VRRP and IPVS use. */
function isExample(address: string): boolean {
  return /^(192\.0\.2|198\.51\.100|203\.0\.113|127\.\d+\.\d+|0\.0\.0|224\.0\.0)\.\d+$|^255\.255\./.test(
    address,
  )
}
