import fc from 'fast-check'

// The same cases in every run, so that a failure belongs to the change that is tested.
fc.configureGlobal({ seed: Number(process.env.SEED ?? 1) })
