/** `npm run record -- readers [PATTERN]`: plays each situation with a matching title, and saves what the check reads. */
import { writeFileSync } from 'node:fs'
import { readOptions } from '../../../scripts/options.ts'
import { buildGuest } from '../../lab/machine/build.ts'
import { bootGuest } from '../../lab/machine/guest.ts'
import { settle, startCluster } from '../../lab/topologies/lvs/cluster.ts'
import { hosts, makeLan, vips } from '../../support/lan.ts'
import { bundleRecorder } from './bundle.ts'
import { type Recording, readRecordings, writeRecordings } from './recording.ts'
import { type Situation, situations } from './situations.ts'

const [pattern = ''] = readOptions('npm run record -- readers [PATTERN]', {}, 1).positionals
const recorder = await bundleRecorder()
const recordings = readRecordings()
const chosen = Object.entries(situations).filter(([title]) => new RegExp(pattern).test(title))

/** @param start the command that runs the recorder on this host */
async function record(
  title: string,
  { call, cause = ':', fix = ':' }: Situation,
  shell: (script: string) => Promise<string>,
  start: string,
): Promise<void> {
  await shell(cause)
  const [json = '', result] = (await shell(`${start} ${call}`)).split('\n')
  await shell(fix)
  console.log(`${title}: ${result}`)
  // Mount tables name the folders of this machine.
  const recording: Recording = JSON.parse(
    json.replaceAll(process.execPath, '/node').replace(/(?<= hostfs \S+ r[ow],)[^\s\\]*/g, '/'),
  )
  recordings.set(title, recording)
  writeRecordings(Object.keys(situations).map(each => [each, recordings.get(each) ?? {}]))
}

for (const [title, situation] of chosen) {
  if (situation.on !== 'namespace') continue
  await using lan = await makeLan()
  writeFileSync(lan.r1.path('/run/recorder.cjs'), recorder)
  await lan.r1.shell('busybox httpd -p 80 -h /var/log')
  await lan.m.shell(
    `ip route add ${vips[4]} via ${hosts.r1[4]}; busybox wget -qO- http://${vips[4]}/messages`,
  )
  await record(title, situation, lan.r1.shell, `${process.execPath} /run/recorder.cjs`)
}

if (chosen.some(([, { on }]) => on !== 'namespace')) {
  await buildGuest(console.log)
  await using guest = await bootGuest()
  const cluster = await startCluster(guest)
  await guest.run('lab', `base64 -d >/lab/recorder.js <<'END'\n${recorder.toString('base64')}\nEND\n`)
  for (const [title, situation] of chosen) {
    if (situation.on === 'namespace') continue
    if (situation.on !== 'r1' && situation.on !== 'n1') await settle(cluster, 120)
    await record(title, situation, cluster.hosts[situation.on].shell, '/lab/node /lab/recorder.js')
  }
}
