import { readFiles } from '../fixtures.ts'

/** The path of each kind of file that we leave on a host. A new kind needs a line here, and a scene that records it. */
const kinds: Readonly<Record<string, RegExp>> = {
  // The store of the monitoring host
  description: /\/(?:[\d.]+|(?:shop0-)?lvs\d)-\w+$/,
  'way to ask for a description': /-calls$/,
  'version of NRPE': /\/nrpe-[^/]+$/,
  'command that has generated the objects': /\/shop0?-\w+$/,
  'shared snapshot': /\/look-\w+$/,
  'shared outputs': /\/outputs-[^/]+$/,
  history: /\/history\.[^/]+$/,
  alarms: /\/pager\.shop[^/]+$/,
  certificates: /\/certificates-\w+$/,
  'settings of a host': /\/settings-[^/]+$/,
  'occurrences, or their four files in 0.12.0': /\/(?:sightings|spells|last-look|outages|replicas)-\w+$/,
  'used pools': /\/pools-\w+$/,
  websites: /\/websites-\w+$/,
  'times of real servers': /\/traffic-own-/,
  // The store of an agent
  'own description': /\/own-description$/,
  'loaded settings, or version of a proxy': /\/own-settings-[\da-f]+$/,
  'sent settings': /\/own-settings-sent(?:-before)?$/,
  'counters of the kernel': /\/(?:counters|icmp[46])-\d+$/,
  'packets for former VIPs': /\/late-packets-\d+$/,
  'counters of own services': /\/own-\d+$/,
  'counters of served ports': /\/served-\d+$/,
  'log of keepalived': /\/states-of-keepalived-/,
  'loaded configuration': /\/loaded-config-/,
  'parts that a failover sets up': /\/takeover-\d+$/,
  'VIPs and sockets of a real server': /\/real-server-/,
  'used pools of a proxy': /\/own-pools-/,
  'loaded includes': /\/includes-of-/,
  'VIPs of another subnet': /\/vips-on-link$/,
  'unit of keepalived': /\/keepalived-of-/,
  segments: /\/traffic-segments-/,
  'requests of HAProxy': /\/traffic-HAProxy-requests-/,
  'connections of HAProxy': /\/traffic-HAProxy-connections-/,
  'log of HAProxy': /\/traffic-HAProxy-log-/,
  'filtered log of HAProxy': /\/traffic-HAProxy-filtered-log-/,
  'log of nginx': /\/traffic-nginx-log-/,
  visitors: /\/visitors-/,
  'entries of IPVS that no file declares': /\/ipvs-entries$/,
  'connections of IPVS': /\/traffic-ipvs-\d/,
  'handshakes of IPVS': /\/traffic-ipvs-handshakes-/,
  'lifetimes of IPVS': /\/traffic-ipvs-lifetimes-/,
  'answers of sudo': /\/lvs-checks-sudo-\d+$/,
  // The setup
  'start of the setup': /-monitoring\/\w+\.json$/,
  'time of the reload': /-monitoring\/\w+\.reload$/,
  'copy of the site file': /-monitoring\/\w+\.site$/,
  'hosts that an undo has finished': /-monitoring\/\w+\.undone$/,
  'enabled unit of serve': /-monitoring\/serve$/,
  'decision about serve': /-monitoring\/serve-settled$/,
  'own CA': /-monitoring\/authority$/,
  'public key': /-ssh\/key(?:-ecdsa)?\.pub$/,
  'private key, without its content': /-ssh\/key(?:-ecdsa)?$/,
  'old private key, without its content': /-ssh\/key(?:-ecdsa)?\.old$/,
  'hosts with the old key': /-ssh\/hosts-with-old-key$/,
  'list of public keys': /-ssh\/public-keys$/,
  'host keys': /-ssh\/.+\+lvs-checks$/,
  'list of hosts': /-ssh\/hosts-of-/,
  'record of an agent, with the options of each cluster': /-setup\/(?:changes|allow-\w+)$/,
  'scratch files of the installer': /-setup\/(?:log|packages)$/,
  'missing programs': /\/lvs-checks-missing$/,
  'restricted key': /\.ssh\/authorized_keys$/,
  'options of a privileged helper': /\/etc\/lvs-checks-door\//,
  'unit of the privileged helper': /\/lvs-checks-door@\.service$/,
}

/** The kinds that these folders lack, and the files in their stores and records that have no known kind. */
export function listGaps(...folders: readonly string[]): string[] {
  const paths: string[] = folders.flatMap(readFiles).map(({ path }) => `/${path}`)
  const missing = Object.entries(kinds).filter(([, pattern]) => !paths.some(path => pattern.test(path)))
  const unknown: string[] = paths
    .filter(path => /\/(?:store|var)\//.test(path))
    .filter(path => !Object.values(kinds).some(pattern => pattern.test(path)))
  return [...missing.map(([kind]) => `missing: ${kind}`), ...unknown.map(path => `unknown kind: ${path}`)]
}
