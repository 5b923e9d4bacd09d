/** The hosts and files that incidents change. */
import { type Change, editFile } from './changes.ts'

export const proxies: readonly string[] = ['lb1', 'lb2']
export const twoServers: readonly string[] = ['web1', 'web2']
export const threeServers: readonly string[] = [...twoServers, 'web3']

/** Behind a proxy, the shop, the API and the blog have a port each. */
export const applicationPorts: string = '8081 8082 8083'

export const shop: string = 'https://shop.example.com'
export const plainShop: string = 'http://shop.example.com'

export const siteFile: string = '/etc/nginx/conf.d/shop.conf'
export const reloadHaproxy: string = 'systemctl reload haproxy'
export const reloadNginx: string = 'nginx -s reload'

export function editHaproxy(script: string): Change {
  return editFile(proxies, '/etc/haproxy/haproxy.cfg', script, reloadHaproxy)
}

export function editNginx(script: string): Change {
  return editFile(proxies, siteFile, script, 'nginx -qt; systemctl reload nginx')
}
