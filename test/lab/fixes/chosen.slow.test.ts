// The same test, also with the steps of all recordings: see bySweep.
import './chosen.test.ts'
