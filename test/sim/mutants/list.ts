import { catchingUpMutants } from './catching-up.ts'
import { deletionsMutants } from './deletions.ts'
import { filesMutants } from './files.ts'
import { guestsMutants } from './guests.ts'
import { joiningMutants } from './joining.ts'
import { journalMutants } from './journal.ts'
import { memberMutants } from './members.ts'
import type { Mutant } from './mutant.ts'
import { notesMutants } from './notes.ts'
import { parcelsMutants } from './parcels.ts'
import { raftMutants } from './raft.ts'
import { replicaMutants } from './replica.ts'
import { sealedMutants } from './sealed.ts'
import { slowMutants } from './slow.ts'
import { speedMutants } from './speed.ts'
import { votersMutants } from './voters.ts'

/** All mutants: bugs that the tests are known to detect. */
export const mutants: readonly Mutant[] = [
  ...raftMutants,
  ...replicaMutants,
  ...journalMutants,
  ...sealedMutants,
  ...notesMutants,
  ...parcelsMutants,
  ...filesMutants,
  ...deletionsMutants,
  ...memberMutants,
  ...catchingUpMutants,
  ...votersMutants,
  ...joiningMutants,
  ...guestsMutants,
  ...slowMutants,
  ...speedMutants,
]
