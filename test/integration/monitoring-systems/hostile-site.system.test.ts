import { createServer } from 'node:http'
import type { AddressInfo } from 'node:net'
import { expect, test } from 'vitest'
import { validatePlan } from '../../../lib/cluster/commands/objects/validate-plan.ts'
import { renderFiles } from '../../../lib/cluster/commands/objects/write/render.ts'
import { need } from '../../support/need.ts'
import { checks, planOf, siteOf, sourceOf } from '../../support/plan.ts'
import { makeDirectory } from '../../support/temporary.ts'
import { startIcinga } from './icinga.ts'
import { startNagios } from './nagios.ts'

/** A path, a header and a password with special characters of each format. */
const path = '/a!b;c/$HOSTADDRESS$/$(id)/`id`/%24?q=\'x\'&"y"&z=\\!#'
const header = 'X-Shop: $USER1$;!"\'\\ ~'
const secret = 'on-call:p;a$s!s\'w"o\\rd'

/** A web server on the loopback that records its requests. */
async function startShop() {
  const asked: { url: string; header: string; authorization: string }[] = []
  const server = createServer((request, response) => {
    asked.push({
      url: request.url ?? '',
      header: `${request.headers['x-shop']}`,
      authorization: Buffer.from(
        (request.headers.authorization ?? '').replace('Basic ', ''),
        'base64',
      ).toString(),
    })
    response.end('Welcome\n')
  }).listen(0, '127.0.0.10')
  await new Promise(done => server.once('listening', done))
  const { port } = server.address() as AddressInfo
  return { asked, port, [Symbol.asyncDispose]: async () => void server.close() }
}

need(
  'nagios4',
  'icinga2',
  'binaries',
)('special characters in a site file', () => {
  test.each(['nagios', 'icinga2'] as const)(
    'reach the service unchanged through %s',
    async format => {
      await using shop = await startShop()
      using folder = makeDirectory()
      const file = folder.write('password', `${secret}\n`)
      const yaml = JSON.stringify({
        contacts: { groups: ['admins'] },
        vips: { '127.0.0.10': { name: 'shop' } },
        services: {
          [`127.0.0.10:${shop.port}`]: {
            check: 'http',
            'ask-real-servers': false,
            options: { url: path, header: [header], 'auth-file': file, connections: '1' },
          },
        },
      })
      const text = `virtual_server 127.0.0.10 ${shop.port} {\n protocol TCP\n lb_kind DR\n real_server 127.0.0.11 ${shop.port} {\n }\n}\n`
      const plan = planOf([sourceOf(text, { name: 'lvs1', address: '127.0.0.1' })], yaml)
      validatePlan(plan, siteOf(yaml), checks)
      const files = renderFiles(format, plan, siteOf(yaml), checks)
      const service = `TCP ${shop.port}`
      if (format === 'nagios') {
        await using nagios = await startNagios({
          files: Object.fromEntries(files.map(each => [each.path, each.text])),
        })
        expect(await nagios.force('shop', service)).toMatchObject({ state: 0 })
      } else {
        await using icinga = await startIcinga({
          files: Object.fromEntries(files.map(each => [`conf.d/${each.path}`, each.text])),
        })
        expect(await icinga.force('shop', service)).toMatchObject({ state: 0 })
      }
      expect(shop.asked.at(-1)).toEqual({
        url: path,
        header: header.replace('X-Shop: ', ''),
        authorization: secret,
      })
    },
    60_000,
  )
})
