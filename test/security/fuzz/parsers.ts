import { globSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { isDeepStrictEqual } from 'node:util'
import { deflateSync } from 'node:zlib'
import { parseHaproxyConfig } from '../../../lib/balancers/haproxy/config.ts'
import { readMessages } from '../../../lib/balancers/haproxy/log.ts'
import { compileFormats, parseRequestLine } from '../../../lib/balancers/haproxy/log-format.ts'
import { listNameFiles } from '../../../lib/balancers/haproxy/websites.ts'
import { parseNginxFile, readNginxConfig } from '../../../lib/balancers/nginx/config.ts'
import { findSecret } from '../../../lib/checks/shared/requests/http/gather/secret-line.ts'
import { compareDirectors } from '../../../lib/cluster/collect/compare-directors.ts'
import { findRights } from '../../../lib/cluster/commands/door/fixed-commands.ts'
import { parseRequest } from '../../../lib/cluster/commands/door/worker.ts'
import { readSite } from '../../../lib/cluster/load/file/read-site.ts'
import { clusterOptions } from '../../../lib/cluster/load/options/options.ts'
import { makeClusterPlan } from '../../../lib/cluster/load/plan/make-cluster-plan.ts'
import { migrateAnswer } from '../../../lib/cluster/migrate/answer.ts'
import { memoryLabel } from '../../../lib/cluster/wire/alarm-state.ts'
import { readDescription } from '../../../lib/cluster/wire/description/read.ts'
import { parseTable } from '../../../lib/host/ipvs/parse/parse-table.ts'
import { removePasted } from '../../../lib/host/ipvs/parse/pasted.ts'
import { isRulesFile, isScript, parseRulesFile } from '../../../lib/host/ipvs/parse/rules-file.ts'
import { findDroppingSetting, kernelCommandLine } from '../../../lib/host/log/parse/journald-config.ts'
import { parseServices } from '../../../lib/host/network/parse/services.ts'
import { findMismatch, formats } from '../../../lib/host/probes/formats.ts'
import { nameError } from '../../../lib/host/secrets/errors.ts'
import { redactKeepalivedMessage } from '../../../lib/host/secrets/keepalived.ts'
import {
  redactCommandLine,
  redactForeignUrl,
  redactHttpStatus,
  redactToolMessage,
} from '../../../lib/host/secrets/redact.ts'
import { emptySite } from '../../../lib/objects/site/site.ts'
import { UserError } from '../../../lib/objects/site/user-error.ts'
import { listPastedLines } from '../../../lib/plugin/text/lookalike.ts'
import { decodeSavedText } from '../../../lib/plugin/text/saved-text.ts'
import { describeConfig, repack, unpack } from '../../cluster/description/support.ts'
import { directorConfig } from '../../lab/topologies/lvs/config.ts'
import { makeFiles } from '../../oracle/rules-files/generate.ts'
import { errors, keepalivedLines } from '../secrets/plant.ts'
import { accessLog } from './access-log.ts'
import { dnsAnswer } from './dns.ts'
import { exchange } from './exchange.ts'
import { extraOpts } from './extra-opts.ts'
import { greeting } from './greeting.ts'
import { historyTargets } from './history.ts'
import { httpAnswer } from './http.ts'
import { logFormat } from './log-format.ts'
import { pools } from './pools.ts'
import { predictionTargets } from './predictions.ts'
import { resources } from './resources.ts'
import { savedSnapshotTarget } from './saved-snapshots.ts'
import { settings } from './settings.ts'
import { host, readFixtures, root, type Target } from './target.ts'
import { typedHost } from './typed-host.ts'

const clock = { now: Date.UTC(2026, 11, 1), offsets: [0] }

/** The arguments after the text. */
const moreArguments: Readonly<Record<string, readonly unknown[]>> = {
  parseDecimal: [65_535],
  parseDmesg: [clock],
  parseHex: [4],
  parseIptablesSave: [4],
  parsePingOutput: [3],
  parseProcSockets: ['TCP'],
  parseRouteSettings: [['192.0.2.0/24']],
  parseRulesFile: [{ findHost: () => '192.0.2.1', findPort: () => 80 }],
  parseRuleSettings: ['routing rule'],
  parseSysctlFile: ['/etc/sysctl.conf'],
  parseTcFilters: ['eth0', 'ingress'],
  parseText: [clock],
  parseTrackedScript: [{ name: 'check_nginx.sh', commandLine: '/etc/check_nginx.sh', isInline: false }],
}

const parserFiles = [
  'lib/{host,balancers}/!(exports)/**/*.ts',
  'lib/cluster/agent/{nrpe-config,resources/parse,settings/parse/*}.ts',
  'lib/cluster/commands/serve/{plain-call,icinga/request,nagios/{job,load-control}}.ts',
  'lib/objects/site/typed-host.ts',
  'lib/plugin/{result,text}/*.ts',
  'lib/plugin/options/extra-opts/section.ts',
]

/** Their functions need probes, and hand the text to a parser. */
const readers = ['lib/host/**/probe/**', 'lib/host/files/**']

/** Each function parseXxx() of these files. Its seeds are the fixtures in which it finds something. */
export async function listParsers(): Promise<Target[]> {
  const samples: string[] = JSON.parse(readFixtures('fuzz/samples.json').join(''))
  const corpus = [
    ...samples,
    ...Object.values(host),
    ...extraOpts.seeds,
    ...readFixtures('{arp,connections,iproute,ipvs,ping,log,proxy}/**/*.{txt,json,log}'),
  ]
  const targets: Target[] = []
  for (const path of globSync(parserFiles, { cwd: root, exclude: readers }).sort()) {
    for (const [name, parse] of Object.entries<(...words: unknown[]) => unknown>(
      await import(join(root, path)),
    )) {
      if (!/^parse[A-Z]/.test(name)) continue
      const run = (input: string) => parse(input, ...(moreArguments[name] ?? []))
      const nothing = run('')
      const seeds = corpus.filter(seed => {
        const result: unknown = run(seed)
        return !isDeepStrictEqual(result, nothing) && Object(result).ok !== false
      })
      targets.push({
        name: `${path} ${name}`,
        group: /^lib\/(?:host|balancers)\/((?:requests\/)?[^/.]+)/.exec(path)?.[1] ?? 'other',
        seeds,
        run,
      })
    }
  }
  return [
    ...targets,
    site,
    savedFile,
    rulesFile,
    kernelTexts,
    foreignText,
    websites,
    accessLog,
    logFormat,
    resources,
    ...settings,
    haproxyLog,
    journaldConfig,
    doorTexts,
    httpAnswer,
    dnsAnswer,
    greeting,
    typedHost,
    pools,
    exchange,
    extraOpts,
    ...descriptions,
    ...macros,
    ...predictionTargets,
    savedSnapshotTarget,
    ...historyTargets,
  ]
}

const site: Target = {
  name: 'site file',
  group: 'site file',
  seeds: readFileSync(join(root, 'docs/site-file.md'), 'latin1').match(/(?<=```yaml\n)[^`]+/g) ?? [],
  expands: true,
  run(input) {
    try {
      readSite(input, 'site.yaml')
    } catch (error) {
      if (!(error instanceof UserError) || /call stack/.test(error.message)) throw error
    }
  },
}

const kernelTexts: Target = {
  name: 'formats of the kernel and of programs',
  group: 'host',
  seeds: Object.values(host),
  run: input => Object.values(formats).map(format => findMismatch(input, format)),
}

const websites: Target = {
  name: 'the websites of a proxy',
  group: 'proxy',
  seeds: readFixtures('proxy/{nginx,websites}.txt'),
  run: text => [
    readNginxConfig(parseNginxFile(text) ?? []),
    parseHaproxyConfig(text, new Map(listNameFiles(text).map(path => [path, text]))),
  ],
}

/** The first line is also the format of the others. */
const haproxyLog: Target = {
  name: 'the requests in the log of HAProxy',
  group: 'proxy',
  seeds: readFixtures('proxy/2.6/requests.txt')
    .map(text => `%ci:%cp [%tr] %ft %b/%s %TR/%Tw/%Tc/%Tr/%Ta %ST %r\n${text}`)
    .concat(
      '%{+json}o %(l)hrl %(b)b %(c)ST %(u)HU\nJan  2 00:00:00 lb1 haproxy[1]: {"l": ["a"], "b": "web", "c": 500, "u": "/a"}',
    ),
  run(text) {
    const [format = '', ...lines] = text.split('\n')
    const patterns = compileFormats([format])
    return readMessages(lines, undefined, clock.now).map(each => [
      parseRequestLine(each.text),
      parseRequestLine(each.text, patterns),
    ])
  },
}

const foreignText: Target = {
  name: 'text of other programs',
  group: 'proxy',
  seeds: [...errors, ...keepalivedLines, ...readFixtures('proxy/*/{test,log}.txt')],
  run: text => [
    [
      nameError,
      redactToolMessage,
      redactCommandLine,
      redactForeignUrl,
      redactHttpStatus,
      redactKeepalivedMessage,
    ].map(door => door(text)),
    migrateAnswer({ problem: { text, hint: text }, reports: [] }),
  ],
}

const doorTexts: Target = {
  name: 'requests and orders of the door',
  group: 'host',
  seeds: ['{"words":["check_lvs_director","-t","5"],"colour":false}', 'ping -n -c 1 -I eth0 -- 192.0.2.1'],
  run(text) {
    try {
      return [findRights(text), parseRequest(text)]
    } catch (error) {
      if (!(error instanceof RangeError)) throw error
      return []
    }
  },
}

const journaldConfig: Target = {
  name: 'settings of journald',
  group: 'host',
  seeds: ['[Journal]\nStorage=none\nMaxLevelStore=notice\n', 'ro systemd.journald.max_level_store=4\n'],
  run: text =>
    ['journald.conf', kernelCommandLine].map(path => findDroppingSetting('MaxLevelStore', [{ path, text }])),
}

const savedFile: Target = {
  name: 'saved table or secret',
  group: 'ipvs',
  seeds: readFixtures('ipvs/running/{list,proc,save}.txt').map(
    table => `a@b:~# ipvsadm -Ln\n${table}a@b:~# `,
  ),
  run(input) {
    const bytes = Buffer.from(input, 'latin1')
    findSecret(bytes, 'secret')
    listPastedLines(bytes.toString())
    parseTable(removePasted(decodeSavedText(bytes)))
  },
}

const rulesFile: Target = {
  name: 'rules file',
  group: 'ipvs',
  seeds: makeFiles(1, 30),
  run(input) {
    isRulesFile(input)
    const ports = parseServices(input)
    parseRulesFile(
      input,
      { findHost: () => '192.0.2.1', findPort: name => ports.get(name) },
      isScript('rules', input),
    )
  },
}

const described = [directorConfig('d1'), ...readFixtures('keepalived/valid/*.conf')].map(each =>
  describeConfig(each),
)

/** Whatever a description contains, the plan and the comparison must cope with it. */
function useDescription(answer: string): void {
  const [read, other] = [answer, described[0] ?? ''].map(each => readDescription(each))
  if (!read?.ok || !other?.ok) return
  const directors = [read, other].map(({ value }, at) => ({
    name: `d${at}`,
    model: value.model,
    description: value,
  }))
  compareDirectors(directors, [])
  try {
    makeClusterPlan(
      directors.map(({ name, ...source }) => ({ ...source, given: { name } })),
      emptySite,
    )
  } catch (error) {
    if (!(error instanceof UserError)) throw error
  }
}

const descriptions: readonly Target[] = [
  { name: 'description', group: 'description', seeds: described, run: useDescription },
  {
    name: 'model of a description',
    group: 'description',
    seeds: described.map(unpack),
    expands: true,
    run: input => useDescription(repack(described[0] ?? '', input)),
  },
]

const { previous, downtimes } = clusterOptions

/** What the monitoring system passes to check_lvs_cluster. The memory is changed before it is packed. */
const macros: readonly Target[] = [
  { name: '--downtimes', group: 'macros', seeds: [downtimes.kind.example], run: downtimes.kind.parse },
  { name: '--previous', group: 'macros', seeds: [previous.kind.example], run: previous.kind.parse },
  {
    name: 'memory of --previous',
    group: 'macros',
    seeds: [
      '["1",[["FWM 1","CRITICAL"]],"CRITICAL","CRITICAL",[[["FWM 1","WARNING"]],[],[]],["a"],[["OK","b"],null]]',
    ],
    run: input =>
      previous.kind.parse(`HARD,1,CRITICAL,OK,OK,${memoryLabel}${deflateSync(input).toString('base64url')}`),
  },
]
