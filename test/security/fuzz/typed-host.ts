import { formatEndpoint, guessHost } from '../../../lib/host/addresses/endpoint.ts'
import { parseTypedHost } from '../../../lib/objects/site/typed-host.ts'
import { hidePassword } from '../../../lib/plugin/text/password.ts'
import type { Target } from './target.ts'

export const typedHost: Target = {
  name: 'host on a command line',
  group: 'site file',
  seeds: ['jane@corp.example@lvs1:2222', 'CORP\\jane@[2001:db8::1]:22', 'ssh://jane%40corp@[fe80::1%eth0]/'],
  run(input) {
    guessHost(hidePassword(input))
    const typed = parseTypedHost(input)
    if (typed === undefined) return
    if (!/^[\w:][\w.:%-]*$/.test(typed.host) || !/^\w[\w.@\\+-]*$/.test(typed.user ?? 'root'))
      throw new Error('ssh or a shell may misread a part')
    if (parseTypedHost(formatEndpoint(typed.host, typed.port))?.host !== typed.host)
      throw new Error('a generated call would name another host')
  },
}
