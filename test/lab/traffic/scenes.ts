/** What real clients get through IPVS. The scenes of a shape follow each other in one cluster. */
import type { Work } from '../runner/work.ts'

export interface TrafficScene {
  readonly name: string
  readonly steps: readonly Work[]
  /** Between the steps and the look. */
  readonly seconds: number
  /** What the judge finds in the lists of lvs1. Absent if it must be quiet. */
  readonly verdict?: RegExp
  /** With --status, the recording also keeps the look of the built program. */
  readonly hasLook?: true
}

const url: string = 'http://192.0.2.10/'
const remember: string = 'echo $! >>/run/clients.pids'
const stopClients: string = 'kill $(cat /run/clients.pids); rm /run/clients.pids'

/** Each waits for its answer, and asks at most once a second. */
function startClients(count: number, options: string = ''): string {
  return `for each in $(seq ${count}); do
  curl --silent --max-time 8 --rate 1/s ${options} '${url}?[1-100000]' >/dev/null 2>&1 &
  ${remember}
  sleep 0.1
done\n`
}

/** Each keeps a connection for so many seconds, and sends a byte every three seconds. */
function startLongClients(count: number, seconds: number): string {
  const client: string = `while exec 3<>/dev/tcp/192.0.2.10/80; do for ((at = 0; at < ${seconds}; at += 3)); do printf G >&3; read -t 3 -u 3; done; done`
  return `for each in $(seq ${count}); do
  bash -c '${client}' >/dev/null 2>&1 &
  ${remember}
  sleep 0.2
done\n`
}

const setMode = (mode: string): string => `echo ${mode} >/run/mode`
const setWeight = (weight: number): string => `ipvsadm -e -t 192.0.2.10:80 -r 192.0.2.22:80 -g -w ${weight}`
const addOffice: string = 'ip address add 192.0.2.101/24 dev eth0\n'
const reject = (action: '-I' | '-D', source: string): string =>
  `iptables ${action} INPUT -p tcp -s ${source} --dport 80 -j REJECT --reject-with tcp-reset`

/** Its connections never leave the state SYN_RECV. */
const startScan: string = `ip address add 192.0.2.66/24 dev eth0
iptables -I INPUT -p tcp -d 192.0.2.66 -j DROP
curl --silent --interface 192.0.2.66 --max-time 0.2 '${url}?[1-100000]' >/dev/null 2>&1 &
${remember}\n`

const slow: RegExp = /^web2 slow [345]000$/
const slowPages: TrafficScene = {
  name: 'slow pages',
  steps: [{ web2: setMode('slow'), monitor: startClients(8) }],
  seconds: 10,
  verdict: slow,
}

const directRouting: readonly TrafficScene[] = [
  slowPages,
  { name: 'slow pages a minute later', steps: [], seconds: 45, verdict: slow, hasLook: true },
  { name: 'quick again', steps: [{ web2: setMode('well') }], seconds: 4 },
  {
    name: 'back beside websockets',
    steps: [{ lvs1: setWeight(0), monitor: startLongClients(12, 900) }, { lvs1: setWeight(1) }],
    seconds: 3,
  },
  {
    name: 'long polls a scan and a reload',
    steps: [
      {
        monitor: startLongClients(10, 6) + startScan,
        lvs1: 'ipvsadm -Z; kill -HUP $(cat /run/keepalived.pid)',
      },
    ],
    seconds: 8,
  },
  {
    name: 'an office is banned',
    steps: [
      {
        monitor: `${stopClients}\n${addOffice}${startClients(5)}${startClients(3, '--interface 192.0.2.101')}`,
      },
      { web2: reject('-I', '192.0.2.101') },
    ],
    seconds: 15,
    verdict: /^web2 failed no connection$/,
  },
  { name: 'the ban has ended', steps: [{ web2: reject('-D', '192.0.2.101') }], seconds: 5 },
]

export const scenesOfShapes: Readonly<Record<string, readonly TrafficScene[]>> = {
  'dr-handbook': directRouting,
  'nat-two-networks': [
    slowPages,
    {
      name: 'resets',
      steps: [{ web2: `${setMode('well')}\n${reject('-I', '192.0.2.0/24')}` }],
      seconds: 8,
      verdict: /^web2 failed broken off$/,
    },
    { name: 'repaired', steps: [{ web2: reject('-D', '192.0.2.0/24') }], seconds: 0 },
  ],
  'tun-ipip': [
    {
      name: 'hanging pages',
      steps: [{ web2: setMode('hang'), monitor: startClients(12) }],
      seconds: 12,
      verdict: /^web2 slow [789]000$/,
    },
  ],
}
