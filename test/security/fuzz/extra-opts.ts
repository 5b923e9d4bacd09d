import { check } from '../../../lib/checks/vip-service/check.ts'
import { success } from '../../../lib/host/probes/outcome.ts'
import { loadCall } from '../../../lib/plugin/run/call.ts'
import { deafProbes } from '../../support/probes.ts'
import type { Target } from './target.ts'

const secret = 'Zq7xKw'

/** Whatever happens to the file, no message repeats its password. */
export const extraOpts: Target = {
  name: 'file of --extra-opts',
  group: 'monitoring',
  seeds: [
    `; shop\n[check_vip_service]\nauthorization = monitor:${secret}\nheader=X-Key: ${secret}\nssl=\nverbose=2\nw=5\n`,
    `[other]\r\nport=25\r\n[ check_vip_service ] # mail\r\ntcp=\r\nport=25\r\nsend=AUTH ${secret}\r\nexpect=+OK\r\n`,
  ],
  async run(input) {
    const probes = { ...deafProbes, readFile: async () => success(Buffer.from(input, 'latin1')) }
    const call = await loadCall(check, ['-H', '192.0.2.10', '--extra-opts=@/plugins.ini'], probes)
    if ('stdout' in call && (call.stdout.includes(secret) || call.stdout.includes('internal error')))
      throw new Error(call.stdout)
  },
}
