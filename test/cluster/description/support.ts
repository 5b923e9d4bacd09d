import { brotliCompressSync, brotliDecompressSync } from 'node:zlib'
import { listMistakes } from '../../../lib/cluster/agent/describe/mistakes.ts'
import type { OwnDescription } from '../../../lib/cluster/wire/description/description.ts'
import { makeOutline } from '../../../lib/cluster/wire/description/make-outline.ts'
import { withoutSecrets } from '../../../lib/cluster/wire/description/without-secrets.ts'
import { writeDescription } from '../../../lib/cluster/wire/description/write.ts'
import { readConfig } from '../../../lib/host/keepalived-conf/read.ts'
import { readFiles } from '../../../lib/host/keepalived-conf/read-config.ts'
import { success } from '../../../lib/host/probes/outcome.ts'
import { sourcesOf } from '../../support/config-sources.ts'

export function modelOf(config: string, version = '2.2.7') {
  return readConfig(sourcesOf(config), { configId: 'd1', version }).model
}

/** The answer of a director with this keepalived.conf. */
export function describeConfig(
  config: string,
  more: Partial<OwnDescription> = {},
  version = '2.2.7',
): string {
  const files = readFiles({ sources: sourcesOf(config), configId: 'd1', version, diagnostics: [] })
  const { read } = files
  const mistakes = listMistakes(files, more.interfaces, false)
  const [model, lines] = [withoutSecrets(read.model), makeOutline(read.parsed.trees)]
  const usual = { file: '/etc/keepalived/keepalived.conf', hostName: 'd1', addresses: [], listening: [] }
  return writeDescription(success({ ...usual, loaded: 'yes', model, lines, mistakes, ...more }))
}

/** The model of an answer as text. */
export function unpack(answer: string): string {
  return brotliDecompressSync(Buffer.from(JSON.parse(answer).model, 'base64')).toString()
}

/** The same answer with another text as its model. */
export function repack(answer: string, model: string): string {
  const packed = brotliCompressSync(model, { params: { 1: 1 } }).toString('base64')
  return JSON.stringify({ ...JSON.parse(answer), model: packed })
}

/** A director with one instance. */
export function instance({
  priority = 100,
  id = 51,
  vips = ['192.0.2.10'],
  name = 'WEB',
  more = '',
} = {}): string {
  return `vrrp_instance ${name} {
  interface eth0
  virtual_router_id ${id}
  priority ${priority}
  virtual_ipaddress {
    ${vips.join('\n    ')}
  }
  ${more}
}
`
}

/** 500 virtual servers with four real servers each. Names, addresses and pages follow no pattern, so they compress badly. */
export function irregularConfig(): string {
  let seed = 1
  const random = (below: number) => {
    seed = (seed * 48_271) % 2_147_483_647
    return seed % below
  }
  const address = () => `10.${random(256)}.${random(256)}.${1 + random(254)}`
  const vips = Array.from({ length: 500 }, address)
  const servers = vips.map(vip => {
    const [port, name] = [1 + random(60_000), random(36 ** 5).toString(36)]
    const real = () => `real_server ${address()} ${port} {
weight ${1 + random(100)}
${'# comment\n'.repeat(random(3))}HTTP_GET {
url {
path /${name}/health
}
}
}`
    return `virtual_server ${vip} ${port} {\nlb_algo wrr\nlb_kind DR\nprotocol TCP\nvirtualhost ${name}.example.com\n${[real(), real(), real(), real()].join('\n')}\n}\n`
  })
  return instance({ more: `virtual_ipaddress_excluded {\n${vips.join('\n')}\n}` }) + servers.join('')
}
