/** The held keys are offered instead when no key has come and no wait has ended for this long. */
export const waitMsMax = 15_000

/** In a wait that has lasted this long, Escape gives up. Earlier it is a key like any other. */
export const overdueMs = 3_000
