import { bootGuest } from '../../lab/machine/guest.ts'
import { shell, write } from '../../lab/topologies/lvs/cluster.ts'
import { makeLabHosts } from '../../lab/topologies/lvs/hosts.ts'
import { validCases } from '../configurations.ts'
import type { DumpFile, Dumps } from '../dumps.ts'
import { configId } from '../keepalived.ts'

/** Each process writes its own file, if the configuration has such a block. */
const processes: Readonly<Record<DumpFile, { readonly path: string; readonly block: RegExp }>> = {
  'check.data': { path: '/tmp/keepalived_check.data', block: /^\s*virtual_server /m },
  'vrrp.data': { path: '/tmp/keepalived.data', block: /^\s*vrrp_instance /m },
}

/** Runs a keepalived with each configuration in `valid`, and returns its dumps. They need IPVS, so they need the lab. */
export async function recordDumps(): Promise<Dumps> {
  await using guest = await bootGuest()
  await makeLabHosts(guest)
  // The interfaces of the oracle.
  await shell(guest, 'd1', 'ip address add 192.0.2.1/24 dev eth0\nip address add 198.51.100.1/24 dev eth1\n')
  const dumps: Record<string, Partial<Record<DumpFile, string>>> = {}
  for (const { name, main, files: written } of validCases) {
    const folder = '/tmp/case'
    const all = [...written].map(
      ([path, { text, executable }]) =>
        `mkdir -p $(dirname ${folder}/${path})\n${write(`${folder}/${path}`, withoutLinks(text))}chmod ${executable ? 755 : 644} ${folder}/${path}\n`,
    )
    const text = [...written.values()].map(file => file.text).join('\n')
    const expected = Object.entries(processes).filter(([, { block }]) => block.test(text))
    await shell(
      guest,
      'd1',
      `: >/var/log/messages\nrm -rf ${folder} /tmp/*.data\n${all.join('')}cd ${folder}
keepalived --dont-fork -i ${configId} -f ${main} >/dev/null 2>&1 &
until grep -q 'Startup complete' /var/log/messages; do sleep 0.1; done
kill -USR1 $!
${expected.map(([, { path }]) => `until [ -s ${path} ]; do sleep 0.1; done`).join('\n')}
sleep 0.3
kill $!
wait $! || true
`,
    )
    const found: Partial<Record<DumpFile, string>> = {}
    for (const [file, { path }] of expected) found[file as DumpFile] = await shell(guest, 'd1', `cat ${path}`)
    dumps[name] = found
  }
  return dumps
}

/** Since 2.3.0 keepalived does not run a script whose path contains a symbolic link, such as /bin. */
function withoutLinks(config: string): string {
  return config.replace(/(?<=[\s"])\/bin\//g, '/usr/bin/')
}
