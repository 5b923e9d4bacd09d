import { brotliCompressSync, brotliDecompressSync, constants } from 'node:zlib'
import { listHaproxySettings } from '../../../lib/balancers/haproxy/settings.ts'
import { parseNginxFile } from '../../../lib/balancers/nginx/config.ts'
import { listNginxSettings } from '../../../lib/balancers/nginx/settings.ts'
import { parseLimitSettings } from '../../../lib/cluster/agent/settings/parse/limits.ts'
import {
  listAddressSettings,
  listLinkSettings,
  parseNeighbourSettings,
  parseRouteSettings,
  parseRuleSettings,
} from '../../../lib/cluster/agent/settings/parse/network.ts'
import { sumChanges } from '../../../lib/cluster/model/settings/changes.ts'
import { describeChange, publishDifference } from '../../../lib/cluster/model/settings/sentences.ts'
import { compareSettings } from '../../../lib/cluster/wire/settings/compare.ts'
import { packSettings, Unpacker } from '../../../lib/cluster/wire/settings/pack.ts'
import { parseObjects } from '../../../lib/host/data/json.ts'
import type { Target } from './target.ts'

const haproxy =
  'backend app\n timeout server 9s\n acl a hdr(host) -i a.example\n http-request deny if a\n server a 192.0.2.21:80 check\n'
const readHaproxy = (text: string) => listHaproxySettings(new Map([['/a', text]]), new Map([['/b', text]]))

export const settings: Target[] = [
  {
    name: 'the settings of a host',
    group: 'proxy',
    seeds: [
      haproxy,
      'http { server { server_name a.example; location ~ /a { proxy_pass http://app/b?c; } } }',
      'default via 192.0.2.1 dev eth0 proto dhcp\nblackhole 2001:db8::66 dev lo\n10.0.0.0/8\n\tnexthop via 192.0.2.1 dev eth0\n',
      'qdisc netem 8001: dev eth0 root refcnt 3 limit 1000 loss 5%\nMax open files            1024     4096     files\n',
      '[{"ifname":"eth0","flags":["UP"],"mtu":1500,"linkinfo":{"info_data":{"id":5}},"addr_info":[{"local":"192.0.2.2","prefixlen":24}]}]',
    ],
    run: input =>
      [
        readHaproxy(input),
        listNginxSettings(parseNginxFile(input) ?? []),
        parseRouteSettings(input, ['192.0.2.0/24']),
        parseRuleSettings(input, 'rule'),
        parseNeighbourSettings(input),
        parseLimitSettings(input) ?? [],
        listLinkSettings(parseObjects(input) ?? [{ ifname: 'eth0' }], input),
        listAddressSettings(parseObjects(input) ?? []),
      ].map(packSettings),
  },
  {
    name: 'packed settings and changes',
    group: 'proxy',
    seeds: [
      brotliDecompressSync(Buffer.from(packSettings(readHaproxy(haproxy)) ?? '', 'base64')).toString(
        'latin1',
      ),
      '1798757691000\t1798757751000\t1798757700000\tprogram\tkernel\tstart\t=@1798757691\t=@1798757699\t/a:1\tLinux\vb\n',
    ],
    run(input) {
      const packed = brotliCompressSync(Buffer.from(input, 'latin1'), {
        params: { [constants.BROTLI_PARAM_QUALITY]: 1 },
      }).toString('base64')
      const hosts = { before: new Set(['192.0.2.21']), after: new Set(['a']) }
      return [
        compareSettings(readHaproxy(haproxy), new Unpacker().readSettings(packed) ?? [], hosts).length,
        sumChanges(new Unpacker().readChanges(packed) ?? [])
          .slice(0, 100)
          .map(each => [describeChange({ ...each, hosts: ['a'] }, 0), publishDifference(each)]),
      ]
    },
  },
]
