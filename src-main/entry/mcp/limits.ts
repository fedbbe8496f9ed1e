/** The limits of requests and answers. Lengths are in UTF-16 units. */

/** Of a text that one call writes or looks for. */
export const textLengthMax = 1_000_000
/** Of the name of a note, a heading or a view. Percent-encoded, it must fit into a request's head. */
export const nameLengthMax = 1_250
/** A higher limit is checked, but is not in a tool's schema: older builds of llama.cpp cannot turn it into a grammar. */
export const publishedLengthMax = 1_999
/** Two texts fit, even with every character escaped. A longer message ends the connection. */
export const messageBytesMax = 16 * 1024 * 1024
/** Including the one that runs. */
export const waitingCallsMax = 256
/** How often a call is begun, if Quire quits each time before it has written anything. */
export const attemptsMax = 3

export const pageRowsDefault = 25
export const pageRowsMax = 200
/** Of the rows of one page, and of the text of one reading. */
export const pageLengthMax = 20_000
/** Of one value in a row. */
export const valueLengthMax = 1_250
/** Of the notes or headings that an error or an outline names. */
export const choicesMax = 40
