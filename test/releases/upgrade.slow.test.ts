// The same tests, from each release: see byTier.
import './upgrade.system.test.ts'
