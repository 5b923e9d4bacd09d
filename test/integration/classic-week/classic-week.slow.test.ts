/** A week with the six checks, on booted hosts with IPVS. site.ts describes the hosts, and administrator.ts writes a log. */
import { test } from 'vitest'
import { lvsNeeds } from '../../docs/lvs-cluster.ts'
import { makeHostPackage } from '../../support/host-package.ts'
import { need } from '../../support/need.ts'
import { takeTurn } from '../../support/sweep.ts'
import { readProblems } from './expectations.ts'
import { playMishaps } from './mishaps.ts'
import { systems } from './own-objects.ts'
import { makeSite } from './site.ts'
import { playUpgrade } from './upgrade.ts'
import { playWeek } from './week.ts'

const timeout: number = 3_600_000

need(...lvsNeeds)('a site with its own monitoring', () => {
  const stories = [
    ['Nagios', 'sets up, changes and undoes the six checks', playWeek],
    ['Icinga 2', 'sets up, changes and undoes the six checks', playWeek],
    ['Nagios', 'upgrades the files of 0.14.0', playUpgrade],
    ['Icinga 2', 'upgrades the files of 0.14.0', playUpgrade],
    ['Nagios', 'recovers from mishaps', playMishaps],
  ] as const
  test.for(takeTurn(stories, 1))('with %s, %s', { timeout }, async ([title, , play]) => {
    await using site = await makeSite(systems[title], (await makeHostPackage()).deb)
    console.log(`Commands of the administrator:\n${await play(site)}`)
    console.log(`Problems in the log:\n${(await readProblems(site)).join('\n')}`)
  })
})
