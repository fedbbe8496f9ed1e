/** The editor refuses a larger picture, because it holds each as a `data:` address. */
export const pictureBytesMax = 64 * 2 ** 20

/** Where a drawing is shown as a picture, a larger photo in it is scaled down. Its file stays as it is. */
export const embeddedBytesMax = 2 ** 20
/** It is scaled to twice its size in the drawing, but to no less than this many pixels. */
export const embeddedPixelsMin = 1_440
