// The same tests, with all recordings: see bySweep.
import './public-page.test.ts'
