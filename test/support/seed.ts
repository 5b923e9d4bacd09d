import fc from 'fast-check'

// Every run tries the same random values, so that a test fails only after a change. TEST_SEED=N tries other ones.
fc.configureGlobal({ seed: Number(process.env.TEST_SEED ?? 1) })
