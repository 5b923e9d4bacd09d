import { posix } from 'node:path'
import { fixFlaw } from '../../../checks/lvs-realserver/vip-script/flaw.ts'
import { type Action, fix, look, orElse, runCommand } from '../../../core/action.ts'
import { familyOf } from '../../../core/address.ts'
import { quoteWord } from '../../../core/shell-word.ts'
import type { Obstacle } from '../../../probe/host/boot/source.ts'
import type { BootFact } from '../../boot/facts.ts'

/** Its name sorts after 99-sysctl.conf, so its lines win. */
const sysctlFile = '/etc/sysctl.d/99-zz-lvs.conf'

/** How to make some facts permanent. They have the same obstacle, or else the same kind. */
export function makePermanent(facts: readonly [BootFact, ...BootFact[]], hasSystemd: boolean): Action[] {
  const [{ obstacle }] = facts
  return obstacle === undefined ? [addToBoot(facts, hasSystemd)] : removeObstacle(obstacle, facts, hasSystemd)
}

function removeObstacle(obstacle: Obstacle, facts: readonly BootFact[], hasSystemd: boolean): Action[] {
  const { reason, name, detail } = obstacle
  const word: string = quoteWord(name)
  const engine: string = detail === 'podman' ? detail : 'docker'
  switch (reason) {
    case 'disabled':
      return [runCommand(`systemctl enable ${word}`)]
    case 'masked':
      return [runCommand(`systemctl unmask ${word} && systemctl enable ${word}`)]
    case 'init script disabled':
      return [
        fix(
          'Start it at boot',
          hasSystemd
            ? writeUnit(`start-${posix.basename(name)}`, `${quoteWord(name)} start`)
            : `update-rc.d ${quoteWord(posix.basename(name))} defaults`,
        ),
      ]
    case 'not called':
      return [
        hasSystemd
          ? fix('Start it at boot', writeUnit(`start-${posix.basename(name)}`, `${quoteWord(name)} start`))
          : fix(`Call ${name} in /etc/rc.local`),
      ]
    case 'transient':
    case 'other file':
      return [fix('Write a unit for it in /etc/systemd/system, and enable it')]
    case 'not automatic':
      if (detail === 'nmcli')
        return [runCommand(`nmcli connection modify ${word} connection.autoconnect yes`)]
      if (detail === 'ifupdown')
        return [runCommand(`echo ${quoteWord(`auto ${name}`)} >>/etc/network/interfaces`)]
      return [
        fix(
          `Remove the line with ${detail === 'ifcfg' ? 'ONBOOT=no or ONPARENT=no' : 'autoconnect=false'} from ${name}`,
        ),
      ]
    case 'other value':
      return [writeSettings(facts), orElse(fix(`Correct ${name}`))]
    case 'not read':
      return [writeSettings(facts)]
    case 'no module':
      return [loadModule(name)]
    case 'no restart policy':
      return [runCommand(`${engine} update --restart unless-stopped ${word}`)]
    case 'unknown restart policy':
      return [
        look(
          'Check that its policy is always or unless-stopped',
          `${engine} inspect -f '{{.Name}} {{.HostConfig.RestartPolicy.Name}}' ${name === 'NAME' ? `$(${engine} ps -q)` : word}`,
        ),
      ]
    default:
      return [fixFlaw({ ...obstacle, reason }, name)]
  }
}

function addToBoot(facts: readonly [BootFact, ...BootFact[]], hasSystemd: boolean): Action {
  const [{ kind, name, device }] = facts
  switch (kind) {
    case 'keepalived':
      return fix('Install keepalived as a service, and enable it')
    case 'service':
      return look(
        'Find its program, then enable the service of this program',
        `ss -lnp --${name.startsWith('UDP') ? 'udp' : 'tcp'} sport = :${Number(name.split(' ')[1])}`,
      )
    case 'setting':
      return writeSettings(facts)
    case 'module':
      return loadModule(name)
    case 'vip': {
      if (!hasSystemd || facts.length > 5) return fix('Run the VIP script of this host at boot')
      const commands: string[] = facts.map(
        each => `ip address replace ${each.name}/${familyOf(each.name) === 4 ? 32 : 128} dev ${each.device}`,
      )
      return fix('Add it at boot', writeUnit(`lvs-vip-${name.replaceAll(':', '-')}`, ...commands))
    }
    case 'mark':
      return fix('Save the rules of the packet filter, and enable the service that loads them')
    default:
      return fix(`Add it to the network settings of ${device ?? 'this host'}`)
  }
}

function writeSettings(facts: readonly BootFact[]): Action {
  const lines: string = facts.map(({ name, value }) => quoteWord(`${name} = ${value}`)).join(' ')
  const module: string = facts.some(({ name }) => name.startsWith('net.ipv4.vs.'))
    ? ` && ${loadModule('ip_vs').command}`
    : ''
  return runCommand(`printf '%s\\n' ${lines} >>${sysctlFile}${module}`)
}

function loadModule(name: string): Action {
  return runCommand(
    `echo ${quoteWord(name)} >${quoteWord(`/etc/modules-load.d/${posix.basename(name)}.conf`)}`,
  )
}

/** `systemctl enable` refuses an init script without a header, which the usual VIP script lacks, and also a unit with its name. */
function writeUnit(name: string, ...commands: readonly string[]): string {
  const unit = `${name.replace(/[^\w.-]/g, '_').replace(/\.sh$/, '')}.service`
  const lines: string[] = [
    ...['[Unit]', 'After=network.target', '[Service]', 'Type=oneshot', 'RemainAfterExit=yes'],
    ...commands.map(command => `ExecStart=${command}`),
    ...['[Install]', 'WantedBy=multi-user.target'],
  ]
  return `printf '%s\\n' ${lines.map(quoteWord).join(' ')} >/etc/systemd/system/${unit} && systemctl enable ${unit}`
}
