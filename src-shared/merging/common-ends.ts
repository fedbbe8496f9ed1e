/** Comparing slices is much faster than a loop over units: for 8 MiB, 1 ms instead of 100 ms. */
const stride = 4096

/** Length of the common prefix, in UTF-16 units. */
export function commonStart(a: string, b: string): number {
  const max = Math.min(a.length, b.length)
  let same = 0
  while (same + stride <= max && a.slice(same, same + stride) === b.slice(same, same + stride)) {
    same += stride
  }
  while (same < max && a.charCodeAt(same) === b.charCodeAt(same)) same++
  return same
}

/** Length of the common suffix, in UTF-16 units. `max` limits it, so that it does not overlap the common prefix. */
export function commonEnd(a: string, b: string, max: number): number {
  let same = 0
  const tail = (text: string) => text.slice(text.length - same - stride, text.length - same)
  while (same + stride <= max && tail(a) === tail(b)) same += stride
  while (same < max && a.charCodeAt(a.length - 1 - same) === b.charCodeAt(b.length - 1 - same)) {
    same++
  }
  return same
}
