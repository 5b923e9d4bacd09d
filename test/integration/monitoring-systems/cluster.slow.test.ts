import { startIcinga } from './icinga.ts'
import { startNagios } from './nagios.ts'
import type { Scene } from './scene.ts'
import { type Monitor, testCluster } from './watched-cluster.ts'

// Both daemons keep their pace on a slow machine too, so together they would overload it. In one file, they take turns.
// The interval_length of this Nagios is a second, so a minute in the site file is a second here.
testCluster('nagios4', withNagios, 60)
testCluster('icinga2', withIcinga, 1)

async function withNagios(scene: Scene): Promise<Monitor> {
  const nagios = await startNagios({
    files: scene.render('nagios'),
    host: scene.lan.m,
    plugins: scene.plugins,
  })
  return {
    states: async () => {
      const { services } = nagios.status()
      if (services.some(each => !each.hasBeenChecked)) return undefined
      return Object.fromEntries(
        services.map(each => [`${each.host}!${each.service}`, each.isHard ? each.state : -1]),
      )
    },
    outputs: async () => {
      const { hosts, services } = nagios.status()
      return [...hosts, ...services]
        .map(
          each =>
            `${each.host}!${each.service} ${each.state} ${each.isHard ? 'hard' : 'soft'}: ${each.output} ${each.more.replaceAll('\n', ' ')}`,
        )
        .join('\n')
    },
    alarms: nagios.alarms,
    [Symbol.asyncDispose]: () => nagios[Symbol.asyncDispose](),
  }
}

const notify = (['Host', 'Service'] as const)
  .map(
    kind => `apply Notification "on-call" to ${kind} {
  import "alarm"
  command = "alarm-${kind.toLowerCase()}"
  users = ${kind.toLowerCase()}.vars.notification.mail.users
  assign where ${kind.toLowerCase()}.vars.notification.mail
}
`,
  )
  .join('')

async function withIcinga(scene: Scene): Promise<Monitor> {
  const files = Object.fromEntries(
    Object.entries(scene.render('icinga2')).map(([path, text]) => [`conf.d/${path}`, text]),
  )
  const icinga = await startIcinga({
    files: { ...files, 'conf.d/notify.conf': notify },
    host: scene.lan.m,
    plugins: scene.plugins,
  })
  return {
    states: async () => {
      const services = await icinga.objects('services')
      if (services.some(({ attrs }) => attrs.last_check_result === null)) return undefined
      return Object.fromEntries(
        services.map(({ name, attrs }) => [
          name,
          attrs.state_type === 1 || attrs.state === 0 ? Number(attrs.state) : -1,
        ]),
      )
    },
    outputs: async () =>
      (await icinga.objects('services'))
        .map(({ name, attrs }) => `${name}: ${JSON.stringify(Object(attrs.last_check_result).output)}`)
        .join('\n'),
    alarms: icinga.alarms,
    [Symbol.asyncDispose]: () => icinga[Symbol.asyncDispose](),
  }
}
