import { runCommand } from '../../../lib/host/findings/action.ts'
import { failure } from '../../../lib/host/probes/outcome.ts'
import { sourceFile, sourcesOf } from '../../support/config-sources.ts'
import { makeHost } from '../../support/drift.ts'
import type { Scenarios } from '../../support/scenario.ts'
import {
  kernel,
  onDirector,
  onHost,
  real,
  refused,
  vip,
  virtual,
  vrrp,
  web,
  webUp,
  withTable,
} from './situations.ts'

const saved = { '/table': webUp }
export const ofSources = (sources: ReturnType<typeof sourcesOf>) =>
  onHost({ sources, files: saved }, '--table', '/table')
const denied = failure('denied', 'cannot read keepalived.conf: permission denied', [
  runCommand('setfacl -m u:nagios:r'),
])

export const unclear: Scenarios = {
  'no virtual server is configured': {
    ...onDirector(vrrp, ''),
    state: 'UNKNOWN',
    rules: ['nothing-configured'],
    names: ['/etc/keepalived/keepalived.conf'],
  },
  'the virtual servers are those of another id': {
    ...onDirector(`${vrrp}@director2 ${web.replaceAll('\n', '\n@director2 ')}\n`, ''),
    state: 'UNKNOWN',
    rules: ['nothing-configured'],
    hints: ['director1', '--config-id'],
  },
  'no virtual server is selected': {
    ...onDirector(web, webUp, '--virtual-server', '203.0.113.1'),
    state: 'UNKNOWN',
    rules: ['nothing-configured'],
    names: ['/etc/keepalived/keepalived.conf'],
  },
  'keepalived refuses one virtual server': {
    ...onDirector(web + refused, webUp),
    state: 'UNKNOWN',
    rules: ['config-error'],
    names: ['192.0.2.300'],
  },
  'keepalived refuses one virtual server, another has no real server': {
    ...onDirector(web + refused, kernel(`-t ${vip} -s rr`)),
    state: 'CRITICAL',
    rules: ['no-real-server', 'config-error'],
  },
  'keepalived refuses five virtual servers': {
    ...onDirector(web + refused.repeat(5), webUp),
    state: 'UNKNOWN',
    rules: Array.from({ length: 4 }, () => 'config-error'),
  },
  'an unknown block in a virtual server': {
    ...onDirector(
      virtual('192.0.2.10 80', real('192.0.2.11 80'), real('192.0.2.12 80', 'NO_CHECK {', '}')),
      webUp,
    ),
    state: 'UNKNOWN',
    rules: ['config-error'],
    names: ['NO_CHECK'],
  },
  'an unknown block in a vrrp_instance hides no virtual server': {
    ...onDirector(vrrp.replace('interface', 'no_such {\nx\n}\ninterface') + web, webUp),
    state: 'OK',
  },
  'an unknown keyword hides no virtual server': {
    ...onDirector(`${web}virtual_serverX\n`, webUp),
    state: 'OK',
  },
  'the configuration is UTF-16': {
    ...ofSources(sourcesOf(`\xff\xfe${web.replace(/./gs, character => `${character}\0`)}`)),
    state: 'UNKNOWN',
    rules: ['config-error', 'virtual-server-stray'],
    names: ['UTF-16'],
  },
  'the configuration is binary': {
    ...ofSources(sourcesOf('\x7fELF\x02\x01\0\0\0')),
    state: 'UNKNOWN',
    rules: ['config-error', 'virtual-server-stray'],
  },
  'the configuration begins with a byte order mark': {
    ...ofSources(sourcesOf(`\xef\xbb\xbf${web}`)),
    state: 'UNKNOWN',
    rules: ['config-error', 'virtual-server-stray'],
    names: ['byte order mark'],
  },
  'a byte order mark before a comment hides nothing': {
    ...ofSources(sourcesOf(`\xef\xbb\xbf# d1\n${web}`)),
    state: 'OK',
  },
  'the configuration is executable': {
    ...ofSources({ ...sourcesOf(''), main: [sourceFile('keepalived.conf', '', 'executable')] }),
    state: 'UNKNOWN',
    rules: ['config-error', 'virtual-server-stray'],
    names: ['executable'],
  },
  'an included file is missing': {
    ...ofSources(sourcesOf(`${web}include more.conf\n`, { 'more.conf': [] })),
    state: 'UNKNOWN',
    rules: ['config-error'],
    names: ['more.conf'],
  },
  'the configuration cannot be read': {
    probes: { ...makeHost({}).probes, configFiles: () => Promise.resolve(denied) },
    state: 'UNKNOWN',
    rules: ['config-unreadable'],
    names: [denied.text],
    hints: ['setfacl -m u:nagios:r'],
  },
  'the table cannot be read': {
    ...withTable(web, webUp.slice(0, -4)),
    state: 'UNKNOWN',
    rules: ['table-unreadable'],
    names: ['/table:3'],
  },
  'the table cannot be read, and the configuration has an error': {
    ...withTable(web + refused, webUp.slice(0, -4)),
    state: 'UNKNOWN',
    rules: ['table-unreadable', 'config-error'],
  },
}
