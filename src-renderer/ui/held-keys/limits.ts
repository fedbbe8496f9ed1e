/** After this long without a key or a finished wait, the held text is offered to the user instead of being delivered. */
export const waitMsMax = 15_000

/** Once a wait has lasted this long, Escape cancels it. Before that, Escape is held like any other key. */
export const overdueMs = 3_000
