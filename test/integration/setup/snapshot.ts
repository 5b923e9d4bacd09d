/** Reads the whole state of a host. It knows nothing about our product, so it also finds changes that nobody expects. */
import type { Host } from '../../support/hosts/host.ts'

export type Kind = 'file' | 'user' | 'group' | 'unit' | 'mount' | 'package'

export interface Item {
  readonly kind: Kind
  readonly name: string
  readonly state: string
}

export interface Snapshot {
  /** The key is `KIND NAME`. */
  readonly items: ReadonlyMap<string, Item>
  /** The package of each path that dpkg knows. */
  readonly packages: ReadonlyMap<string, string>
}

/** Each command prints lines with a name, a tab and a state. Several lines may describe one name. */
const commands: Readonly<Record<Kind, string>> = {
  // /run is missing, because it only lasts until the next boot.
  // Reading all programs and packages would take long, so their sizes and times stand in for their content.
  file: String.raw`list() { find / /tmp -xdev -ignore_readdir_race "$@"; }
    list -printf '%p\t%M %U:%G %l\n'
    find /etc ! -type l -exec ls -ld {} + | awk '$1 ~ /\+$/ { print $NF "\tACL" }'
    list -type f \( -path '/usr/*' -o -name '*.deb' \) -printf '%p\t%s %T@\n'
    list -type f ! -path '/usr/*' ! -name '*.deb' ! -name '*.journal' -exec md5sum {} + | sed -E 's/(\S+)  (.*)/\2\t\1/'`,
  user: String.raw`sed 's/:/\t/' /etc/passwd /etc/shadow /etc/subuid /etc/subgid`,
  group: String.raw`sed 's/:/\t/' /etc/group /etc/gshadow`,
  unit: String.raw`systemctl list-units --plain --no-legend --type service,socket,timer,path | awk '{ print $1 "\t" $3 }'`,
  mount: String.raw`awk '{ print $2 "\t" $3, $4 }' /proc/mounts`,
  package: `dpkg-query --show --showformat '\${Package}\\t\${Status} \${Version}\\n'
    apt-mark showauto | sed 's/$/\\tautomatic/'`,
}

export async function takeSnapshot(host: Host): Promise<Snapshot> {
  const items = new Map<string, Item>()
  for (const kind of Object.keys(commands) as Kind[]) {
    const output: string = await host.shell(commands[kind])
    for (const [, name = '', state = ''] of output.matchAll(/^(.+?)\t(.*)$/gm)) {
      const key: string = `${kind} ${name}`
      items.set(key, { kind, name, state: `${items.get(key)?.state ?? ''} ${state}`.trim() })
    }
  }
  return { items, packages: await readPackages(host) }
}

async function readPackages(host: Host): Promise<Map<string, string>> {
  const lists: string = await host.shell('cd /var/lib/dpkg/info; grep / *.list')
  const packages = new Map<string, string>()
  for (const [, name = '', path = ''] of lists.matchAll(/^([^:]+)(?::\w+)?\.list:(.*)$/gm)) {
    packages.set(path, name)
    // Since Debian 12, these folders are links into /usr.
    if (/^\/(?:s?bin|lib)\//.test(path)) packages.set(`/usr${path}`, name)
  }
  return packages
}
