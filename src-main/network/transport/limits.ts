/** Limits on the memory and time that a peer or an attacker can make us spend. */

const kib = 1024
const mib = 1024 * kib

/** One WebSocket message, which is one frame, kind byte included. */
export const frameBytesMax = mib
/** WebSocket fragments of one message; ours are never fragmented. */
export const fragmentsMax = 64
/** Chunks in which the network may deliver one frame before the receiver gives up. */
export const bufferedChunksMax = 16 * kib
export const helloBytesMax = 64 * kib
export const statusBytesMax = 64 * kib
export const byeBytesMax = kib
export const pairingMessageBytesMax = 64 * kib

/** Unauthenticated connections (no valid hello or pairing code yet): per host and in total. */
export const strangersPerHostMax = 4
export const strangersMax = 64
export const linksPerPeerMax = 2

/** From the first byte of TCP to the end of the WebSocket upgrade, and from there to a valid hello. */
export const handshakeMs = 3_000
export const helloMs = 3_000
/** The handshake timeout grows up to this after failures: three round trips take longer on a slow network. */
export const patienceMsMax = 8_000
export const headerBytesMax = 8 * kib

/** A link that was silent for so long is pinged, and given up after `silentMs`. */
export const pingMs = 10_000
export const silentMs = 30_000
/** Interval between round-trip measurements. */
export const tripEveryMs = 5_000
/** After a send with no response: when to ping, and when to treat the peer as offline and redial. */
export const noResponseMs = 2_000
export const suspectMs = 5_000
export const housekeepingMs = 1_000

/** Send queue lengths per peer and class. On overflow the frame is dropped and the peer reported unreachable. */
export const urgentQueueMax = 4_096
export const appendQueueMax = 1_024
/** The longest command has to fit, for its parts are proposed together. */
export const queueBytesMax = 16 * mib
/** Above this many bytes buffered in the socket, frames stay in the queue, where urgent ones can overtake. */
export const socketBytesMax = 64 * kib

/** Send window for non-urgent frames: start, minimum, maximum. */
export const paceBytesStart = 32 * kib
export const paceBytesMin = 8 * kib
export const paceBytesMax = 2 * mib
/** Target delivery time of one window, and so the longest that a heartbeat should wait behind it. */
export const paceMs = 200
/** After this idle time a grown window returns to its start size. */
export const paceIdleMs = 1_000
/** Largest part of a frame, if the window allows it. A snapshot chunk fits in one part. */
export const partBytesMax = 272 * kib

/** Rate limit per member: burst and sustained rate. Above it, reading from the link pauses. */
export const framesAtOnceMax = 8_192
export const framesPerMs = 16

export const requestsInFlightMax = 64
export const requestNameLengthMax = 64
export const requestTimeoutMsMax = 120_000

export const snapshotChunkBytes = 256 * kib
/** Bounds of the send window for snapshots, in bytes. The window starts at one chunk. */
export const snapshotWindowMin = 16 * kib
export const snapshotWindowMax = mib
/** Target time to acknowledge a chunk: on a slow link the next heartbeat waits behind it. */
export const snapshotChunkMs = 200
/** More than a window: after a rewind chunks from before it may still wait. */
export const chunkQueueMax = (2 * snapshotWindowMax) / snapshotWindowMin
export const snapshotBytesMax = 4 * kib * mib
/** Without progress for so long a transfer has failed; raft starts another. */
export const snapshotIdleMs = 30_000
export const snapshotCorruptionsMax = 3

export const redialMsMin = 250
export const redialMsMax = 5_000
/** For an address at which a member needs an update. Once it has one, it dials this device at once, if it can. */
export const redialTooOldMs = 120_000
export const addressesMax = 64
/** Addresses remembered per member. */
export const addressesPerPeerMax = 16
export const dialsInFlightMax = 16

/** How long a connection waits for the addresses of a host name, including the wait for other lookups. */
export const lookupMs = 10_000
/** Different names that are being resolved or wait for their turn. */
export const lookupsWaitingMax = 64
/** The IP addresses of one name that are tried. */
export const hostsPerNameMax = 4

/** A member may lie; no honest log comes near this (2^48 entries). */
export const logIndexMax = 2 ** 48
/** How far a message's term may be ahead of ours: one election per second for twelve days. */
export const termLeapMax = 2 ** 20

/** Time from our bye until the link is closed by force. */
export const farewellMs = 500

/** Limit on the rejected connections that are logged per minute. */
export const rejectionLogLinesMax = 10
