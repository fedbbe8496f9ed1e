import * as fc from 'fast-check'
import { cases } from './volume.ts'

// For properties without options of their own. Without `SEED` the cases are the same in every run, so that a failure belongs to the
// change that is tested.
fc.configureGlobal(cases())
