/** Clients get a wrong certificate. Each follows a public report. */

import type { Scenarios } from '../../lab/runner/scenario.ts'
import { anyOf, change, matchServer } from '../../lab/topologies/shop/changes.ts'
import { proxies, reloadHaproxy, reloadNginx } from '../../lab/topologies/shop/hosts.ts'
import { inShop, type MonitoredShop } from '../../lab/topologies/shop/topology.ts'

export const scenarios: Scenarios<MonitoredShop> = {
  'certificate-not-reloaded': {
    title: 'web2 has the new certificate on its disk, but still serves the expired one',
    source: { modelled: 'https://github.com/NginxProxyManager/nginx-proxy-manager/issues/3803' },
    topology: inShop('dr'),
    ...change({
      on: ['web2'],
      cause: `cp /srv/certificates/shop-expired.pem /etc/nginx/shop.pem
${reloadNginx}
sleep 3
cp /srv/certificates/shop.pem /etc/nginx/shop.pem`,
      repair: reloadNginx,
    }),
    clients: 'fail',
    expect: {
      state: 'CRITICAL',
      rule: 'certificate-expires',
      on: '192.0.2.10',
      says: [anyOf(matchServer(2), /expired/i)],
    },
  },
  'standby-with-old-certificate': {
    title: 'The standby takes over, but has missed the renewal of the certificate',
    source: { reported: 'https://openbuildservice.org/2023/01/05/post-mortem/' },
    topology: inShop('haproxy'),
    ...change(
      {
        on: ['lb2'],
        cause: `cp /srv/certificates/shop-expired.pem /etc/haproxy/certs/shop.pem; ${reloadHaproxy}`,
        repair: `cp /srv/certificates/shop.pem /etc/haproxy/certs/shop.pem; ${reloadHaproxy}`,
      },
      { on: ['lb1'], cause: 'systemctl stop keepalived', repair: 'systemctl start keepalived' },
    ),
    clients: 'fail',
    expect: {
      state: 'CRITICAL',
      rule: 'certificate-expires',
      on: '192.0.2.10',
      says: [/expired/i],
    },
  },
  'certificate-of-other-website': {
    title: 'A renewal removes the certificate of the shop, so HAProxy serves that of the blog',
    source: { modelled: 'https://github.com/haproxy/haproxy/issues/3082' },
    topology: inShop('haproxy'),
    ...change({
      on: proxies,
      cause: `mv /etc/haproxy/certs/shop.pem /root; ${reloadHaproxy}`,
      repair: `mv /root/shop.pem /etc/haproxy/certs; ${reloadHaproxy}`,
    }),
    clients: 'fail',
    expect: {
      state: 'CRITICAL',
      rule: 'certificate-untrusted',
      on: '192.0.2.10',
      says: [
        anyOf(
          /shop\.pem|wrong certificate/i,
          /^(?=.*certificate).*((shop|blog)\.example\.com|mismatch|not match)/im,
        ),
      ],
    },
  },
}
