import { parseNginxErrors } from '../../../lib/balancers/nginx/logs/errors.ts'
import { prepareBreaks } from '../../../lib/balancers/nginx/logs/failures.ts'
import { parseComplaints } from '../../../lib/balancers/nginx/needs.ts'
import {
  parseControlGroups,
  parseDestinations,
  parseListenQueues,
  parsePeerSegments,
  parseWritableMounts,
} from '../../../lib/cluster/agent/resources/parse.ts'
import type { Target } from './target.ts'

const request: string = 'client: 198.51.100.1, server: a.example, request: "GET /a?b HTTP/1.1"'

/** The error log of nginx, mountinfo, cgroup, and three outputs of ss. */
export const resources: Target = {
  name: 'what a program has run out of',
  group: 'proxy',
  seeds: [
    `2026/12/31 19:20:08 [crit] 9#9: *1 pwritev() "/a" failed (28: No space left on device) while reading upstream, ${request}\n`,
    `2026/12/31 19:20:08 [alert] 9#9: *1 socket() failed (24: Too many open files), ${request}\n`,
    '29 1 8:1 / / rw,relatime shared:1 - ext4 /dev/sda1 rw\n',
    '3:pids:/system.slice/nginx.service\n0::/system.slice/nginx.service\n',
    'LISTEN 3 511 0.0.0.0:80 0.0.0.0:*\n\t skmem:(r0,rb131072,t0,tb16384,f0,w0,o0,bl0,d7)\n',
    'TIME-WAIT 0 0 192.0.2.2:4000 192.0.2.21:80\n',
    'ESTAB 0 0 192.0.2.10:80 [::ffff:192.0.2.66]:4000\n\t cubic data_segs_out:40 retrans:1/9\n',
  ],
  run: input => [
    parseComplaints(input),
    prepareBreaks(parseNginxErrors(input)).length,
    parseWritableMounts(input),
    parseControlGroups(input),
    parseListenQueues(input),
    parseDestinations(input),
    parsePeerSegments(input),
  ],
}
