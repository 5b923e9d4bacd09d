import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { runInNewContext } from 'node:vm'
import { expect, test } from 'vitest'
import { httpOptions } from '../../lib/checks/vip-service/http/options.ts'
import { tcpOptions } from '../../lib/checks/vip-service/tcp/options.ts'
import { formatCount, formatSize, limits, outputLimits } from '../../lib/core/limits.ts'
import { storedFiles } from '../../lib/probe/files/stored-files.ts'

const read = (path: string) => readFileSync(join(import.meta.dirname, '../..', path), 'utf8')
const rows = read('docs/reference/limits.md').split('\n')

/** The numbers of a constant in lib/, which need not be exported: `probe/host/ipvs tableLimit`. */
function findNumbers(place: string): number[] {
  const [file, name] = place.split(' ')
  const [, code] =
    new RegExp(`const ${name}(?:: number)? = (\\{[^}]*\\}|.*)`).exec(read(`lib/${file}.ts`)) ?? []
  return Object.values<number>(
    runInNewContext(`(value => typeof value === 'number' ? [value] : value)(${code})`, { storedFiles }),
  )
}

const pick = (place: string, ...at: number[]) => findNumbers(place).filter((_, each) => at.includes(each))

test.each<[row: string, ...values: (string | number)[]]>([
  ['keepalived.conf', 'probe/files/config-files fileLimit', 'parsers/keepalived/syntax/budget configLimits'],
  [
    'includes',
    'probe/files/config-files includedFilesLimit',
    'probe/files/config-files namesLimit',
    'parsers/keepalived/syntax/frames depthLimit',
    'core/brace-list alternativeLimit',
  ],
  [
    'services in keepalived.conf',
    'checks/ipvs-drift/compare/expected serviceLimit',
    'checks/ipvs-drift/compare/expected serverLimit',
    'checks/lvs-realserver/expected/targets targetLimit',
    limits.followedServices,
  ],
  ['files of a proxy', limits.proxyConfig, limits.proxyFiles],
  ['back ends', limits.backEnds, limits.askedBackEnds, limits.statistics],
  ['the log of HAProxy', limits.requestLog, limits.proxyLog, 'balancers/haproxy/log bytesOfEntry'],
  ['websites', limits.websites, limits.choices],
  ['trackers', 'checks/keepalived-config/pair/gather/trials mostWork'],
  ['output of nft', outputLimits.nft],
  ['output of iptables-save', outputLimits.iptables],
  ['the way of one packet', limits.metRules],
  ['filters of tc', 'probe/host/traffic-control limit'],
  ['output of `ip -j` and tc', outputLimits.network],
  ['output of other programs', outputLimits.other],
  [
    'settings',
    limits.settings,
    limits.unpackedSettings,
    limits.settingsOfLook,
    limits.linksWithSysctls,
    limits.comparedRoutes,
  ],
  ['changes of settings', limits.changesOfDirector, limits.changesOfServer, limits.journalDays],
  ['routes', limits.routes],
  [
    'other lists of the kernel',
    'probe/host/ipvs tableLimit',
    'probe/host/sockets procLimit',
    'probe/host/devices limit',
    'probe/host/local-addresses limit',
    'probe/host/processes processLimit',
  ],
  [
    'the boot',
    ...pick('probe/host/boot/files most', 0, 1),
    'probe/host/boot/units mostUnits',
    'probe/host/boot/programs mostSteps',
    'probe/host/boot/network mostProfiles',
    'cluster/agent/boot/find/services mostPorts',
  ],
  [
    'results of an agent',
    'cluster/wire/write-answer limit',
    'cluster/agent/boot/answer limit',
    limits.unpackedAnswer,
  ],
  [
    'descriptions of directors',
    'cluster/wire/description/pack limits',
    'parsers/keepalived/configuration most',
  ],
  [
    'saved looks',
    'cluster/wire/saved-look savedLookLimit',
    'cluster/wire/saved-look most',
    'cluster/wire/saved-look mostPairs',
  ],
  ['the history', 'cluster/wire/history historyLimits', 'commands/status/history/find mostHistories'],
  ['the site file', 'cluster/site/file/read-cluster siteLimit', 'cluster/site/file/read-site limits'],
  [
    'the file of `--extra-opts`',
    'runtime/extra-opts/section sizeLimit',
    'runtime/extra-opts/expand mostSections',
    'runtime/extra-opts/expand mostEntries',
  ],
  [
    'other files',
    'checks/keepalived-config/backup/gather backupLimit',
    'checks/keepalived-config/host/gather/accounts fileLimit',
    'checks/vip-service/tls/gather pemLimit',
    'checks/vip-service/http/gather/secrets secretLimit',
  ],
  [
    'headers of web pages',
    'probe/http/answer usualLimits',
    'probe/http/http2 maxHttp2Headers',
    'checks/vip-service/http/gather/gather maxUrl',
  ],
  ['web pages', httpOptions['max-body'].fallback],
  ['answers with `--tcp`', tcpOptions.maxbytes.fallback],
  ['pages of health checks', 'probe/host/health/http maxAnswer'],
  ['first exchanges', 'probe/net/exchange/line mostBytes', 'probe/net/exchange/line mostConditionBytes'],
  ['the journal', limits.journalLines, limits.journalLines * limits.journalCalls],
  ['log files', limits.logFiles],
  [
    'access logs of nginx',
    limits.proxyLog,
    limits.requestLog,
    'balancers/nginx/logs/ends mostLogs',
    'balancers/nginx/logs/ends fewestBytes',
  ],
  ['DNS answers', 'parsers/dns/message mostRecords', 'parsers/dns/message mostBytes'],
  ['UDP datagrams', 'probe/net/udp-exchange mostIgnored'],
  ['connections of IPVS', 'probe/host/ipvs sampleSize'],
  ['lists in a description', ...pick('cluster/wire/description/most-listed mostListed', 0, 1, 2)],
  ['the line for the next node', limits.handover],
  ['peers in keepalived.conf', 'cluster/look/survey mostDirectors'],
])('docs/reference/limits.md states the limits of %s', (title, ...values) => {
  const row = rows.findLast(each => each.startsWith(`| ${title} |`))
  for (const value of values.flatMap(each => (typeof each === 'string' ? findNumbers(each) : each)))
    expect(row).toMatch(new RegExp(` (?:${formatSize(value)}|${formatCount(value)})(?!,?\\d)`))
})
