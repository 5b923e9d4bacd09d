import { bootGuest, type Guest } from '../../lab/machine/guest.ts'
import { certificate } from '../../lab/topologies/lvs/certificates.ts'
import { shell, startService, stopService, write } from '../../lab/topologies/lvs/cluster.ts'
import { makeLabHosts } from '../../lab/topologies/lvs/hosts.ts'
import { addressOf, configFile, vips } from '../../lab/topologies/lvs/network.ts'
import { normalize } from './normalize.ts'
import { seconds } from './scene.ts'

const timing = ['connect_timeout 1', 'retry 1', 'delay_before_retry 1']
const tcp = ['TCP_CHECK {', ...timing, '}']
const http = ['HTTP_GET {', 'url {', 'path /health', 'status_code 200', '}', ...timing, '}']

/** r1 and r2, with one kind of check on each port. */
const config = [
  [80, http],
  [8080, tcp],
]
  .map(([port, check]) => {
    const servers = (['r1', 'r2'] as const).map(
      name => `real_server ${addressOf(name)} ${port} {\n${(check as string[]).join('\n')}\n}\n`,
    )
    return `virtual_server ${vips.web} ${port} {\ndelay_loop 2\nlb_algo rr\nlb_kind DR\nprotocol TCP\n${servers.join('')}}\n`
  })
  .join('')

const fail = "echo '500+health' >/run/mode\n"

/** Scenes of a director with IPVS. They need the lab: few machines let a test change their IPVS table. */
export const healthChecks: Readonly<Record<string, (guest: Guest) => Promise<void>>> = {
  'server-stops': async guest => {
    await shell(guest, 'r1', stopService)
    await seconds(8)
  },
  'server-comes-back': async guest => {
    await shell(guest, 'r1', stopService)
    await seconds(8)
    await shell(guest, 'r1', startService())
    await seconds(8)
  },
  'page-fails': async guest => {
    await shell(guest, 'r1', fail)
    await seconds(8)
  },
}

/** Plays them one after the other. `LAB_KEEPALIVED` selects the keepalived. */
export async function* recordHealthChecks(): AsyncGenerator<readonly [name: string, log: string]> {
  await using guest = await bootGuest()
  await makeLabHosts(guest)
  for (const [name, play] of Object.entries(healthChecks)) {
    for (const server of ['r1', 'r2']) {
      await shell(guest, server, `${write('/run/tls.pem', certificate(90))}${startService()}`)
    }
    await shell(
      guest,
      'd1',
      `${write(configFile, config)}: >/var/log/messages\nkeepalived --check --log-detail\n`,
    )
    await seconds(6)
    await play(guest)
    yield [name, normalize([await shell(guest, 'd1', 'cat /var/log/messages')])]
    await shell(
      guest,
      'd1',
      'kill $(cat /run/keepalived.pid)\nwhile [ -e /run/keepalived.pid ]; do sleep 0.2; done\n',
    )
    for (const server of ['r1', 'r2'])
      await shell(guest, server, `[ ! -d /proc/$(cat /run/service.pid) ] || { ${stopService} }`)
  }
}
