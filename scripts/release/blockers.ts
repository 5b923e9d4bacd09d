import { execFileSync } from 'node:child_process'
import { existsSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { readFirstSection } from './changelog.ts'

/** Why the project in FOLDER cannot be released as it is: one instruction for each reason. */
export function findReleaseBlockers(directory: string): string[] {
  const read = (name: string) => readFileSync(join(directory, name), 'utf8')
  const git = (...words: string[]) => execFileSync('git', words, { cwd: directory, encoding: 'utf8' }).trim()
  const { version } = JSON.parse(read('package.json')) as { version: string }
  const section = readFirstSection(read('CHANGELOG.md'))
  const tag = `v${version}`
  const obstacles = [
    git('status', '--porcelain') !== '' && 'Commit your changes, or remove them: git status',
    section.version !== version &&
      `Use one version: package.json has ${version}, but CHANGELOG.md starts with ${section.version}`,
    !/^\d{4}-\d\d-\d\d$/.test(section.date) &&
      `Write the date of the release into CHANGELOG.md: ## ${version} (${new Date().toISOString().slice(0, 10)})`,
    !existsSync(join(directory, 'test/fixtures/releases', version)) &&
      'Keep what this version writes, for the tests of later ones: npm run record -- release',
    !git('tag', '--points-at', 'HEAD').split('\n').includes(tag) &&
      `Tag this commit, after everything else is done: git tag ${tag}`,
  ]
  return obstacles.filter(obstacle => obstacle !== false)
}
