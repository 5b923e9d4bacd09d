// The same tests, with the whole sweep: see bySweep.
import './lvs-copy.test.ts'
