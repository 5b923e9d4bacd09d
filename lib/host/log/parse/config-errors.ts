import { quoteWord } from '@lvs/plugin/text'
import { daemon, fix, inspect, runAfter } from '#findings/action.ts'
import { messagePlace } from '#keepalived-conf/file/message-place.ts'
import type { LogErrorKind } from './error-kind.ts'
import { entryExists } from './existing-entries.ts'
import { newConfiguration, newProcess, untilReload } from './reloads.ts'
import { aboutService, aboutTracker } from './subjects.ts'

const check = inspect('Check the configuration', daemon.lint)
const findSlowness = inspect('Find out why it is slow, or increase timeout and interval in its vrrp_script')

/** Seconds within which keepalived runs almost any script again. */
const longInterval = 60

/**
 * Log messages about the configuration, its scripts, and the virtual servers that keepalived adds to IPVS.
 * `text`, `hint` and `subject` get the groups of the pattern; an empty group `()` keeps their positions equal. Each subject is
 * one error, so `''` joins all lines. `lasts` makes the error a state: until a line matches `endedBy`, or for so many seconds
 * after its last line. `explainedBy` hides it beside these errors. error-kind.ts explains the other keys.
 */
export const configErrors: readonly LogErrorKind[] = [
  {
    id: 'config-missing',
    state: 'critical',
    ...untilReload,
    patterns: [
      /^Config files missing '?([^']{1,200})'/,
      // Older versions. A pattern that matches nothing is usual in an include.
      /^No config files matched '([^'*?[]{1,200})'/,
      /^Unable to (?:find|read) configuration file (\S{1,200})/,
      /^(?:Configuration file|Opening file) '?([^']{1,200})'? is not a regular non-executable file/,
      /^Failed to open configuration file()$/,
    ],
    text: path =>
      path
        ? `keepalived ignores ${path}: this file is missing or executable`
        : 'keepalived cannot open its configuration file, so it runs without one',
    hint: path =>
      path?.startsWith('/') === true
        ? [
            inspect('Check the file', daemon.inFiles(`ls -l ${quoteWord(path)}`)),
            fix('If it is executable', daemon.inFiles(`chmod a-x ${quoteWord(path)}`)),
          ]
        : [inspect('Check the file', daemon.inFiles('ls -l /etc/keepalived'))],
    subject: () => '',
    keepsFirst: true,
  },
  {
    id: 'config-braces',
    state: 'critical',
    isComplaint: true,
    ...untilReload,
    patterns: [
      /^There are \d+ missing '\}'s or extra '\{'s/,
      new RegExp(String.raw`^${messagePlace}(?:Extra '\}' found|Unexpected '\{' - ignoring)`),
      // keepalived 2.0 names the last line of the file, which says nothing.
      /^\([^()]{1,200}\) There are \d+ missing '\}'s or extra '\{'s/,
    ],
    text: (_, line) =>
      `the loaded configuration has a missing or extra brace${line === undefined ? '' : ` (line ${line})`}, so keepalived ignores whole blocks`,
    hint: [check],
    subject: () => '',
    identity: (_, line) => line ?? '',
    keepsFirst: true,
  },
  {
    // Tutorials copy the smtp_server of the sample file. Clients do not depend on it.
    id: 'mail-failed',
    state: 'advice',
    patterns: [
      /^(?:SMTP connection ERROR to|Error connecting to SMTP server|Cannot send data to remote SMTP server|Error reading data from remote SMTP server|Timeout opening connection to remote SMTP server) (\S{1,80}?)\.?$/,
      /^smtp fd \d+ returned write error/,
      /^Error processing \w{1,20} cmd on SMTP server (\S{1,80}?)\. /,
      /^(?:\([^()]{1,4096}\d\) )?Invalid smtp server (?:([\w.-]{1,80}) \d{1,5}$)?/,
    ],
    text: server => `keepalived cannot send mail through ${server ?? 'its smtp_server'}`,
    hint: [inspect('Check smtp_server in global_defs')],
  },
  {
    id: 'config-error',
    state: 'warning',
    isComplaint: true,
    ...untilReload,
    patterns: [
      new RegExp(`^${messagePlace}(?<said>.{1,200})`),
      /^()()(New config failed validation.{0,200})/,
      /^()()(Cannot change .{1,60} at a reload.{0,100})/,
      /^()()(Non-existent interface specified in configuration)/,
    ],
    text: (path, line, what) =>
      `keepalived reports an error in ${path || 'its configuration'}${line ? `, line ${line}` : ''}: ${what}`,
    hint: [check],
    subject: () => '',
    identity: (_, line, what) => `${line} ${what}`,
    keepsFirst: true,
    explainedBy: { 'config-braces': '*' },
  },
  {
    id: 'script-disabled',
    state: 'warning',
    ...untilReload,
    patterns: [
      /^WARNING - script ['`](?<command>.{1,1000})['`] is not executable/,
      /^Script (?<command>\S{1,200}) cannot be accessed/,
      /^Cannot find script (?<command>\S{1,200}) in path - disabling/,
      /^Permissions failure for script (?<command>\S{1,200}) in path - disabling/,
      /^Unable to access script [`'](?<command>.{1,1000})[`']/,
      /^Unsafe permissions found for script '(?<command>.{1,1000})'/,
      /^check_script_secure could not find script '(?<command>.{1,1000})'/,
    ],
    text: script =>
      `keepalived does not run the script ${script}: it is missing, not executable or ${script?.includes('/') ? 'has unsafe permissions' : 'needs a full path'}`,
    hint: script =>
      script?.startsWith('/') === true
        ? [inspect('Check the script', daemon.inFiles(`ls -l ${quoteWord(script)}`)), check]
        : [check],
  },
  {
    id: 'script-user-missing',
    state: 'warning',
    ...untilReload,
    // Without script security keepalived runs scripts as root if the user keepalived_script does not exist.
    patterns: [/^(?:Default s|S)cript (user|group) '(?!keepalived_script')([^']{1,120})' does not exist/],
    text: (noun, name) => `keepalived cannot run scripts as ${noun} ${name}: this ${noun} does not exist`,
    hint: [check],
    subject: (_, name) => name ?? '',
  },
  {
    id: 'script-unused',
    state: 'warning',
    ...untilReload,
    patterns: [/^Disabling (?:track|misc) script (?<command>\S{1,200}) (?:since|due)/],
    text: script => `keepalived does not run the script ${script}: it is missing or has unsafe permissions`,
    hint: [check],
    // The message of script-disabled names the file.
    explainedBy: { 'script-disabled': '*' },
  },
  {
    id: 'script-dropped',
    state: 'critical',
    about: aboutTracker,
    ...untilReload,
    patterns: [/^Warning - script (\S{1,200}) is not used/],
    text: script =>
      `keepalived does not run the tracked script ${script}: version 2.1 has this bug in sync groups and at priority 255`,
    hint: [fix('Move track_script into the sync group, and use a priority below 255')],
    explainedBy: { 'script-disabled': '*', 'script-user-missing': '*' },
  },
  {
    id: 'script-not-started',
    state: 'critical',
    lasts: longInterval,
    endedBy: newConfiguration,
    patterns: [/^Error exec-ing command '(?<command>.{1,1000})', error \d+: (.{1,80})/],
    text: (script, why) =>
      `the script ${script} cannot start (${why}), but keepalived treats its check as successful`,
    hint: [check],
  },
  {
    id: 'script-failed',
    state: 'warning',
    about: aboutTracker,
    lasts: 'until ended',
    endedBy:
      /^(?:VRRP_Script\(([^()]{1,200})\) (?:succeeded|considered successful on reload)|Starting Keepalived v)/,
    patterns: [
      /^VRRP_Script\(([^()]{1,200})\) (?:failed|considered unsuccessful on reload|(timed[_ ]out))(?: \((.{1,80}?)\))?/,
      // With init_fail, keepalived logs nothing else until it succeeds.
      /^\([^()\s]{1,200}\): entering FAULT state due to script (\S{1,200})$/,
    ],
    text: (script, slow, how) => {
      const why = slow?.replace('_', ' ') ?? how
      return `the tracked script ${script} fails${why === undefined ? '' : ` (${why})`}`
    },
    hint: (script = '', slow) =>
      slow === undefined
        ? [inspect('Run it as keepalived does', `lvs-checks try-script ${quoteWord(script)}`)]
        : [findSlowness],
    keepsFirst: true,
  },
  {
    id: 'script-slow',
    state: 'warning',
    about: aboutTracker,
    lasts: longInterval,
    endedBy: newConfiguration,
    patterns: [/^Track script (\S{1,200}) is (?:already running|being timed out)[^-]{0,40} - skipping run/],
    text: script => `the tracked script ${script} takes longer than its interval, so keepalived skips runs`,
    hint: [inspect('Find out why it is slow, or increase interval in its vrrp_script')],
    explainedBy: { 'script-failed': 'same' },
  },
  {
    id: 'script-killed',
    state: 'warning',
    lasts: longInterval,
    endedBy: newConfiguration,
    child: 'vrrp',
    atLeast: 3,
    // Version 1.3 logs nothing else about a script that exceeds its time.
    patterns: [/^(?<command>\/.{1,1000}) exited due to signal (?:9|15)$/],
    text: script => `the tracked script ${script} is killed again and again, probably at its time limit`,
    hint: [findSlowness],
  },
  {
    id: 'scheduler-missing',
    state: 'critical',
    about: aboutService,
    endedBy: newProcess,
    patterns: [
      // After a failed EDIT, the virtual server stays with its old scheduler. check_ipvs_drift reports that.
      /^IPVS cmd (?!IP_VS_SO_SET_EDIT\()\S{1,60} error: Scheduler or persistence engine not found\(\d+\)(?: \((.{1,120}?)(?: -> .{0,80})?\))?$/,
      /^IPVS ?: Scheduler (?:or persistence engine )?not found()/,
    ],
    text: service =>
      `${service ? `the virtual server ${service}` : 'a virtual server'} is missing from the IPVS table: the kernel cannot load its scheduler`,
    hint: [
      ({ modules }) =>
        fix(
          'Load the module for its lb_algo',
          modules.length === 0 ? undefined : `modprobe -a ${modules.join(' ')}`,
        ),
      runAfter('If a module is missing, correct lb_algo. Then', daemon.restart),
    ],
  },
  {
    id: 'ipvs-missing',
    state: 'critical',
    endedBy: newProcess,
    patterns: [/^IPVS ?: Can't initialize ipvs: (.{1,80})/],
    text: why => `keepalived cannot use IPVS: ${why}`,
    hint: why =>
      why?.startsWith('Too many open files')
        ? [runAfter('Increase LimitNOFILE in a drop-in of keepalived.service, then', daemon.restart)]
        : [
            fix('Load the module, for a container on its host', 'modprobe ip_vs'),
            runAfter('Then', daemon.restart),
          ],
    subject: () => '',
  },
  {
    id: 'ipvs-refused',
    state: 'critical',
    about: aboutService,
    endedBy: newProcess,
    patterns: [
      // keepalived starts the sync daemon at each reload. When it ends, it also deletes entries that it did not add.
      /^IPVS cmd IP_VS_SO_SET_(?!(?:START|STOP)DAEMON|DEL|TIMEOUT)(\w{1,30})\(\d+\) error: (?!(?:Service|Destination) already exists|Scheduler or)(.{1,80}?)\(\d+\)(?: \((.{1,120}?)(?: -> (.{0,80}?))?\))?$/,
      // Older versions do not name the command.
      /^IPVS(?: \(cmd \d+, errno \d+\))? ?: ()(?!(?:Service|Destination) already exists|Daemon has already run|No daemon is running)(.{1,100})/,
    ],
    text: (command, why, service, server) => {
      const whom = service === undefined ? '' : ` for ${service}`
      const whose = server === undefined ? '' : `, real server ${server}`
      return `IPVS rejected ${command === '' ? 'a command of keepalived' : command}${whom}${whose}: ${why}`
    },
    hint: [
      inspect('Find what is missing from the table', 'check_ipvs_drift'),
      runAfter('Remove the cause of this error, then', daemon.restart),
    ],
    subject: (_, why, service) => service ?? why ?? '',
    explainedBy: { 'scheduler-missing': 'same', 'ipvs-missing': '*' },
  },
  {
    id: 'already-there',
    state: 'warning',
    endedBy: newProcess,
    patterns: [entryExists],
    text: service =>
      `the IPVS table already contained ${service ?? 'a virtual server'} when keepalived added it: it was added by hand, configured twice, or left by a killed keepalived`,
    hint: [inspect('Check the table', 'check_ipvs_drift'), check],
    subject: () => '',
    explainedBy: { 'unclean-end': '*', 'child-died': '*' },
  },
  {
    id: 'sync-daemon-failed',
    state: 'warning',
    endedBy: newProcess,
    patterns: [
      /^IPVS cmd IP_VS_SO_SET_STARTDAEMON\(\d+\) error: (?!Daemon has already run)(.{1,80}?)\(\d+\)/,
    ],
    text: why => `the kernel did not start the IPVS sync daemon: ${why}`,
    hint: [
      inspect('Check the interface of lvs_sync_daemon in global_defs'),
      inspect('Show what runs', 'ipvsadm -L --daemon'),
    ],
    subject: () => '',
  },
]
