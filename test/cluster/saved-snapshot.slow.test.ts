// The same tests, with the whole sweep: see bySweep.
import './saved-snapshot.test.ts'
