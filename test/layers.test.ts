import { readdirSync, readFileSync } from 'node:fs'
import { createRequire } from 'node:module'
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
  /** The specifier as it is written. */
  readonly written: string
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
    return { from: file, written, to: resolve(file, written), typeOnly: type !== undefined }
  })
}

function resolve(file: string, written: string): string {
  if (written.startsWith('.')) return join(dirname(file), written)
  if (written.startsWith('#')) return `lib/${packageOf(file)}/${written.slice(1)}`
  return written.startsWith('@lvs/') ? relative(root, resolvePackage(written)) : written
}

const resolvePackage = createRequire(import.meta.url).resolve
const packages = ['plugin', 'host', 'balancers', 'checks', 'objects', 'cluster']
const packageOf = (file: string) => /^lib\/([^/]+)\//.exec(file)?.[1]
const readJson = (path: string) => JSON.parse(readFileSync(join(root, path), 'utf8'))

const sources = files.filter(
  file => /^(lib|plugins|scripts|test)\/.*\.ts$/.test(file) && !file.endsWith('.d.ts'),
)
const imports = sources.flatMap(importsOf)
const show = ({ from, to }: Import) => `${from} imports ${to}`

const checks = 'ipvs-drift keepalived-config lvs-director lvs-realserver vip-conflict vip-ping vip-service'

/** The layers of each package, lowest first. A layer must not import from a higher one, not even types. */
const layers: Readonly<Record<string, readonly string[]>> = {
  plugin: ['text', 'result', 'options output run check.ts', 'exports'],
  // The subjects of a host need each other. A test below keeps their parsers apart from their probes.
  host: [
    'data addresses findings secrets probes files state requests system network firewall ipvs keepalived-conf keepalived log',
    'simulation boot',
    'exports',
  ],
  balancers: ['pools traffic proxy haproxy nginx ipvs registry.ts', 'exports'],
  checks: [
    'version.ts core',
    'runtime',
    'advice',
    `shared ${checks} rules.ts findings.ts`,
    'registry.ts',
    'exports',
  ],
  objects: ['site config', 'plan', 'write', 'exports'],
  cluster: [
    ...['migrate', 'rules', 'wire', 'load', 'agent', 'collect', 'model', 'predict', 'diagnose', 'report'],
    ...['save', 'relay', 'run'],
    'checks commands',
    'registry.ts program.ts',
  ],
}

function layerOf(file: string): number {
  const [, name = '', top = ''] = file.split('/')
  return (layers[name] ?? []).findIndex(each => each.split(' ').includes(top))
}

const inLib = imports.filter(({ from }) => from.startsWith('lib/'))
const inOnePackage = inLib.filter(({ from, to }) => packageOf(from) === packageOf(to))

/** The phase of a check that a file belongs to, by its name or its folder. Undefined for files that all phases share. */
const phaseOf = (file: string) => (isOfCheck(file) ? /\b(gather|judge)\b/.exec(file)?.[1] : undefined)
const isOfCheck = (file: string) =>
  packageOf(file) === 'checks' && layerOf(file) === layerOf('lib/checks/shared')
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
  'get-east-asian-width',
  'es-toolkit/array',
  'es-toolkit/math',
  'package.json',
]

/** These files may do I/O. All others get the probes as an argument. */
const touchesWorld = new RegExp(
  `^lib/(?:${[
    'plugin/(?:run/|output/print|options/extra-opts/files)',
    'host/(?:probes|files|state|requests)/(?!.*parse/)',
    'host/[\\w-]+/probe/(?:syslog-socket|attached-networks|network-sysctls|version|config-files)',
    'checks/runtime/',
    'cluster/(?:agent/starter|collect/share-routes|commands/(?!objects/write/|status/(?:output|picture)/))',
  ].join('|')})`,
)

/** The files that a check loads, at its start or on demand. `isSkipped` is true for those that this call does not need. */
function listLoaded(name: string, isSkipped: (file: string) => boolean): string[] {
  const loaded = new Set([`lib/checks/${name}/check.ts`])
  const byFile = Map.groupBy(imports, ({ from }) => from)
  for (const file of loaded)
    for (const { to, typeOnly } of byFile.get(file) ?? []) if (!typeOnly && !isSkipped(to)) loaded.add(to)
  return [...loaded]
}

describe('the packages', () => {
  test('lib/ contains the six packages, and each of their files is in a layer', () => {
    const own = sources.filter(file => file.startsWith('lib/'))
    expect(new Set(own.map(packageOf))).toEqual(new Set(packages))
    expect(own.filter(file => layerOf(file) < 0)).toEqual([])
  })

  test('a package or an entry point imports another package only by its name', () => {
    const users = imports.filter(({ from, to }) => /^(?:lib|plugins)\//.test(from) && isOurs(to))
    const across = users.filter(({ from, to }) => packageOf(from) !== packageOf(to))
    expect(across.length).toBeGreaterThan(1000)
    expect(across.filter(({ written }) => !written.startsWith('@lvs/')).map(show)).toEqual([])
  })

  test.each(packages)(
    '%s declares exactly the packages that it imports, in the versions of the project',
    name => {
      const { dependencies = {} } = readJson(`lib/${name}/package.json`)
      const used = inLib.flatMap(({ from, written }) =>
        packageOf(from) === name ? (/^(?!node:)(?:@[\w-]+\/)?\w[\w-]*/.exec(written) ?? []) : [],
      )
      expect(new Set(Object.keys(dependencies))).toEqual(new Set(used))
      const lower = packages.slice(0, packages.indexOf(name)).map(each => [`@lvs/${each}`, '*'])
      expect({ ...readJson('package.json').devDependencies, ...Object.fromEntries(lower) }).toMatchObject(
        dependencies,
      )
    },
  )

  test('no check imports another one, and what they share imports none', () => {
    const checkOf = (file: string) => checks.split(' ').find(name => file.startsWith(`lib/checks/${name}/`))
    const inside = inOnePackage.filter(({ from }) => /^lib\/checks\/(?!exports)[\w-]+\//.test(from))
    expect(inside.filter(({ to }) => checkOf(to)).length).toBeGreaterThan(500)
    expect(inside.filter(({ from, to }) => checkOf(to) && checkOf(to) !== checkOf(from)).map(show)).toEqual(
      [],
    )
  })

  test('only check_lvs_realserver --local-service loads the balancers', () => {
    const isOfLocalService = (file: string) => /on-director\/(?:gather|judge)\.ts$/.test(file)
    const loadsBalancers = (name: string, isSkipped: typeof isOfLocalService) =>
      listLoaded(name, isSkipped).some(file => packageOf(file) === 'balancers')
    expect(checks.split(' ').filter(name => loadsBalancers(name, () => false))).toEqual(['lvs-realserver'])
    expect(loadsBalancers('lvs-realserver', isOfLocalService)).toBe(false)
    const importers = inLib.filter(({ to }) => isOfLocalService(to))
    expect(importers.filter(({ from, written }) => !code(from).includes(`('${written}')`))).toEqual([])
  })

  test('only facts, rules and options lead into a check', () => {
    const leading = imports.filter(({ from, to }) => from.startsWith('lib/checks/exports/') && isOfCheck(to))
    const entries = [...new Set(leading.map(({ from }) => from))].sort()
    expect(entries).toEqual(['facts', 'options', 'rules'].map(name => `lib/checks/exports/${name}.ts`))
  })

  test('no source of the product has more than 400 lines', () => {
    const own = sources.filter(file => file.startsWith('lib/'))
    expect(own.filter(file => readFileSync(join(root, file), 'utf8').split('\n').length > 401)).toEqual([])
  })

  test('no package extends the types of another one', () => {
    const extending = sources.filter(
      file => file.startsWith('lib/') && /\bdeclare (?:global|module '[.#@])/.test(code(file)),
    )
    expect(extending).toEqual([])
  })

  test('no import in a package climbs three directories', () => {
    expect(inLib.filter(({ written }) => written.startsWith('../../../')).map(show)).toEqual([])
  })

  test('the plugin library knows nothing of LVS', () => {
    const own = files.filter(file => file.startsWith('lib/plugin/') && file.endsWith('.ts'))
    const known = /(?<!@)lvs|ipvs|keepalived|\bvip|\bdirectors?\b|real.?server|\bdoor\b/i
    expect(own.filter(file => known.test(readFileSync(join(root, file), 'utf8')))).toEqual([])
  })

  test('the tests of the plugin library need no other package', () => {
    const reached = new Set(sources.filter(file => file.startsWith('test/plugin/')))
    const byFile = Map.groupBy(imports, ({ from }) => from)
    for (const file of reached) for (const { to } of byFile.get(file) ?? []) reached.add(to)
    expect([...reached].filter(file => /^lib\/(?!plugin\/)/.test(file))).toEqual([])
  })
})

describe('dependencies point one way', () => {
  test('finds the imports of this file', () => {
    expect(importsOf('test/layers.test.ts').map(({ to }) => to)).toEqual([
      'node:fs',
      'node:module',
      'node:path',
      'node:url',
      'vitest',
    ])
    expect(imports.length).toBeGreaterThan(100)
  })

  test('no layer imports from a higher one', () => {
    expect(inOnePackage.filter(({ from, to }) => layerOf(to) > layerOf(from)).map(show)).toEqual([])
  })

  test('a parser or a simulation calls no probe', () => {
    const isProbe = (file: string) => /^lib\/host\/(?:.*\/probe|probes|files|state)\//.test(file)
    const isPure = (file: string) =>
      /^lib\/host\/(?:.*\/parse|data|addresses|findings|secrets|simulation|firewall|keepalived-conf)\//.test(
        file,
      )
    const ofParsers = inLib.filter(({ from }) => isPure(from) && !isProbe(from))
    expect(ofParsers.length).toBeGreaterThan(500)
    expect(ofParsers.filter(({ to }) => isProbe(to)).map(show)).toEqual([])
  })

  test('the model and the stages after it import no agent', () => {
    const judging = inLib.filter(({ from }) =>
      /^lib\/cluster\/(?:model|predict|diagnose|report)\//.test(from),
    )
    expect(judging.filter(({ to }) => to.startsWith('lib/cluster/agent/')).map(show)).toEqual([])
  })

  test('only the model reads a snapshot', () => {
    const readers = sources.filter(file =>
      /^lib\/cluster\/(?:predict|diagnose|report|commands\/(?:what-if\/output|status\/(?:page|picture)))\//.test(
        file,
      ),
    )
    expect(readers.length).toBeGreaterThan(50)
    expect(
      readers.filter(file =>
        /\b(?:views|reports)\b[.,?]|\w\.(?:views|reports|look)\b|: (?:readonly )?(?:Snapshot|HostView|Report)\b/.test(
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

  test('collect/ reports no problem, and nothing above it asks a host', () => {
    const judging = imports.filter(
      ({ from, to }) => /^lib\/cluster\/collect\//.test(from) && /rules\/cluster/.test(to),
    )
    const above = sources.filter(file => /^lib\/cluster\/(?:model|predict|diagnose|report)\//.test(file))
    const asking = imports.filter(
      ({ from, to }) => above.includes(from) && to.startsWith('lib/cluster/collect/'),
    )
    expect([...judging, ...asking].map(show)).toEqual([])
    expect(above.filter(file => /\b(?:Probes|Deadline)\b/.test(code(file)))).toEqual([])
  })

  test('there are no circular imports', () => {
    expect(findCircles(imports.filter(({ from }) => /^(?:lib|plugins)\//.test(from)))).toEqual([])
  })

  test('a check gathers without judging and judges without gathering', () => {
    const across = imports.filter(({ from, to }) => {
      // All phases need the options, rules and facts, so these belong to none.
      return phaseOf(to) !== undefined && phaseOf(from) !== phaseOf(to)
    })
    // check.ts joins the phases.
    expect(across.filter(({ from }) => isOfCheck(from) && !from.endsWith('/check.ts')).map(show)).toEqual([])
  })

  test('only the probes, the runtime and the commands do I/O', () => {
    const others = imports.filter(({ from }) => /^(lib|plugins)\//.test(from) && !touchesWorld.test(from))
    const doing = others.filter(({ to, typeOnly }) => !typeOnly && !isOurs(to) && !pure.includes(to))
    expect(doing.map(show)).toEqual([])
  })

  test('only they use the process, its clock and its timers', () => {
    const processAccess =
      /\bprocess\.(?:argv|cwd|env|exit|exitCode|hrtime|kill|nextTick|on|stderr|stdin)\b|\bDate\.now\b|\bnew Date\(\)|\bset(?:Timeout|Interval|Immediate)\(|\bconsole\.|\bfetch\(/
    // lib/cluster/program.ts reads the name that it was called by.
    const candidates = sources.filter(
      file => /^(lib|plugins)\//.test(file) && !touchesWorld.test(file) && file !== 'lib/cluster/program.ts',
    )
    expect(candidates.filter(file => processAccess.test(code(file)))).toEqual([])
  })

  test('nothing imports an entry point in plugins/, because that would start it', () => {
    expect(imports.filter(({ to }) => to.startsWith('plugins/')).map(show)).toEqual([])
  })

  test('only the files in exports/ re-export, and they name each export', () => {
    const barrels = sources.filter(file => /^export\s+(\*|(?:type )?\{[^}]*\}\s*from)/m.test(code(file)))
    expect(
      barrels.filter(file => !/^lib\/\w+\/exports\//.test(file) || code(file).includes('export *')),
    ).toEqual([])
  })
})

describe('committed files', () => {
  const texts = files.filter(file => !/\.(png|gz)$/.test(file))

  test('do not name a machine: no home or working directory, no registry, no local address', () => {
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
