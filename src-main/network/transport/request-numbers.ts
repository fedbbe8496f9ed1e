/** How many request numbers one run of a device can use before they overlap with those of its next run. */
export const numbersPerIncarnation = 2 ** 20

/**
 * Numbers for requests and transfers, by which a response finds what it belongs to: 32 bits, counting up. Each run of a device
 * begins elsewhere, because a peer may still respond to the previous run, and that response must match nothing.
 *
 * @param boot How often the device has started.
 */
export function requestNumbers(boot: number): () => number {
  let last = boot * numbersPerIncarnation
  return () => ++last % 2 ** 32
}
