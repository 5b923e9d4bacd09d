import { execFileSync } from 'node:child_process'
import { mkdirSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { findReleaseBlockers } from '../../../scripts/release/blockers.ts'
import { need } from '../../support/need.ts'
import { makeDirectory } from '../../support/temporary.ts'

const changelog = '# Changelog\n\n## 1.2.0 (2026-12-24)\n\n- Faster.\n'

/** A project that is ready for the release of 1.2.0, after `change`. */
function prepare(
  change: (write: (name: string, text: string) => void, git: (...words: string[]) => void) => void,
) {
  using folder = makeDirectory()
  const git = (...words: string[]) => {
    const author = ['-c', 'user.name=a', '-c', 'user.email=a@example.com']
    execFileSync('git', [...author, ...words], { cwd: folder.path })
  }
  folder.write('package.json', '{ "version": "1.2.0" }')
  folder.write('CHANGELOG.md', changelog)
  mkdirSync(join(folder.path, 'test/fixtures/releases/1.2.0'), { recursive: true })
  folder.write('test/fixtures/releases/1.2.0/public-surface.txt', '')
  git('init', '--quiet')
  git('add', '.')
  git('commit', '--quiet', '--message', 'All')
  git('tag', 'v1.2.0')
  change(folder.write, git)
  return findReleaseBlockers(folder.path)
}

need('git')('the obstacles to a release', () => {
  test('a clean commit with its tag, version and date is ready', () => {
    expect(prepare(() => undefined)).toEqual([])
  })

  test.each<[string, Parameters<typeof prepare>[0], RegExp]>([
    [
      'a version without fixtures',
      (_, git) => {
        git('rm', '-r', '--quiet', 'test')
        git('commit', '--quiet', '--message', 'Less')
        git('tag', '--force', 'v1.2.0')
      },
      /npm run record -- release$/,
    ],
    ['a changed file', write => write('package.json', '{ "version": "1.2.0"}'), /^Commit your changes/],
    [
      'another version in CHANGELOG.md',
      (write, git) => {
        write('CHANGELOG.md', changelog.replace('1.2.0', '1.3.0'))
        git('commit', '--quiet', '--all', '--message', 'Next')
        git('tag', '--force', 'v1.2.0')
      },
      /package\.json has 1\.2\.0, but CHANGELOG\.md starts with 1\.3\.0/,
    ],
    [
      'no date',
      (write, git) => {
        write('CHANGELOG.md', changelog.replace('2026-12-24', 'unreleased'))
        git('commit', '--quiet', '--all', '--message', 'Next')
        git('tag', '--force', 'v1.2.0')
      },
      /## 1\.2\.0 \(\d{4}-\d\d-\d\d\)$/,
    ],
    ['no tag', (_, git) => git('tag', '--delete', 'v1.2.0'), /git tag v1\.2\.0$/],
  ])('one obstacle: %s', (_, change, line) => {
    expect(prepare(change)).toEqual([expect.stringMatching(line)])
  })
})
