// The same tests, with the whole sweep: see bySweep.
import './shared.test.ts'
