/** `npm run record -- release` keeps what this version writes, so that the tests can compare each later version with it. */

import { execFileSync } from 'node:child_process'
import { copyFileSync, cpSync, existsSync, mkdirSync, rmSync, writeFileSync } from 'node:fs'
import { basename, dirname, join } from 'node:path'
import { version } from '../../lib/checks/version.ts'
import { renderUnit } from '../../lib/cluster/commands/door/unit.ts'
import { formats } from '../../lib/cluster/commands/objects/files.ts'
import { writeSavedSnapshot } from '../../lib/cluster/wire/saved-snapshot.ts'
import { readOptions } from '../../scripts/options.ts'
import { describeConfig } from '../cluster/description/support.ts'
import { recorded } from '../lab/runner/recorded.ts'
import { directorConfig } from '../lab/topologies/lvs/config.ts'
import { stayOffline } from '../support/offline.ts'
import { writeAnswers } from './answers.ts'
import { recordCorpus } from './corpus/record.ts'
import { recordEvents } from './events/record.ts'
import { clusters, fixtures, listClassicWords, siteOf } from './fixtures.ts'
import { recordHosts } from './hosts/record.ts'
import { recordStored } from './stored/record.ts'

const root = join(import.meta.dirname, '../..')
const folder = join(fixtures, version)
/** The generated files contain the path of the site file, which must not show the folder of this checkout. */
const sites = '/tmp/lvs-checks-sites'
const env = { ...process.env, LVS_CHECKS_CACHE: join(sites, 'cache') }

readOptions('npm run record -- release', {})
stayOffline()
if (existsSync(folder)) {
  console.error(`Version ${version} is recorded already. Raise the version in package.json.`)
  process.exit(2)
}
// First, because only these steps need root.
await recordCorpus(version, join(root, 'dist/lvs-checks'))
await recordStored(version, join(root, 'dist/lvs-checks'))
await recordHosts()
await recordEvents()
mkdirSync(sites)
try {
  cpSync(dirname(siteOf('shop')), sites, { recursive: true })
  for (const format of Object.keys(formats)) {
    mkdirSync(join(folder, format), { recursive: true })
    for (const cluster of clusters) {
      const site = join(sites, basename(siteOf(cluster)))
      execFileSync(
        join(root, 'dist/lvs-checks'),
        ['objects', format, '--offline', '--site', site, '-o', join(folder, format)],
        { env },
      )
    }
  }
  for (const format of ['nagios', 'icinga2'] as const) {
    const directory: string = join(folder, 'classic', format)
    mkdirSync(directory, { recursive: true })
    execFileSync(join(root, 'dist/lvs-checks'), listClassicWords(format, directory), { env })
  }
} finally {
  rmSync(sites, { recursive: true })
}
copyFileSync(join(root, 'docs/dev/public-surface.txt'), join(folder, 'public-surface.txt'))
copyFileSync(join(root, 'nagios-cfg/icinga-director/basket-1.11.json'), join(folder, 'basket.json'))
mkdirSync(join(folder, 'answers'))
for (const [name, text] of writeAnswers()) writeFileSync(join(folder, 'answers', `${name}.json`), text)
// The hosts of recordStored have no systemd.
writeFileSync(join(folder, 'stored/director/door.service'), renderUnit('/usr/lib/nagios/plugins/lvs-checks'))
writeFileSync(join(folder, 'description.json'), describeConfig(directorConfig('d1')))
writeFileSync(join(folder, 'look.json'), writeSavedSnapshot({ snapshot: recorded('keepalived-killed') }))
console.log(`Version ${version} is recorded. Commit test/fixtures/releases/${version}.`)
