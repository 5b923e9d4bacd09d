/**
 * The allowlist of commands that the supervisor of the privileged helper runs for a worker.
 * None of them changes the host. docs/security.md lists them too.
 */

const number = String.raw`\d[\d.]{0,9}`
/** Matches an address, a host name or an interface, but nothing that could be taken for an option. */
const name = String.raw`[\w:][\w.:@%+-]{0,254}`
/** Matches the directory of a program, because an option may name a program by its path. */
const directory = '(?:/usr(?:/local)?)?/s?bin/'
const unit = String.raw`[\w*][\w.:@*\\-]{0,254}`

/** The commands that run as root, because only root gets their output. */
const asRoot: readonly string[] = [
  String.raw`nft -j list (?:chains|ruleset|table \w+ [A-Za-z][\w-]*)`,
  'ip6?tables(?:-legacy|-nft)?-save',
  'arptables(?:-legacy|-nft)? -L -n',
  'firewall-cmd (?:--permanent )?--list-all-zones',
  'ip xfrm (?:policy|state count)',
  String.raw`(?:ip netns exec ${name} |nsenter --net=/proc/\d+/ns/net )?ipvsadm (?:-Sn|-L --timeout|-L --daemon|-Ln --thresholds|-Ln --stats --exact)`,
  'ss -Hlntu?p(?: --cgroup)?',
  'dmesg --time-format iso',
  String.raw`systemctl show (?:--all )?--property=[\w,]+(?: ${unit})+`,
]

/** The commands that only get a raw socket instead of root, because they read untrusted packets. */
const withRawSocket: readonly string[] = [
  `ping(?: -[nr46]| -[Wwcsit] ${number}| -I ${name})*(?: --)? ${name}`,
  `(?:timeout -s INT ${number} )?(?:${directory})?arping(?: -[b0D]| -c ${number}| -[sIi] ${name})* ${name}`,
  `(?:${directory})?ndisc6 -m -n -r 1 -w ${number} ${name} ${name}`,
  String.raw`timeout ${number} ${directory}tcpdump -n -l -e -t -v -i ${name} \(ip proto 112 or ip6 proto 112\)`,
]

const [needsRoot, needsRawSocket] = [asRoot, withRawSocket].map(each => new RegExp(`^(?:${each.join('|')})$`))

/** Matches the commands that end after half a second. The supervisor may run three of them at once. */
export const shortCommandPattern: RegExp = /^(?:timeout -s INT 0\.5 |\S*ndisc6 -m -n -r 1 -w 500 )/

/** Returns the privileges that an allowed command gets, or undefined for any other command. Single spaces separate its words. */
export function findRights(command: string): 'root' | 'raw socket' | undefined {
  if (needsRoot?.test(command)) return 'root'
  return needsRawSocket?.test(command) ? 'raw socket' : undefined
}
