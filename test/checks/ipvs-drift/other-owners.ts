import type { Scenarios } from '../../support/scenario.ts'
import { kernel, onHost, titles, web, webUp } from './situations.ts'

const pod = '10.244.1.5:8080 -m -w 1'
const ofKube =
  kernel('-t 10.96.0.1:443 -s rr', pod) +
  kernel('-u 10.96.0.10:53 -s rr') +
  kernel('-t 192.0.2.10:30080 -s rr') +
  kernel('-t 192.0.2.2:8443 -s rr', pod)

function withInterface(name: string, table: string, ...argv: string[]) {
  const source = argv.includes('--table') ? [] : ['--ipvsadm']
  const addresses = ['10.96.0.1', '10.96.0.10'].map(local => ({
    family: 'inet',
    local,
    prefixlen: 32,
    scope: 'global',
  }))
  const link = {
    ifindex: 5,
    ifname: name,
    flags: ['NOARP'],
    mtu: 1500,
    operstate: 'DOWN',
    addr_info: addresses,
  }
  const files = {
    '/table': table,
    '/proc/net/ip_vs': titles,
    '/proc/self/net/dev': `Inter-| Receive\n face |bytes\n${name}: 0 0\n`,
  }
  const commands = {
    'ipvsadm -Sn': { stdout: table },
    'ip -j -d address show': { stdout: JSON.stringify([link]) },
  }
  return onHost({ config: web, files, commands }, ...source, ...argv)
}

/** Another program writes to the table, too. */
export const otherOwners: Scenarios = {
  'kube-proxy has cluster addresses and node ports': {
    ...withInterface('kube-ipvs0', webUp + ofKube),
    state: 'OK',
  },
  'somebody has added a virtual server beside those of kube-router': {
    ...withInterface(
      'kube-dummy-if',
      webUp + ofKube + kernel('-t 192.0.2.10:30081 -s rr', '192.0.2.11:30081'),
    ),
    state: 'WARNING',
    rules: ['virtual-server-stray'],
    names: ['192.0.2.10:30081 TCP is in the IPVS table'],
  },
  'kube-proxy has deleted the virtual server of keepalived': {
    ...withInterface('kube-ipvs0', ofKube),
    state: 'CRITICAL',
    rules: ['virtual-server-missing'],
    names: ['192.0.2.10:80 TCP is missing', 'kube-proxy'],
    hints: ['192.0.2.10/32', '--ipvs-exclude-cidrs'],
  },
  'kube-router has deleted it, according to a table that was saved on this host': {
    ...withInterface('kube-dummy-if', ofKube, '--table', '/table'),
    state: 'CRITICAL',
    rules: ['virtual-server-missing'],
    names: ['192.0.2.10:80 TCP is missing', 'kube-router'],
    hints: ['--excluded-cidrs'],
  },
  'a host with kube-proxy judges the saved table of another director': {
    ...withInterface(
      'kube-ipvs0',
      kernel('-t 192.0.2.50:80 -s rr') + kernel('-t 192.0.2.51:80 -s rr'),
      '--table',
      '/table',
    ),
    state: 'CRITICAL',
    rules: ['virtual-server-missing'],
    names: ["another director's"],
  },
  'a host with kube-proxy takes no virtual server of another director for its node port': {
    ...withInterface('kube-ipvs0', webUp + kernel('-t 192.0.2.10:30081 -s rr'), '--table', '/table'),
    state: 'WARNING',
    rules: ['virtual-server-stray'],
  },
  'an unknown program has virtual servers, and --ignore names one of its networks': {
    ...withInterface('dummy0', webUp + ofKube, '--ignore', '10.96.0.0/12'),
    state: 'WARNING',
    rules: ['virtual-server-stray'],
    names: ['192.0.2.10:30080 TCP and 192.0.2.2:8443 TCP are'],
  },
}
