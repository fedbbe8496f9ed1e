import { constants, getPriority, setPriority } from 'node:os'

// Not the lowest: the tests still get on while others keep all cores busy. Only root may raise a priority that is lower already.
setPriority(Math.max(getPriority(), constants.priority.PRIORITY_BELOW_NORMAL))
