import { ignoredWithout, type Keywords, type RootKeyword, type RootKeywords } from '../keyword.ts'
import { block } from '../reader.ts'
import { text } from '../value.ts'
import type { VrrpProcessDraft } from '../vrrp/draft.ts'
import { closeWatched, initialFile, openTracked, type TrackedDraft, trackedWeight } from '../vrrp/tracked.ts'

/**
 * Keywords of a track_file block: add_track_file_keywords() of keepalived's track_file.c. keepalived ignores `file` and `weight`
 * without a value, and uses only their first line. The default weight is 1, which also replaces an invalid one (`instead`).
 */
const lines: Keywords<TrackedDraft> = {
  file: ignoredWithout(text('subject'), { repeated: 'first' }),
  weight: ignoredWithout(trackedWeight, { repeated: 'first', instead: 1 }),
  init_file: { value: initialFile },
}

const trackFile: RootKeyword<VrrpProcessDraft> = {
  processes: ['vrrp', 'checker'],
  missing: 'exits',
  ...block(lines, openTracked(1), closeWatched('file')),
}

export const trackFileKeywords: RootKeywords<VrrpProcessDraft> = {
  track_file: { since: '2.1.0', ...trackFile },
  /** The name of track_file before 2.1.0. */
  vrrp_track_file: trackFile,
}
