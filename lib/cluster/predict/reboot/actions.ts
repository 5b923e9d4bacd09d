/** Builds the advice and the commands that make a setting, an address or a service survive a reboot. */

import { posix } from 'node:path'
import { type File, fixFlaw, toFileName, writeFiles, writeModules, writeSettings } from '@lvs/checks/rules'
import { familyOf } from '@lvs/host/addresses'
import type { Obstacle } from '@lvs/host/boot'
import type { NonEmpty } from '@lvs/host/data'
import { type Action, fix, inspect, orElse, runCommand } from '@lvs/host/findings'
import { networkDirectories } from '@lvs/host/system'
import { quoteWord } from '@lvs/plugin/text'
import type { BootFact } from '#wire/boot.ts'

const saveRules: Action = fix('Save the rules of the firewall, and enable the service that loads them')

/**
 * Returns the steps that make a boot restore some facts: settings, addresses or services that the cluster needs.
 * They all have the same obstacle (why the boot fails to, such as a disabled unit), or else none and the same kind.
 */
export function makePermanent(facts: NonEmpty<BootFact>, hasSystemd: boolean): Action[] {
  const [{ obstacle }] = facts
  return obstacle === undefined ? [addToBoot(facts, hasSystemd)] : removeObstacle(obstacle, facts, hasSystemd)
}

/** `name` is the unit, file, interface or container with the obstacle. `detail` is the tool or engine that manages it. */
function removeObstacle(obstacle: Obstacle, facts: NonEmpty<BootFact>, hasSystemd: boolean): Action[] {
  const { reason, name, detail } = obstacle
  const word: string = quoteWord(name)
  const engine: string = detail === 'podman' ? detail : 'docker'
  switch (reason) {
    case 'disabled':
      return [runCommand(`systemctl enable ${word}`)]
    case 'masked':
      return [runCommand(`systemctl unmask ${word} && systemctl enable ${word}`)]
    case 'init script disabled':
    case 'not called': {
      const script: string = posix.basename(name)
      if (hasSystemd) return [fix('Start it at boot', writeUnit(`start-${script}`, `${word} start`))]
      if (reason === 'not called') return [fix(`Call ${name} in /etc/rc.local`)]
      return [fix('Start it at boot', `update-rc.d ${quoteWord(script)} defaults`)]
    }
    case 'transient':
    case 'other file':
      return [fix('Write a unit for it in /etc/systemd/system, and enable it')]
    case 'not automatic':
      if (detail === 'nmcli')
        return [runCommand(`nmcli connection modify ${word} connection.autoconnect yes`)]
      if (detail === 'ifupdown')
        return [
          runCommand(`sed -i ${quoteWord(`$a auto ${name}`)} ${networkDirectories.ifupdown}/interfaces`),
        ]
      return [
        fix(
          `Remove the line with ${detail === 'ifcfg' ? 'ONBOOT=no or ONPARENT=no' : 'autoconnect=false'} from ${name}`,
        ),
      ]
    case 'pasted character':
      return [fix(`Type ${name} again, with ASCII characters only`)]
    case 'other value':
      return [saveSettings(facts), orElse(fix(`Correct ${name}`))]
    case 'not read':
      return [saveSettings(facts)]
    case 'no module':
      return [loadModule(name)]
    case 'no restart policy':
      return [runCommand(`${engine} update --restart unless-stopped ${word}`)]
    // The name is `NAME` if the agent does not know the id of the container.
    case 'unknown restart policy':
      return [
        inspect(
          'Check that its policy is always or unless-stopped',
          `${engine} inspect -f '{{.Name}} {{.HostConfig.RestartPolicy.Name}}' ${name === 'NAME' ? `$(${engine} ps -q)` : word}`,
        ),
      ]
    case 'unknown form':
    case 'undone':
      return [addToBoot(facts, hasSystemd), orElse(inspect(`Check ${name} with a reboot at a quiet time`))]
    case 'failed':
      return [inspect('Find out why', `systemctl status ${word}`)]
    case 'skipped':
      if (name === 'ufw.service') return [inspect('Check that it is enabled', 'ufw status')]
      if (name.startsWith('/')) return [inspect('Find out why', `nft --check --file ${word}`)]
      return [inspect('Find out why', `systemctl status ${word}`)]
    case 'dotted name': {
      const plain: string = posix.join(posix.dirname(name), posix.basename(name).replace(/[^\w-]/g, '-'))
      return [runCommand(`mv ${word} ${quoteWord(plain)}`)]
    }
    case 'run time':
      return [detail === 'firewalld' ? runCommand('firewall-cmd --runtime-to-permanent') : saveRules]
    default:
      return [fixFlaw({ ...obstacle, reason }, name)]
  }
}

function addToBoot(facts: NonEmpty<BootFact>, hasSystemd: boolean): Action {
  const [{ kind, name, device }] = facts
  switch (kind) {
    case 'keepalived':
      return fix('Install keepalived as a service, and enable it')
    case 'service':
      return inspect(
        'Find its program, then enable the service of this program',
        `ss -lnp --${name.startsWith('UDP') ? 'udp' : 'tcp'} sport = :${Number(name.split(' ')[1])}`,
      )
    case 'setting':
      return saveSettings(facts)
    case 'module':
      return loadModule(name)
    case 'vip': {
      if (!hasSystemd || facts.length > 5) return fix('Run the VIP script of this host at boot')
      const commands: string[] = facts.map(
        each => `ip address replace ${each.name}/${familyOf(each.name) === 4 ? 32 : 128} dev ${each.device}`,
      )
      return fix('Add it at boot', writeUnit(`lvs-vip-${name}`, ...commands))
    }
    case 'mark':
    case 'filter':
      return saveRules
    default:
      return fix(`Add it to the network settings of ${device ?? 'this host'}`)
  }
}

function saveSettings(facts: readonly BootFact[]): Action {
  return fix('Write it into sysctl.d', writeSettings(facts.map(({ name, value = '' }) => [name, value])))
}

function loadModule(name: string): Action {
  return fix(`Load ${name} at boot`, writeModules([name]))
}

/**
 * Returns the command that writes and enables a systemd unit. `systemctl enable` rejects an init script without a header,
 * which the usual VIP script lacks, and also a unit with the name of that script.
 */
function writeUnit(name: string, ...commands: readonly string[]): string {
  const unit = `${toFileName(name)}.service`
  const file: File = [
    `/etc/systemd/system/${unit}`,
    ...['[Unit]', 'After=network.target', '[Service]', 'Type=oneshot', 'RemainAfterExit=yes'],
    ...commands.map(command => `ExecStart=${command}`),
    ...['[Install]', 'WantedBy=multi-user.target'],
  ]
  return `${writeFiles(file)} && systemctl enable ${unit}`
}
