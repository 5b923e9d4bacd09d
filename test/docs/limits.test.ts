import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { runInNewContext } from 'node:vm'
import { expect, test } from 'vitest'
import { limits, outputLimits } from '../../lib/checks/core/limits.ts'
import { httpOptions } from '../../lib/checks/vip-service/http/options.ts'
import { tcpOptions } from '../../lib/checks/vip-service/tcp/options.ts'
import { clusterLimits } from '../../lib/cluster/core/limits.ts'
import { clusterFiles } from '../../lib/cluster/probe/stored-files.ts'
import { formatCount, formatSize } from '../../lib/plugin/text/numbers.ts'

const read = (path: string) => readFileSync(join(import.meta.dirname, '../..', path), 'utf8')
const rows = read('docs/reference/limits.md').split('\n')

/** The numbers of a constant in lib/, which need not be exported: `checks/probe/host/ipvs tableLimit`. */
function findNumbers(place: string): number[] {
  const [file, name] = place.split(' ')
  const [, code] =
    new RegExp(`const ${name}(?:: number)? = (\\{[^}]*\\}|.*)`).exec(read(`lib/${file}.ts`)) ?? []
  return Object.values<number>(
    runInNewContext(`(value => typeof value === 'number' ? [value] : value)(${code})`, { clusterFiles }),
  )
}

const pick = (place: string, ...at: number[]) => findNumbers(place).filter((_, each) => at.includes(each))

test.each<[row: string, ...values: (string | number)[]]>([
  [
    'keepalived.conf',
    'checks/probe/files/config-files fileLimit',
    'checks/parsers/keepalived/syntax/budget configLimits',
  ],
  [
    'includes',
    'checks/probe/files/config-files includedFilesLimit',
    'checks/probe/files/config-files namesLimit',
    'checks/parsers/keepalived/syntax/frames depthLimit',
    'checks/core/brace-list alternativeLimit',
  ],
  [
    'services in keepalived.conf',
    'checks/ipvs-drift/compare/expected serviceLimit',
    'checks/ipvs-drift/compare/expected serverLimit',
    'checks/lvs-realserver/expected/targets targetLimit',
    limits.followedServices,
  ],
  ['files of a proxy', limits.proxyConfig, limits.proxyFiles],
  ['backends', limits.backEnds, limits.askedBackEnds, limits.statistics],
  ['the log of HAProxy', limits.requestLog, limits.proxyLog, 'checks/balancers/haproxy/log bytesOfEntry'],
  ['websites', limits.websites, limits.choices],
  ['trackers', 'checks/keepalived-config/pair/gather/simulate-failures maxWork'],
  ['output of nft', outputLimits.nft],
  ['output of iptables-save', outputLimits.iptables],
  ['the path of one packet', limits.metRules],
  ['filters of tc', 'checks/probe/host/traffic-control maxFilteredInterfaces'],
  ['output of `ip -j` and tc', outputLimits.network],
  ['output of other programs', outputLimits.other],
  [
    'settings',
    clusterLimits.settings,
    clusterLimits.unpackedSettings,
    clusterLimits.settingsOfSnapshot,
    clusterLimits.linksWithSysctls,
    clusterLimits.comparedRoutes,
  ],
  [
    'changes of settings',
    clusterLimits.changesOfDirector,
    clusterLimits.changesOfServer,
    clusterLimits.journalDays,
  ],
  ['routes', limits.routes],
  [
    'other lists of the kernel',
    'checks/probe/host/ipvs tableLimit',
    'checks/probe/host/sockets procLimit',
    'checks/probe/host/devices limit',
    'checks/probe/host/local-addresses limit',
    'checks/probe/host/processes processLimit',
  ],
  [
    'the boot',
    ...pick('cluster/probe/boot/files max', 0, 1),
    'cluster/probe/boot/units maxUnits',
    'cluster/probe/boot/programs maxSteps',
    'cluster/probe/boot/network maxProfiles',
    'cluster/agent/boot/find/services maxPorts',
  ],
  [
    'results of an agent',
    'cluster/wire/write-answer limit',
    'cluster/agent/boot/answer limit',
    clusterLimits.unpackedAnswer,
  ],
  [
    'descriptions of directors',
    'cluster/wire/description/pack limits',
    'checks/parsers/keepalived/configuration max',
  ],
  [
    'saved snapshots',
    'cluster/wire/saved-snapshot savedSnapshotLimit',
    'cluster/wire/saved-snapshot max',
    'cluster/wire/saved-snapshot maxPairs',
  ],
  ['the history', 'cluster/wire/history historyLimits', 'cluster/commands/status/history/find maxHistories'],
  ['the site file', 'cluster/site/file/read-cluster siteLimit', 'objects/site/parse-site limits'],
  [
    'the file of `--extra-opts`',
    'plugin/options/extra-opts/section sizeLimit',
    'plugin/options/extra-opts/expand maxSections',
    'plugin/options/extra-opts/expand maxEntries',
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
    'checks/probe/http/answer usualLimits',
    'checks/probe/http/http2 maxHttp2Headers',
    'checks/vip-service/http/gather/gather maxUrl',
  ],
  ['web pages', httpOptions['max-body'].fallback],
  ['answers with `--tcp`', tcpOptions.maxbytes.fallback],
  ['pages of health checks', 'checks/probe/host/health/http maxResponseBytes'],
  [
    'protocol handshakes',
    'checks/probe/net/handshake/handshake-connection maxBytes',
    'checks/probe/net/handshake/handshake-connection maxConditionBytes',
  ],
  ['the journal', limits.journalLines, limits.journalLines * limits.journalCalls],
  ['log files', limits.logFiles],
  [
    'access logs of nginx',
    limits.proxyLog,
    limits.requestLog,
    'checks/balancers/nginx/logs/ends maxLogs',
    'checks/balancers/nginx/logs/ends minBytes',
  ],
  ['DNS answers', 'checks/parsers/dns/message maxRecords', 'checks/parsers/dns/message maxBytes'],
  ['UDP datagrams', 'checks/probe/net/udp-exchange maxIgnored'],
  ['connections of IPVS', 'checks/probe/host/ipvs sampleSize'],
  ['lists in a description', ...pick('cluster/wire/description/list-limits maxListed', 0, 1, 2)],
  ['alarm state for another satellite', clusterLimits.handover],
  ['peers in keepalived.conf', 'cluster/collect/survey maxDirectors'],
])('docs/reference/limits.md states the limits of %s', (title, ...values) => {
  const row = rows.findLast(each => each.startsWith(`| ${title} |`))
  for (const value of values.flatMap(each => (typeof each === 'string' ? findNumbers(each) : each)))
    expect(row).toMatch(new RegExp(` (?:${formatSize(value)}|${formatCount(value)})(?!,?\\d)`))
})
