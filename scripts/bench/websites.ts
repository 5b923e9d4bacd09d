/** `npm run bench -- --websites`: the time of `status` with 300 websites, compared with that for one. */
import { writeFileSync } from 'node:fs'
import { certificateFile, directors } from '../../test/lab/topologies/pair/configs.ts'
import { Pair, pairNeeds } from '../../test/lab/topologies/pair/pair.ts'
import { haproxyFile, httpPool, reloadHaproxy, withHaproxy } from '../../test/lab/topologies/pair/proxies.ts'
import { backEnds } from '../../test/lab/topologies/pair/servers.ts'
import { makeIdentity } from '../../test/support/certificate.ts'
import { describeMissing } from '../../test/support/requirements.ts'
import { median } from './statistics.ts'

const many: number = 300
const rounds: number = 5
const wildcardFile: string = '/etc/ssl/private/all.pem'

/** Each website has a pool of its own. Slow health checks leave the processors to `status`. */
function writeConfig(websites: number): string {
  const names: string[] = Array.from({ length: websites }, (_, at) => `w${at}`)
  const design = withHaproxy({
    frontend: names.map(name => `use_backend ${name} if { hdr(host) -i ${name}.example.com }`).join('\n'),
    sections: names.map(name => httpPool(name, `server app1 ${backEnds.app1}:80 check inter 60s`)).join(''),
  })
  return `${design.proxyFiles?.('d1')[haproxyFile]}`.replace(certificateFile, `$& crt ${wildcardFile}`)
}

async function measureSeconds(pair: Pair, websites: number): Promise<number> {
  for (const director of directors) {
    writeFileSync(pair.hosts[director].path(haproxyFile), writeConfig(websites))
    await reloadHaproxy(pair, director)
  }
  // The first run after a change asks for new descriptions.
  await pair.runStatus([])
  const began: number = performance.now()
  const { stdout } = await pair.runStatus([])
  if (!/^shop is OK: .* websites answer/.test(stdout)) throw new Error(`expected OK, but got:\n${stdout}`)
  return (performance.now() - began) / 1000
}

export async function benchWebsites(): Promise<string> {
  const missing: string | undefined = describeMissing(pairNeeds)
  if (missing !== undefined) throw new Error(missing)
  const { cert, key } = makeIdentity({ name: 'all', names: ['*.example.com'], from: -1, until: 89 })
  await using pair = await Pair.start(withHaproxy(), async ({ hosts }) => {
    for (const director of directors) writeFileSync(hosts[director].path(wildcardFile), `${cert}\n${key}`)
  })
  const times: [one: number, all: number][] = []
  for (let round = 0; round < rounds; round++)
    times.push([await measureSeconds(pair, 1), await measureSeconds(pair, many)])
  const [one, all] = [median(times.map(([each]) => each)), median(times.map(([, each]) => each))]
  const ratio: number = median(times.map(([first, second]) => second / first))
  return `status needs ${one.toFixed(2)} s for one website, and ${all.toFixed(2)} s for ${many}: ${ratio.toFixed(2)} times as long, at most 1.5 expected\n`
}
